import { playInRealTime } from '../../../common/real-time.ts';
import type { Play } from '../../../core/lesson/run/player.ts';
import { awaitTyped, type PlayedAction } from '../../../post/play/play-action.ts';
import type {
	ActionResult,
	BlockProgress,
	PostAction,
	PostBlock,
	PostMemory,
	Question
} from '../../../post/post-types.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { SessionTerminals } from './session-terminals.ts';
import type { TerminalTap } from './terminal-tap.ts';

export interface BlockRequest extends Pick<PostBlock, 'actions' | 'setup'> {
	isHurried: boolean;
	/** True if the reader runs the block again, perhaps to answer differently. */
	isRepeat?: boolean;
	/** How far the block had got before a reload, if it's to go on from there. */
	progress?: BlockProgress | undefined;
}

export interface BlockListener {
	/** Called before an action uses a machine, except for hidden setup actions. */
	onMachine(machine: string): void;
	/** Called when a block's hidden setup has run. */
	onPrepared?(): void;
	/** Called when the block has got further, and with undefined when it has ended. */
	onProgress?(progress: BlockProgress | undefined): void;
	/** Asks a post's reader. Without it, commands run as they're written. */
	ask?: ((question: Question) => Promise<unknown>) | undefined;
	onFailure(action: PostAction, result: PlayedAction, isSetup: boolean): void;
	/** Called if playback throws an unexpected error while the simulation is still running. */
	onError(error: unknown): void;
}

/** The result of an action that was interrupted by Undo. 130 is the exit code for Ctrl+C. */
const INTERRUPTED: ActionResult = { status: 'stopped', code: 130 };

/** Plays blocks in a session's terminals, one after another. */
export class BlockPlayer {
	private last: Promise<unknown> = Promise.resolve();
	private unfinished = 0;
	/**
	 * Rejects when the session is closed. Every block races against this promise, because calls to a closed session never
	 * settle.
	 */
	private readonly cancelled: Promise<never>;

	/** @param closed a signal that aborts when the session is closed */
	constructor(
		private readonly session: Session,
		private readonly tap: TerminalTap,
		private readonly closed: AbortSignal,
		private readonly memory: PostMemory,
		private readonly listener: BlockListener
	) {
		this.cancelled = new Promise((_, reject) => {
			const cancel = (): void => reject(new Error('swarm-lab: the cluster was reset before the block had ended'));
			if (closed.aborted) cancel();
			else closed.addEventListener('abort', cancel);
		});
		this.cancelled.catch(() => {});
	}

	play(block: BlockRequest): Promise<ActionResult[]> {
		// Resume playback, because the previous block can't finish while the reader has paused or is viewing history.
		if (this.unfinished++ > 0) this.resume().catch(() => {});
		const played = Promise.race([this.cancelled, this.last.then(() => this.playNow(block))]).finally(
			() => this.unfinished--
		);
		this.last = played.catch(() => {});
		return played;
	}

	private async resume(): Promise<void> {
		const { session } = this;
		// Wait until the session has started. After a crash, it may still be replaying its recording.
		while (session.phase === 'starting' && !session.stopped && !this.closed.aborted)
			await new Promise((resolve) => setTimeout(resolve, 50));
		this.closed.throwIfAborted();
		await session.time.toNow();
		session.playback.play();
	}

	private async playNow(block: BlockRequest): Promise<ActionResult[]> {
		const { session } = this;
		await this.resume();
		if (block.isRepeat) this.memory.declined = [];
		const terminals = new SessionTerminals(session, this.tap, this.memory, {
			ask: this.listener.ask,
			show: (machine) => this.listener.onMachine(machine),
			isHurried: () => block.isHurried || this.unfinished > 1,
			isCancelled: () => this.closed.aborted
		});
		const results = [...(block.progress?.results ?? [])];
		try {
			await playInRealTime(this.playAll(block, terminals, results), terminals.isOver);
		} catch (error) {
			if (!terminals.isOver()) this.listener.onError(error);
			throw error;
		} finally {
			terminals.close();
			this.listener.onProgress?.(undefined);
		}
		if (session.stopped) throw new Error(session.stopped.message);
		return block.actions.map((_, i) => results[i] ?? INTERRUPTED);
	}

	private *playAll(
		{ actions, setup, progress }: BlockRequest,
		terminals: SessionTerminals,
		results: ActionResult[]
	): Play {
		for (const action of setup) {
			const result = yield* terminals.playHidden(action);
			if (result.status === 'failed' || result.remark === 'missing') this.listener.onFailure(action, result, true);
		}
		if (setup.length > 0) this.listener.onPrepared?.();
		let typed = progress?.typed;
		const onType = (machine: string): void =>
			this.listener.onProgress?.({
				results: [...results],
				typed: { machine, after: terminals.cluster.commands.length }
			});
		for (const action of actions.slice(results.length)) {
			this.listener.onMachine(typed?.machine ?? action.machine);
			const awaited = typed && (yield* awaitTyped(typed, terminals));
			const result: PlayedAction = awaited
				? { ...awaited, ...(typed!.machine !== action.machine && { ranOn: typed!.machine }) }
				: yield* terminals.play(action, onType);
			typed = undefined;
			if (result.status === 'failed') this.listener.onFailure(action, result, false);
			const { reason: _, problem: __, ...reported } = result;
			results.push(reported);
			this.listener.onProgress?.({ results: [...results] });
		}
	}
}
