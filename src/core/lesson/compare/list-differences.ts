import type { FalsePart } from '../explain/false-parts.ts';
import { keyOf, type DeclaredState } from './declared-state.ts';
import type { Difference, Place } from './difference.ts';
import { isOfService, RELEVANCE, relevanceOf } from './goal-reads.ts';

interface Ranked extends Difference {
	rank: number;
	/** True if the solution has changed a machine without naming it, as with `leader`. In the learner's world, it may be another. */
	isByChance: boolean;
}

const IN_STORE = ['service', 'network', 'secret', 'config', 'swarm'];

const differs = (key: string, a: DeclaredState, b: DeclaredState): boolean =>
	a.settings.get(key)?.value !== b.settings.get(key)?.value;

/**
 * Lists where the learner's state differs from one solution's, with the likeliest cause first.
 * @param own `parts` are the false parts of the learner's open goals
 * @param solution `script` is the text of its actions
 */
export function listDifferences(
	own: { start: DeclaredState; now: DeclaredState; parts: FalsePart[] },
	solution: { start: DeclaredState; end: DeclaredState; script: string }
): Difference[] {
	const isPartial = own.now.isPartial || solution.end.isPartial;
	const picksByRole = /\bleader\b|\{\{node /.test(solution.script);
	const all = [...new Map([...solution.end.settings, ...own.now.settings])].filter(
		([key, { kind }]) => differs(key, own.now, solution.end) && !(isPartial && IN_STORE.includes(kind))
	);
	const secrets = [own.start, own.now, solution.start, solution.end].flatMap((state) => state.secrets).filter(Boolean);
	const found = all.flatMap(([key, { value, shown: _, ...place }]): Ranked[] => {
		// A missing object stands for its settings, and another mode for the number of replicas.
		const mode = key.replace(/\nreplicas\n$/, '\nmode\n');
		if (all.some(([other]) => other !== key && (key.startsWith(other) || other === mode))) return [];
		const [mine, theirs] = [own.now.settings.get(key), solution.end.settings.get(key)];
		const isObject =
			value === '' && place.path[0] !== 'text' && !['environment', 'labels'].includes(place.path.at(-2) ?? '');
		const isInvalid = value === 'invalid' && place.path.length === 0;
		const is = isInvalid ? 'invalid' : !isObject || (mine && theirs) ? 'other' : mine ? 'extra' : 'missing';
		const isScratchFile = place.kind === 'file' && place.path.length === 0 && !theirs;
		const isOwnChange = differs(key, own.start, own.now) && !isScratchFile;
		const isItsChange = differs(key, solution.start, solution.end);
		const relevance = Math.max(0, ...own.parts.map((part) => relevanceOf(part, place)));
		if (!isOwnChange && !isItsChange && relevance <= RELEVANCE.named) return [];
		const [a = '', b = ''] = [mine?.shown, theirs?.shown];
		const isSecret = place.kind === 'secret' || secrets.some((text) => a.includes(text) || b.includes(text));
		const values = isSecret ? {} : { values: { own: linesOnlyIn(a, b), solution: linesOnlyIn(b, a) } };
		const isByChance =
			['node', 'machine'].includes(place.kind) && isItsChange && picksByRole && !solution.script.includes(place.name);
		return [{ place, is, ...values, isByChance, rank: relevance + (isOwnChange ? RELEVANCE.ownChange : 0) }];
	});
	return merged(found)
		.sort((a, b) => b.rank - a.rank)
		.map(({ rank: _, isByChance, ...one }) => (isByChance ? { ...one, place: { ...one.place, name: '' } } : one));
}

/** Merges a service's entry into its file's, and drops two machines that have only swapped roles. */
function merged(found: readonly Ranked[]): Ranked[] {
	const kept = new Set(found);
	for (const one of kept) {
		const twin = [...kept].find((other) => (one.isByChance ? isSwap(one, other) : isSourceOf(other.place, one.place)));
		if (!twin) continue;
		twin.rank = Math.max(twin.rank, one.rank);
		kept.delete(one);
		if (one.isByChance) kept.delete(twin);
	}
	return [...kept];
}

const isSwap = (a: Difference, b: Difference): boolean =>
	a !== b &&
	keyOf({ ...b.place, name: a.place.name }) === keyOf(a.place) &&
	a.values?.own === b.values?.solution &&
	a.values?.solution === b.values?.own;

/** Returns true if `file` is the place in a stack file that an object, or one of its settings, comes from. */
function isSourceOf(file: Place, { kind, name, machine, path }: Place): boolean {
	const [section, entry = '', ...keys] = file.path;
	return (
		file.kind === 'file' &&
		section === `${kind}s` &&
		!machine &&
		isOfService(name, entry) &&
		keys.join() === path.join()
	);
}

/** Shortens a text to the lines that the other text lacks, unless they only differ in order. */
function linesOnlyIn(text: string, other: string): string {
	const [lines, others] = [text.split('\n'), other.split('\n')];
	const own = lines.filter((line) => !others.includes(line));
	return own.length > 0 || others.some((line) => !lines.includes(line)) ? own.join('\n') : text;
}
