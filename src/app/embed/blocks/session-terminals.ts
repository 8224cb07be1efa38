import { awaited } from '../../../common/real-time.ts';
import type { Play } from '../../../core/lesson/run/player.ts';
import { visibleText } from '../../../core/shell/terminal/graphemes.ts';
import type { ClusterView } from '../../../core/view/cluster.ts';
import { playAction, playAsWritten, type PlayedAction, type PostTerminals } from '../../../post/play/play-action.ts';
import type { PostAction, PostMemory, Question } from '../../../post/post-types.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import type { TerminalTap } from './terminal-tap.ts';

/** Simulation speeds, in virtual seconds per real second. `watched` is slow enough for a reader to see tasks start. */
const SPEEDS = { watched: 3, hurried: 20, most: 50 };
/**
 * Target duration of a fast-forwarded wait, in real ms. The page gets time updates only once per frame, so shorter
 * waits would overshoot.
 */
const HURRIED_WAIT_MS = 50;
/** How long to wait for keystrokes to reach a machine, in virtual ms. */
const INPUT_TIMEOUT_MS = 120_000;
/** The escape sequence that the shell prints just before its prompt (it enables bracketed paste). */
const PROMPT_MARK = '\x1b[?2004h';
/** The escape sequence that the shell prints when it has read a command. */
const COMMAND_MARK = '\x1b[?2004l';
/** Matches OSC escape sequences, which print nothing but pass settings such as the size to the terminal. */
const OSC_SEQUENCES = /\x1b\][^\x07]*\x07/g;

interface PlayingBlock {
	isHurried(): boolean;
	isCancelled(): boolean;
	show(machine: string): void;
	/** Asks a post's reader. Without it, commands run as they're written. */
	ask: ((question: Question) => Promise<unknown>) | undefined;
}

/** Controls a session's terminals for the duration of one code block. */
export class SessionTerminals implements PostTerminals {
	readonly cluster: ClusterView;
	private isHidden = false;
	private hasDeclinedInit = false;
	private speed: number | undefined;
	/** The machines for which `prepare` has been called. */
	private readonly prepared = new Set<string>();

	constructor(
		private readonly session: Session,
		private readonly tap: TerminalTap,
		readonly memory: PostMemory,
		private readonly block: PlayingBlock
	) {
		this.cluster = session.facts.present.cluster;
	}

	/**
	 * Returns true if the block can't continue, because the cluster has stopped or been replaced (for example by Undo).
	 */
	readonly isOver = (): boolean =>
		this.block.isCancelled() ||
		this.session.stopped !== undefined ||
		this.session.facts.present.cluster !== this.cluster;

	*play(action: PostAction, onType?: (machine: string) => void): Play<PlayedAction> {
		yield* this.prepare(action.machine);
		return yield* (this.block.ask ? playAction : playAsWritten)(action, this, onType);
	}

	/**
	 * Plays an action, and hides its output unless it fails. The action runs in the reader's shell, so that `cd` and
	 * `export` stay in effect.
	 */
	*playHidden(action: PostAction): Play<PlayedAction> {
		yield* this.prepare(action.machine);
		this.isHidden = true;
		const result = yield* this.play(action);
		this.isHidden = false;
		for (const machine of this.prepared) {
			const output = this.tap.release(machine);
			const promptAt = result.status === 'done' ? output.lastIndexOf(PROMPT_MARK) : -1;
			const settings = output.match(OSC_SEQUENCES)?.join('') ?? '';
			const shown = promptAt < 0 ? output : `${settings}\r\x1b[J${output.slice(promptAt)}`;
			if (shown) this.session.terminals.write(machine, shown, true);
		}
		return result;
	}

	*ask(question: Question): Play<number | undefined> {
		const { playback } = this.session;
		if (this.isHidden) return 0;
		if (question.type === 'init' && this.hasDeclinedInit) return undefined;
		this.setSpeed(playback.speed);
		// Stop waiting if the reader undoes the block instead of answering.
		let isAnswered = false;
		const over = playback.until(() => isAnswered, Infinity, this.isOver);
		const answer = yield* awaited(Promise.race([this.block.ask?.(question), over]));
		isAnswered = true;
		// The reader may have looked around meanwhile, so return to a running cluster with a fresh clock.
		yield* this.returnToPresent();
		playback.play();
		this.prepared.clear();
		yield* this.until(() => false, 1, false);
		const isValid =
			typeof answer === 'number' && (question.type === 'choose' ? answer in question.choices : answer === 0);
		this.hasDeclinedInit ||= question.type === 'init' && !isValid;
		return isValid ? answer : undefined;
	}

