// Notices when a learner keeps trying, and keeps getting the same note.
import type { CommandView } from '../../view/cluster.ts';
import { callsFunction, readsField, type Reader } from '../expressions/reads.ts';
import { solutionOf, type Action, type Step } from '../lesson-types.ts';
import { isSameCommand } from '../script/same-command.ts';

/** The pause after which another save counts as another attempt, in virtual ms. The editor saves while you type. */
const EDIT_PAUSE_MS = 10_000;

/** Counts the attempts at one step, and how many of them each note has survived. */
export class Repeats {
	attempts = 0;
	/** The time of the last edit, or Infinity if another kind of attempt has followed it. */
	private editedAt = Infinity;
	/** True if the running command has sent a request. */
	private hasRequested = false;
	/** The solution's commands and faults that the learner hasn't run yet. */
	private readonly ahead: Action[];
	/** For each note, the attempts after which it applied. */
	private readonly notes = new Map<string, Set<number>>();

	constructor(private readonly step: Step) {
		this.ahead = solutionOf(step).filter(({ type }) => type === 'command' || type === 'fault');
	}

	/**
	 * @param isMeantToChange true if the command doesn't just look. It can succeed without any effect, as `docker stack rm typo` does.
	 * @param goal the open goal. Looking and sending requests are only attempts if it's about them.
	 */
	addCommand(
		{ machine, line, at, code, hasWritten, hasActed }: CommandView,
		isMeantToChange: boolean,
		goal: Reader = {}
	): void {
		const { hasRequested } = this;
		this.hasRequested = false;
		// A typed fault is counted by `addFault`.
		if (code === 0 && line.startsWith('fault ')) return;
		const isOwn = (action: Action): boolean => action.type === 'command' && isSameCommand(line, action.text);
		const isHere = (action: Action): boolean => isOwn(action) && action.type === 'command' && action.node === machine;
		// If the solution runs a line on several machines, repeating it on one doesn't stand for the others.
		if (code === 0 && this.isOnTheWay(solutionOf(this.step).some(isHere) ? isHere : isOwn)) return;
		const isAskedFor = readsField(goal, 'programs', 'commands') || callsFunction(goal, 'ran', 'printed');
		const hasEdited = this.editedAt >= at && this.editedAt < Infinity;
		const isTry = hasRequested ? readsField(goal, 'requests') : code || hasActed || (isMeantToChange && !hasEdited);
		if (hasWritten || isTry || isAskedFor || solutionOf(this.step).some(isOwn)) this.add();
	}

	addRequest(isFromBrowser: boolean, goal: Reader = {}): void {
		if (!isFromBrowser) this.hasRequested = true;
		else if (readsField(goal, 'requests')) this.add();
	}

	addFault(text: string): void {
		if (!this.isOnTheWay((action) => action.type === 'fault' && action.text === text)) this.add();
	}

	/** An edit is usually the first half of an attempt, so it only counts if the last edit has had no second half. */
	addEdit(now: number): void {
		if (now - this.editedAt > EDIT_PAUSE_MS || this.attempts === 0) this.attempts++;
		this.editedAt = now;
	}

	private add(): void {
		this.attempts++;
		this.editedAt = Infinity;
	}

	/**
	 * Records that a note applies now. Returns the number of further attempts that it has survived.
	 * @param isRunning true during a command, whose effects don't belong to the attempt before it
	 */
	record(note: string, isRunning: boolean): number {
		const attempts = this.notes.get(note) ?? new Set<number>();
		if (this.attempts > 0 && !isRunning) this.notes.set(note, attempts.add(this.attempts));
		return Math.max(0, attempts.size - 1);
	}

	/** Ticks off one of the solution's actions. Returns true if others remain, because they all make one attempt. */
	private isOnTheWay(matches: (action: Action) => boolean): boolean {
		const at = this.ahead.findIndex(matches);
		if (at >= 0) this.ahead.splice(at, 1);
		return at >= 0 && at < this.ahead.length;
	}
}
