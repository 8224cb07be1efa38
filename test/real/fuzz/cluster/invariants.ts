/** Properties that a swarm must keep under any commands and faults. */
export const INVARIANTS = [
	'one leader per term',
	'one vote per manager and term',
	'what a manager says it has is on its disk',
	'the same entry has the same entries before it',
	'a leader has every committed entry',
	'no committed entry is ever lost',
	'equal stores at the same index',
	'one task per slot, unless the update order allows two',
	'task states never move backwards',
	'addresses are unique',
	'ports are unique',
	'tasks go to nodes that their constraints allow',
	'a new task goes to a node with the fewest',
	'running tasks are where their constraints allow',
	'drained nodes end up empty',
	'no slot keeps two running containers',
	'what a client was told stays true',
	'every API response is valid',
	'every reason is true',
	'a repaired cluster gets to where it should be'
] as const;

export type Invariant = (typeof INVARIANTS)[number];

/** An invariant violation or a crash. */
export interface Problem {
	/** Undefined if the simulation crashed. */
	readonly invariant: Invariant | undefined;
	/** When the problem occurred, in virtual milliseconds. */
	readonly at: number;
	readonly what: string;
}

export const problemText = ({ at, what, invariant }: Problem): string =>
	`${(at / 1000).toFixed(1)} s: ${what}${invariant === undefined ? '' : ` (${invariant})`}`;

/** Counts the checks of each invariant, and collects violations. */
export class InvariantLog {
	readonly problems: Problem[] = [];
	readonly checks = Object.fromEntries(INVARIANTS.map((name) => [name, 0])) as Record<Invariant, number>;

	constructor(private readonly clock: { readonly now: number }) {}

	/** Counts a check, and records a violation if `holds` is false. `what` builds the failure message. */
	check(invariant: Invariant, holds: boolean, what: () => string): void {
		this.checks[invariant]++;
		if (!holds) this.note(what(), invariant);
	}

	note(what: string, invariant?: Invariant): void {
		this.problems.push({ invariant, at: this.clock.now, what });
	}
}
