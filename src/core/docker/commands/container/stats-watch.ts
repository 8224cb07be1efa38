import type { ContainerStats, ContainerSummary } from '../../../api/wire/container.ts';
import { encodeFilters } from '../../engine-client.ts';
import type { EventMessage } from '../../../api/wire/system.ts';
import { Deferred, sleep, type Process } from '../../../sim/process.ts';
import { inBackground, type BackgroundTask } from '../../background.ts';
import type { CommandContext } from '../../context.ts';
import { CliError } from '../../errors.ts';
import { shortId } from '../../format/units.ts';
import { isTermination } from '../../interrupts.ts';
import { jsonLines } from '../json-lines.ts';

/** One container in the output of `docker stats`. */
export interface StatsEntry {
	/** The container name given on the command line, or the short ID if no names were given. */
	readonly container: string;
	stats?: ContainerStats;
	/** False if `stats` is missing or stale. */
	isValid: boolean;
}

export const REFRESH_MS = 500;
/** How long the last stats stay visible after their stream ends, in ms. */
const STALE_MS = 2000;

interface StatsCollector extends StatsEntry {
	readonly first: Deferred<void>;
	failure?: CliError;
	reading?: BackgroundTask<void>;
}

/**
 * Redraws the stats table until interrupted. Shows all running containers if no names were given. Source: docker/cli
 * v28 and v29, container/stats.go, RunStats and collect.
 */
export function* watchStats(
	context: CommandContext,
	render: (watched: readonly StatsEntry[]) => string
): Process<number> {
	const watched: StatsCollector[] = [];
	const background: BackgroundTask<void>[] = [];
	const names = context.args;
	const { quietStats } = context.era.capabilities;
	const add = function* (container: string): Process<void> {
		if (watched.some((entry) => entry.container === container)) return;
		const entry: StatsCollector = { container, isValid: false, first: new Deferred<void>() };
		watched.push(entry);
		entry.reading = yield* inBackground(`stats ${container}`, follow(context, entry));
	};
	try {
		if (names.length === 0) {
			background.push(yield* inBackground('stats events', followEvents(context, watched, add)));
			yield* sleep(0);
			const all = context.flags.bool('all') ? '1' : undefined;
			for (const { Id } of yield* context.engine.get<ContainerSummary[]>('/containers/json', { all }))
				yield* add(shortId(Id));
		} else for (const name of names) yield* add(name);
		for (const entry of watched) yield* entry.first.wait();
		const errors = names.length === 0 ? [] : watched.flatMap((entry) => entry.failure?.message ?? []);
		if (errors.length > 0) throw new CliError(errors.join('\n'));
		for (let next = context.nowMs + REFRESH_MS; ; next += REFRESH_MS) {
			const pause = (): Process<void> => sleep(Math.max(0, next - context.nowMs));
			if (quietStats) {
				yield* pause();
				const lines = render(watched).split('\n');
				yield* context.print(`\x1b[H${lines.map((line) => `${line}\x1b[K\n`).join('')}\x1b[J`);
				continue;
			}
			yield* context.interrupts.retry(pause);
			if (context.interrupts.wasInterrupted) for (const entry of watched) entry.isValid = false;
			const frame = `\x1b[H${render(watched)}`;
			// The real client prints each frame twice: first plain, then with erase-line sequences.
			const erasing = frame.split('\n').map((line) => `${line} \x1b[K\n`);
			yield* context.print(`${frame}${erasing.join('')}\x1b[J`);
			// Ctrl-C ends the command by closing the event stream, which is only open if no container names were given.
			if (context.interrupts.wasInterrupted && names.length === 0) return 130;
		}
	} catch (error) {
		if (quietStats && isTermination(error)) return 0;
		throw error;
	} finally {
		for (const work of [...background, ...watched.flatMap((entry) => entry.reading ?? [])]) work.stop();
	}
}

function* follow(context: CommandContext, entry: StatsCollector): Process<void> {
	try {
		const { stream } = yield* context.engine.request('GET', `/containers/${entry.container}/stats`, {
			query: { stream: '1' }
		});
		if (stream)
			yield* jsonLines<ContainerStats>(stream, function* (stats) {
				entry.stats = stats;
				entry.isValid = true;
				if (!entry.first.isSettled) entry.first.resolve();
			});
		yield* sleep(STALE_MS);
	} catch (error) {
		if (!(error instanceof CliError)) throw error;
		entry.failure = error;
	}
	entry.isValid = false;
	if (!entry.first.isSettled) entry.first.resolve();
}

function* followEvents(
	context: CommandContext,
	watched: StatsCollector[],
	add: (container: string) => Process<void>
): Process<void> {
	const { stream } = yield* context.engine.request('GET', '/events', {
		query: { filters: encodeFilters({ type: ['container'] }) }
	});
	const isAll = context.flags.bool('all');
	if (!stream) return;
	yield* jsonLines<EventMessage>(stream, function* ({ Action: action, Actor: actor }) {
		const container = shortId(actor.ID);
		if (action === 'start' || (isAll && action === 'create')) yield* add(container);
		if (action !== 'die' || isAll) return;
		const at = watched.findIndex((entry) => entry.container === container);
		if (at < 0) return;
		const [gone] = watched.splice(at, 1);
		gone?.reading?.stop();
	});
}
