// Reads the names and the memory that users give to a sandbox's machines.
import { isHostname } from '../../../core/formats/hostname.ts';
import type { MachineShape } from '../../../core/world/cluster-shape.ts';

/** What has been typed for one machine. An empty field takes its suggestion. */
export interface MachineFields {
	name: string;
	memory: string;
}

export type MachineProblem = 'characters' | 'length' | 'reserved' | 'taken' | 'similar' | 'memory';

/** A machine as its fields describe it. */
export interface OwnMachine {
	shape: MachineShape;
	/** What the machine gets if its fields are empty. */
	suggested: MachineShape;
	nameProblem: MachineProblem | undefined;
	memoryProblem: MachineProblem | undefined;
}

export const MAX_NAME_LENGTH = 64;
/** Words that mean something else in a fault, and the simulated network's other hosts. */
const RESERVED: readonly string[] = ['leader', 'task', 'localhost', 'browser', 'visitors'];
const MEMORY_BYTES = { least: 64 * 1024 ** 2, most: 64 * 1024 ** 4 };

/** Parses a size such as `4g`, `4 GB` or `7.6GiB`. As in `--reserve-memory`, all units are binary. */
export function parseMemory(text: string): number | undefined {
	const [, count, unit] = /^(\d+(?:[.,]\d+)?) *(?:([kmgt])i?)?b?$/i.exec(text.normalize('NFKC').trim()) ?? [];
	// A comma separates thousands in `4,096 MB`, and decimals in `7,6 GiB`.
	const number = Number(count?.replace(/,(?=\d{3}$)/, '').replace(',', '.'));
	const bytes = Math.round(number * 1024 ** ' kmgt'.indexOf(unit?.toLowerCase() ?? ' '));
	return bytes >= MEMORY_BYTES.least && bytes <= MEMORY_BYTES.most ? bytes : undefined;
}

/** Exported scripts and lesson drafts can't tell `db.1` from `db-1`, and DNS ignores case. */
const keyOf = (name: string): string => name.toLowerCase().replace(/[._]/g, '-');

function nameProblem(name: string, others: readonly string[]): MachineProblem | undefined {
	if (name.length > MAX_NAME_LENGTH) return 'length';
	if (!/^[a-z]/i.test(name) || !isHostname(name.replaceAll('_', 'x'))) return 'characters';
	// Machines' names are keys of plain objects, which already have `constructor`.
	if (RESERVED.includes(name.toLowerCase()) || name in {}) return 'reserved';
	if (others.some((other) => other.toLowerCase() === name.toLowerCase())) return 'taken';
	return others.some((other) => keyOf(other) === keyOf(name)) ? 'similar' : undefined;
}

/** Counts on from a name until it's free: `srv3.lan` becomes `srv4.lan`. Undefined if the name has no number. */
function nameAfter(name: string, taken: readonly string[]): string | undefined {
	const [, before, digits, after] = /^([^.]*[^.\d])(\d{1,9})([^.\d]*(?:\..*)?)$/.exec(name) ?? [];
	if (digits === undefined) return undefined;
	for (let n = Number(digits) + 1; ; n++) {
		const next = `${before!}${String(n).padStart(digits.length, '0')}${after!}`;
		if (!taken.some((other) => keyOf(other) === keyOf(next))) return next;
	}
}

/** Suggests the name of one more machine. */
export function nextName(machines: readonly MachineShape[]): string {
	const names = machines.map(({ name }) => name);
	const last = names.at(-1) ?? '';
	// A new machine isn't a manager, so it shouldn't be called one.
	if (/^mgr\d+$/.test(last)) return nameAfter('wrk0', names)!;
	return nameAfter(last, names) ?? nameAfter(`node${names.length}`, names)!;
}

/** Applies a machine's fields to its suggestion. */
export function readMachine(fields: MachineFields, suggested: MachineShape, others: readonly string[]): OwnMachine {
	const name = fields.name.normalize('NFKC').trim() || suggested.name;
	const memoryBytes = parseMemory(fields.memory);
	return {
		shape: { ...suggested, name, ...(memoryBytes !== undefined && { memoryBytes }) },
		suggested,
		nameProblem: nameProblem(name, others),
		memoryProblem: memoryBytes === undefined && fields.memory.trim() !== '' ? 'memory' : undefined
	};
}

/**
 * Applies the set-up's fields to its machines. An empty field follows the row above, so `srv1` and `4g` in the first
 * row describe a whole cluster.
 * @param fields indexed by the machines' default names
 */
export function readMachines(
	defaults: readonly MachineShape[],
	fields: Readonly<Record<string, MachineFields>>
): OwnMachine[] {
	const typed = defaults.map(({ name }) => fields[name]?.name.trim() ?? '');
	const machines: OwnMachine[] = [];
	for (const [i, usual] of defaults.entries()) {
		const names = machines.map(({ shape }) => shape.name);
		const above = machines.at(-1);
		const follows = above && !above.nameProblem && above.shape.name !== defaults[i - 1]!.name;
		const name = (follows && nameAfter(above.shape.name, [...names, ...typed])) || usual.name;
		const memoryBytes = above?.shape.memoryBytes;
		const suggested = { ...usual, name, ...(memoryBytes !== undefined && { memoryBytes }) };
		machines.push(readMachine(fields[usual.name] ?? { name: '', memory: '' }, suggested, names));
	}
	return machines;
}

export const isValid = ({ nameProblem, memoryProblem }: OwnMachine): boolean => !nameProblem && !memoryProblem;
