import { awaited } from '../../../common/real-time.ts';
import type { Play } from '../../../core/lesson/run/player.ts';
import type { ClusterView } from '../../../core/view/cluster.ts';
import { playAction, type PlayedAction, type PostTerminals } from '../../../post/play/play-action.ts';
import type { PostAction } from '../../../post/post-types.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import type { TerminalTap } from './terminal-tap.ts';

/** Virtual seconds per real second. At `watched`, a reader can follow a service's tasks as they start. */
const SPEEDS = { watched: 3, hurried: 20, most: 50 };
/** Real ms that a hurried wait should take. The page only hears of the time once per frame, so shorter ones would overshoot. */
const HURRIED_WAIT_MS = 50;
/** Virtual ms after which keys are given up. */
const KEYS_MS = 120_000;
/** A shell prints this just before its prompt. */
const PROMPT_MARK = '\x1b[?2004h';
/** Sequences that print nothing but tell the terminal something, such as its size. */
const SETTINGS = /\x1b\][^\x07]*\x07/g;

/** The reader's terminals while one block plays in them. */
export class SessionTerminals implements PostTerminals {
	readonly cluster: ClusterView;
	private isHidden = false;
	private speed: number | undefined;
	/** Machines whose prompts this block has prepared. */
	private readonly prepared = new Set<string>();

	constructor(
		private readonly session: Session,
		private readonly tap: TerminalTap,
		private readonly block: { isHurried(): boolean; isCancelled(): boolean }
	) {
		this.cluster = session.facts.present.cluster;
	}

	/** The block can't go on, because its cluster has stopped or been replaced, for example by Undo. */
	readonly isOver = (): boolean =>
		this.block.isCancelled() ||
		this.session.stopped !== undefined ||
		this.session.facts.present.cluster !== this.cluster;

	*play(action: PostAction): Play<PlayedAction> {
		yield* this.prepare(action.machine);
		return yield* playAction(action, this);
	}

	/** Plays an action without showing it, unless it fails. It uses the reader's shell, so that `cd` and `export` last. */
	*playHidden(action: PostAction): Play<PlayedAction> {
		const { machine } = action;
		yield* this.prepare(machine);
		this.isHidden = true;
		const result = yield* playAction(action, this);
		this.isHidden = false;
		const output = this.tap.release(machine);
		const promptAt = result.status === 'done' ? output.lastIndexOf(PROMPT_MARK) : -1;
		const settings = output.match(SETTINGS)?.join('') ?? '';
		const shown = promptAt < 0 ? output : `${settings}\r\x1b[J${output.slice(promptAt)}`;
		if (shown) this.session.terminals.write(machine, shown, true);
		return result;
	}

	/** Gives the terminals and the clock back to the reader. */
	close(): void {
		const { session, tap } = this;
		tap.onKeys = undefined;
		for (const machine of this.prepared) tap.release(machine);
		if (!this.block.isCancelled()) void session.call('setSpeed', session.playback.speed);
	}

	*input(machine: string, keys: string): Play {
		const { session, tap } = this;
		yield* this.leavePast();
		// The end of a program that the reader has left running stays visible.
		if (this.isHidden && !session.terminals.running(machine)) tap.hold(machine);
		let hasArrived = false;
		tap.onKeys = (to, arrived) => (hasArrived ||= to === machine && arrived === keys);
		session.input(machine, keys);
		session.terminals.screens.showCursor(machine);
		yield session.playback.until(() => hasArrived, KEYS_MS, this.isOver);
	}

	*until(isTrue: () => boolean, ms: number, isIdle: boolean): Play {
		const isFast = isIdle || this.isHidden || this.block.isHurried();
		const fastest = Math.min(isIdle ? SPEEDS.most : SPEEDS.hurried, ms / HURRIED_WAIT_MS);
		this.setSpeed(Math.max(SPEEDS.watched, isFast ? fastest : 0));
		yield this.session.playback.until(isTrue, ms, this.isOver);
		// Until the next wait, time passes while the page is busy.
		if (ms / HURRIED_WAIT_MS > SPEEDS.hurried) this.setSpeed(SPEEDS.watched);
	}

	isRead(machine: string): boolean {
		return this.session.terminals.reader(machine) !== undefined;
	}

	*folderOf(machine: string): Play<string> {
		return (yield* awaited(this.session.call('listFiles', machine))).folder;
	}

	*writeFile(machine: string, path: string, text: string): Play<string | undefined> {
		const { files } = this.session;
		yield* this.leavePast();
		const refusal = yield* awaited(files.write(machine, path, text));
		if (!refusal && !this.isHidden && !this.block.isHurried()) files.open(machine, path);
		return refusal?.text;
	}

	/** Ends what only the page knows about: `vi`, which is its editor, and a line that the reader hasn't finished. */
	private *prepare(machine: string): Play {
		const { files, terminals } = this.session;
		const isFirst = !this.prepared.has(machine);
		this.prepared.add(machine);
		// An idle simulation only reports its time every few seconds, which would cut the first wait short.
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

	/** An input in the past would begin a branch without the blocks that have run since. */
	private *leavePast(): Play {
		if (this.session.time.isInPast) yield this.session.time.toNow();
	}

	private setSpeed(speed: number): void {
		if (speed !== this.speed) void this.session.call('setSpeed', speed);
		this.speed = speed;
	}
}
