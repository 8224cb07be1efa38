import { isFileInput } from '../../../core/world/file-inputs.ts';
import type { Input, Recording } from '../../../core/world/recording.ts';
import type { TimelineEntry } from './timeline.ts';

/**
 * The point at which two branches diverge. The time alone is ambiguous, because several inputs can share a millisecond
 * while the simulation is paused.
 */
interface ForkPoint {
	t: number;
	/** The sequence number of the last event that both branches share. */
	seq: number;
}

/** One alternative history of a session. */
export interface Branch {
	id: number;
	/** The name given by the learner. If it's empty, the branch is labelled with its first action. */
	name: string;
	/** The branch's commands, faults and lesson steps (see timeline.ts). */
	moments: readonly TimelineEntry[];
	/** The parent branch and the fork point, or undefined for the root branch. */
	from: (ForkPoint & { id: number }) | undefined;
	recording: Recording;
	/** The lesson commands that were clicked in this branch (see app/catalog/step-run.ts). */
	clicks: Record<string, string>;
	/** The IDs of the steps that were autoplayed in this branch. Missing in links and in data from older versions. */
	played?: Record<string, true>;
	/** The index of an input that crashed or hung the simulation. Branch comparisons stop before that input. */
	stopsAt?: number;
}

/** The saved form of an inactive branch. It omits the inputs that it shares with the current branch. */
export interface SavedBranch extends Omit<Branch, 'recording'> {
	/** The number of leading inputs that are shared with the current branch. */
	same: number;
	inputs: Input[];
	end: number;
}

export interface SavedBranches {
	current: Pick<Branch, 'id' | 'name' | 'from'>;
	others: SavedBranch[];
}

/** The branches of a session. */
export class Branches {
	/** All branches except the current one. */
	others = $state.raw<readonly Branch[]>([]);
	current = $state.raw<Pick<Branch, 'id' | 'name' | 'from'>>({ id: 1, name: '', from: undefined });

	/**
	 * Caches how many leading inputs each branch shares with the current one, by branch ID. Every autosave needs these
	 * counts, and they only change when the current branch does.
	 */
	private readonly shared = new Map<number, number>();

	/** Adds the current branch to `others`, unless it's empty, and returns it. */
	leave(present: Omit<Branch, 'id' | 'name' | 'from'>): Branch {
		const left = { ...this.current, ...present };
		if (isWorthKeeping(left)) this.others = [...this.others, left];
		return left;
	}

	/** Starts a new branch that forks from `left` at the given point. */
	begin(at: ForkPoint, left: Branch): void {
		const id = Math.max(left.id, ...this.others.map((branch) => branch.id)) + 1;
		// Round down, because only integers can be saved, and display-only events have fractional sequence numbers.
		this.current = { id, name: '', from: this.parentAt(left, { ...at, seq: Math.floor(at.seq) }) };
		this.shared.clear();
	}

	/**
	 * Finds the parent for a new branch. That's `branch`, or one of its ancestors if `branch` is empty or began after the
	 * fork point.
	 */
	private parentAt(branch: Branch, at: ForkPoint): Branch['from'] {
		const { from } = branch;
		if (!from || (at.seq >= from.seq && isWorthKeeping(branch))) return { ...at, id: branch.id };
		const parent = this.others.find(({ id }) => id === from.id);
		return parent ? this.parentAt(parent, at.seq < from.seq ? at : from) : { ...at, id: branch.id };
	}

	/** Makes one of the other branches the current one. */
	enter({ id, name, from }: Branch): void {
		this.current = { id, name, from };
		this.shared.clear();
		this.others = this.others.filter((branch) => branch.id !== id);
	}

	rename(id: number, name: string): void {
		if (id === this.current.id) this.current = { ...this.current, name };
		else this.others = this.others.map((branch) => (branch.id === id ? { ...branch, name } : branch));
	}

	remove(id: number): void {
		this.others = this.others.filter((branch) => branch.id !== id);
	}

	clear(): void {
		this.others = [];
		this.current = { id: 1, name: '', from: undefined };
		this.shared.clear();
	}

	/** Returns the branches in their saved form, or undefined if there's only one branch. */
	serialize({ inputs }: Recording): SavedBranches | undefined {
		if (this.others.length === 0) return undefined;
		const others = this.others.map(({ recording, ...branch }): SavedBranch => {
			const same = this.shared.get(branch.id) ?? commonPrefixLength(recording.inputs, inputs);
			this.shared.set(branch.id, same);
			return { ...branch, same, inputs: recording.inputs.slice(same), end: recording.end };
		});
		return { current: this.current, others };
	}

	/**
	 * Restores saved branches.
	 * @param recording the current branch's recording
	 */
	deserialize({ current, others }: SavedBranches, recording: Recording): void {
		this.current = current;
		this.shared.clear();
		this.others = others.map(({ same, inputs, end, ...branch }): Branch => {
			const { outcome: _, ...beginning } = recording;
			return { ...branch, recording: { ...beginning, inputs: [...recording.inputs.slice(0, same), ...inputs], end } };
		});
	}
}

/** Returns false if a branch adds no command, fault or file edit to its parent. */
const isWorthKeeping = (branch: Branch): boolean =>
	!branch.from || actionsInBranch(branch).length > 0 || firstEditedFile(branch) !== '';

/** Returns the path of the first file that was saved after the branch's fork point, or '' if none was. */
export function firstEditedFile({ recording, from }: Pick<Branch, 'recording' | 'from'>): string {
	return recording.inputs.filter(isFileInput).find(({ t }) => t >= (from?.t ?? 0))?.path ?? '';
}

/** Returns true for faults and commands, except for `undo`, which only switches branches. */
export const isUserAction = ({ kind, text }: TimelineEntry): boolean => kind !== 'step' && !/^\S+\$ undo$/.test(text);

/** Returns the commands and faults after the branch's fork point. */
export function actionsInBranch({ moments, from }: Pick<Branch, 'moments' | 'from'>): TimelineEntry[] {
	return moments.filter((moment) => isUserAction(moment) && moment.seq > (from?.seq ?? 0));
}

/** Returns the length of the common prefix of two input lists. */
export function commonPrefixLength(one: readonly Input[], other: readonly Input[]): number {
	const differs = one.findIndex((input, i) => JSON.stringify(input) !== JSON.stringify(other[i]));
	return differs < 0 ? one.length : differs;
}
