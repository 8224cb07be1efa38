import { dirname } from 'node:path/posix';
import type { Definition, Piece } from './program.ts';

/** Definitions that somebody needs. */
export interface Use {
	definitions: ReadonlySet<Definition>;
	/** How much its bytes count, compared with those of one lesson. */
	weight: number;
}

/** A further file costs about as much as so many characters of code: it's another request, and compresses worse. */
const FILE_COST = 5000;
/** Characters from which on what nobody is known to need is a file, at the end of a folder. Twice as many are one anyway. */
const RARE_FILE = 36_000;

/** What may become a file. A use that needs any of it loads all of it. */
interface Group {
	definitions: Definition[];
	size: number;
	/** For each use, its weight if it needs any of them, or else 0. */
	weights: number[];
}

/** Groups definitions so that each use gets few files, with little in them that it doesn't need. The most needed come first. */
export function groupByUse(definitions: readonly Definition[], uses: readonly Use[]): Definition[][] {
	const alike = new Map<string, Group>();
	const rare: Definition[] = [];
	for (const definition of definitions) {
		const weights = uses.map((use) => (use.definitions.has(definition) ? use.weight : 0));
		if (sum(weights) === 0) {
			rare.push(definition);
			continue;
		}
		const group = alike.get(weights.join()) ?? { definitions: [], size: 0, weights };
		alike.set(weights.join(), group);
		group.definitions.push(definition);
		group.size += sizeOf(definition.code);
	}
	const order = new Map(definitions.map((definition, i) => [definition, i]));
	const needed = merged([...alike.values()])
		.sort((a, b) => sum(b.weights) - sum(a.weights))
		// Neighbours in the source are alike, so they compress better together.
		.map((group) => group.definitions.sort((a, b) => order.get(a)! - order.get(b)!));
	return [...needed, ...byFolder(rare)];
}

/** Merges the two groups for which that saves the most, for as long as there are any. */
function merged(given: readonly Group[]): Group[] {
	const groups = new Set(given);
	const partners = new Map<Group, { other: Group; saved: number }>();
	function offer(group: Group, other: Group): void {
		const saved = group === other ? 0 : savedBy(group, other);
		if (saved > (partners.get(group)?.saved ?? 0)) partners.set(group, { other, saved });
	}
	function findPartner(group: Group): void {
		partners.delete(group);
		for (const other of groups) offer(group, other);
	}
	groups.forEach(findPartner);
	while (partners.size > 0) {
		const [one, { other }] = [...partners].reduce((a, b) => (b[1].saved > a[1].saved ? b : a));
		for (const gone of [one, other]) {
			groups.delete(gone);
			partners.delete(gone);
		}
		const both = {
			definitions: [...one.definitions, ...other.definitions],
			size: one.size + other.size,
			weights: one.weights.map((weight, i) => weight || other.weights[i]!)
		};
		groups.add(both);
		for (const group of groups) {
			const partner = partners.get(group)?.other;
			if (group === both || partner === one || partner === other) findPartner(group);
			else offer(group, both);
		}
	}
	return [...groups];
}

/** By making one file of two. */
function savedBy(a: Group, b: Group): number {
	let saved = 0;
	for (let i = 0; i < a.weights.length; i++) {
		const ofA = a.weights[i]!;
		const ofB = b.weights[i]!;
		saved += ofA && ofB ? ofA * FILE_COST : -(ofA * b.size + ofB * a.size);
	}
	return saved;
}

/** Whoever needs one function of a folder is likely to need others. */
function byFolder(definitions: readonly Definition[]): Definition[][] {
	const placeOf = ({ module }: Definition): string => (module.startsWith('node_modules') ? module : dirname(module));
	const sorted = definitions.toSorted((a, b) => Number(placeOf(a) > placeOf(b)) - Number(placeOf(a) < placeOf(b)));
	const groups: Definition[][] = [];
	let size = Infinity;
	sorted.forEach((definition, i) => {
		const last = sorted[i - 1];
		const isNewFolder = !last || placeOf(last) !== placeOf(definition);
		if (last?.module !== definition.module && size >= (isNewFolder ? 1 : 2) * RARE_FILE) {
			groups.push([]);
			size = 0;
		}
		groups.at(-1)!.push(definition);
		size += sizeOf(definition.code);
	});
	return groups;
}

/** Characters without comments and blanks, and without the functions that may be elsewhere. */
function sizeOf(pieces: readonly Piece[]): number {
	return sum(
		pieces.map((piece) => {
			if (typeof piece === 'string') return piece.replace(/\/\*[^]*?\*\/|\s+/g, '').length;
			return 'class' in piece ? sizeOf(piece.class) : 4;
		})
	);
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
