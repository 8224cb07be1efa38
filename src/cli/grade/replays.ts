import { availableParallelism, totalmem } from 'node:os';
import { Worker } from 'node:worker_threads';
import type { Replay } from '../../classroom/table/marking.ts';
import type { Replayed } from '../../classroom/table/best-work.ts';
import { ReplayWatchdog } from '../../classroom/table/watchdog.ts';
import type { Report } from '../../classroom/uploads/report.ts';
import { unconfirmed, type Doubt, type ReplayResult } from '../../core/grading/attempt.ts';
import { otherEditions } from '../../site/editions.ts';
import type { Course } from './course.ts';
import type { Job } from './thread.ts';

/** Memory budget per thread. It limits the thread count in containers that have many CPUs but little memory. */
const THREAD_BYTES = 400e6;
/** Threads available for reuse. Starting a new thread takes about a second. */
const idleThreads: ReplayThread[] = [];

/**
 * Runs replays until no more are needed.
 * @param needed returns the replays that the marks need, given the results so far
 * @param signal cancels the work; unfinished replays are reported as `stopped`
 */
export async function replayAll(
	needed: (replayed: Replayed) => Replay[],
	course: Course,
	seconds: number | undefined,
	signal: AbortSignal
): Promise<Replayed> {
	const results = new Map<Report, Record<string, ReplayResult>>();
	const replayed: Replayed = (report) => results.get(report) ?? {};
	for (;;) {
		const replays = needed(replayed).filter(({ report, lesson }) => !replayed(report)[lesson]);
		if (replays.length === 0) return replayed;
		const finished = await replayOnThreads(replays, course, seconds, signal);
		for (const replay of replays) {
			const result = finished.get(replay) ?? unconfirmed({ kind: 'stopped' });
			results.set(replay.report, { ...replayed(replay.report), [replay.lesson]: result });
		}
	}
}

/** Runs the replays in parallel on a pool of threads. Returns the results of those that were started. */
async function replayOnThreads(
	replays: readonly Replay[],
	course: Course,
	seconds: number | undefined,
	signal: AbortSignal
): Promise<Map<Replay, ReplayResult>> {
	const lessons = new Map(
		[...new Set(replays.map(({ lesson }) => lesson))].map((id) => {
			const lesson = course.lesson(id);
			return [id, { lesson, editions: otherEditions(lesson) }];
		})
	);
	const show = (text: string): unknown => process.stderr.isTTY && process.stderr.write(`\r\x1b[K${text}`);
	const finished = new Map<Replay, ReplayResult>();
	const showProgress = (): unknown => show(`Replayed ${finished.size} of ${replays.length}. Ctrl+C skips the rest.`);
	const queue = [...replays];
	const threads = Array.from({ length: threadCount() }, () => idleThreads.pop() ?? new ReplayThread());
	signal.addEventListener('abort', () => threads.forEach((thread) => thread.end({ kind: 'stopped' })));
	showProgress();
	await Promise.all(
		threads.map(async (thread) => {
			while (queue.length > 0 && !signal.aborted) {
				const replay = queue.shift()!;
				const { lesson, seed, attempts } = replay;
				finished.set(replay, await thread.replay({ ...lessons.get(lesson)!, seed, attempts, seconds }));
				showProgress();
			}
		})
	);
	idleThreads.push(...threads.toReversed());
	show('');
	return finished;
}

function threadCount(): number {
	const bytes = Math.min(totalmem(), process.constrainedMemory() || Infinity);
	return Math.max(1, Math.min(availableParallelism(), Math.floor(bytes / THREAD_BYTES)));
}

/** A worker that starts when it's needed. If it crashes, hangs or runs out of memory, the next replay gets a new one. */
class ReplayThread {
	private worker: Worker | undefined;
	private current: { resolve: (replayed: ReplayResult) => void; watchdog: ReplayWatchdog } | undefined;

	replay(job: Job): Promise<ReplayResult> {
		return new Promise((resolve) => {
			this.current = { resolve, watchdog: new ReplayWatchdog((message) => this.end({ kind: 'failed', message })) };
			try {
				(this.worker ??= this.start()).postMessage(job);
				this.worker.ref();
			} catch (error) {
				this.end({ kind: 'failed', message: String(error) });
			}
		});
	}

	/** Terminates the worker. A replay in progress resolves as unconfirmed, with `doubt` as the reason. */
	end(doubt: Doubt): void {
		void this.worker?.terminate();
		this.worker = undefined;
		this.finish(unconfirmed(doubt));
	}

	private finish(replayed: ReplayResult): void {
		// Don't let an idle worker keep the process alive.
		this.worker?.unref();
		this.current?.watchdog.stop();
		this.current?.resolve(replayed);
		this.current = undefined;
	}

	private start(): Worker {
		const here = import.meta.url;
		// When running from source, use the entry point that compiles the thread's code first.
		const worker = new Worker(new URL(here.endsWith('.ts') ? 'thread-from-source.mjs' : 'grade-thread.js', here));
		const fail = (message: string): void => {
			if (worker === this.worker) this.end({ kind: 'failed', message });
		};
		return worker
			.on('message', (replayed: ReplayResult | undefined) => {
				if (worker !== this.worker) return;
				if (replayed) this.finish(replayed);
				else this.current?.watchdog.noteProgress();
			})
			.on('error', (error) => fail(String(error)))
			.on('exit', (code) => fail(`the thread exited with ${code}`));
	}
}