	show(machine: string): void {
		this.tap.printed.set(machine, '');
		if (!this.isHidden) this.block.show(machine);
	}

	outputOf(machine: string): string {
		const printed = this.tap.printed.get(machine) ?? '';
		const output = printed.slice(Math.max(0, printed.indexOf(COMMAND_MARK)));
		const promptAt = this.session.terminals.running(machine) ? -1 : output.lastIndexOf(PROMPT_MARK);
		return visibleText(promptAt < 0 ? output : output.slice(0, promptAt))
			.replace(/\r\n?/g, '\n')
			.trim();
	}

	/** Stops intercepting terminal output, and restores the reader's simulation speed. */
	close(): void {
		const { session, tap } = this;
		tap.onKeys = undefined;
		tap.printed.clear();
		for (const machine of this.prepared) tap.release(machine);
		if (!this.block.isCancelled()) void session.call('setSpeed', session.playback.speed);
	}

	*input(machine: string, keys: string): Play {
		const { session, tap } = this;
		yield* this.returnToPresent();
		if (!this.prepared.has(machine)) yield* this.prepare(machine);
		// Don't hide the output yet if a program is still running, so that the reader sees it exit.
		if (this.isHidden && !session.terminals.running(machine)) tap.hold(machine);
		let hasArrived = false;
		tap.onKeys = (to, arrived) => (hasArrived ||= to === machine && arrived === keys);
		session.input(machine, keys);
		session.terminals.screens.showCursor(machine);
		yield session.playback.until(() => hasArrived, INPUT_TIMEOUT_MS, this.isOver);
	}

	*until(isTrue: () => boolean, ms: number, isIdle: boolean): Play {
		const isFast = isIdle || this.isHidden || this.block.isHurried();
		const fastest = Math.min(isIdle ? SPEEDS.most : SPEEDS.hurried, ms / HURRIED_WAIT_MS);
		this.setSpeed(Math.max(SPEEDS.watched, isFast ? fastest : 0));
		yield this.session.playback.until(isTrue, ms, this.isOver);
		// Slow down again, because virtual time keeps advancing between waits.
		if (ms / HURRIED_WAIT_MS > SPEEDS.hurried) this.setSpeed(SPEEDS.watched);
	}

	isReadingInput(machine: string): boolean {
		return this.session.terminals.reader(machine) !== undefined;
	}

	*folderOf(machine: string): Play<string> {
		return (yield* awaited(this.session.call('listFiles', machine))).folder;
	}

	*writeFile(machine: string, path: string, text: string): Play<string | undefined> {
		const { files } = this.session;
		yield* this.returnToPresent();
		const refusal = yield* awaited(files.write(machine, path, text));
		if (!refusal && !this.isHidden && !this.block.isHurried()) files.open(machine, path);
		return refusal?.text;
	}

	*fault(text: string): Play {
		yield* this.returnToPresent();
		yield this.session.fault(text);
	}

	/**
	 * Returns a terminal to an empty prompt by quitting `vi` or cancelling a half-typed line. `playAction` can't do this,
	 * because only the page has that state.
	 */
	private *prepare(machine: string): Play {
		const { files, terminals } = this.session;
		const isFirst = !this.prepared.has(machine);
		this.prepared.add(machine);
		// Wait 1 ms to refresh the page's clock. An idle simulation reports its time only every few seconds, and a stale
		// time would shorten the first real wait.
		if (this.speed === undefined) yield* this.until(() => false, 1, false);
		const edited = files.tabs.find((tab) => tab.vi && tab.machine === machine);
		if (edited && files.quitVi(edited)) yield* this.until(() => !terminals.running(machine), 1000, true);
		else if (isFirst && this.hasUnfinishedLine(machine)) yield* this.input(machine, '\x03');
	}

	private hasUnfinishedLine(machine: string): boolean {
		const { terminals } = this.session;
		if (terminals.running(machine)) return false;
		const line = terminals.lineOf(machine);
		return line ? line.text.trim() !== '' || !line.isCommand : terminals.screens.line(machine).includes('i-search)');
	}

	/** Returns to the present. Typing while viewing history would start a branch that lacks the blocks run since then. */
	private *returnToPresent(): Play {
		if (this.session.time.isInPast) yield this.session.time.toNow();
	}

	private setSpeed(speed: number): void {
		if (speed !== this.speed) void this.session.call('setSpeed', speed);
		this.speed = speed;
	}
}
