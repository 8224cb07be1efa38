import type { ContainerInspect } from '../../api/wire/container.ts';
import type { ApiStream } from '../../api/wire/http.ts';
import type { EventMessage } from '../../api/wire/system.ts';
import { sleep, type Process } from '../../sim/process.ts';
import { jsonLines } from '../commands/json-lines.ts';
import { encodeFilters, type Query } from '../engine-client.ts';
import { CliError, EngineError } from '../errors.ts';
import { parseTimestamp } from '../format/timestamp.ts';
import { LABEL, shortName, type Container } from './containers.ts';
import type { LogPrinter } from './log-printer.ts';
import type { Jobs } from './parallel.ts';
import type { Session } from './session.ts';
import { ignoreNotFound } from './stop.ts';

/** How long to wait after a `die` event for the container's remaining output, in ms. */
const LAST_LINES_MS = 1;

/**
 * Prints the output of services, and tracks their containers as they start and exit. Source: docker/compose
 * pkg/compose/monitor.go.
 */
export class Monitor {
	/** Called whenever a container exits. */
	onExit: ((service: string, code: number) => Process<void>) | undefined;
	private readonly watched = new Set<string>();
	/** IDs of the containers that we're already attached to. */
	private readonly attached = new Set<string>();
	private events: ApiStream | undefined;

	constructor(
		private readonly session: Session,
		private readonly printer: LogPrinter,
		private readonly jobs: Jobs
	) {}

	/** Attaches to a container and prints its future output. The container doesn't have to be running yet. */
	*attach({ id, name, summary }: Container): Process<void> {
		const { stream } = yield* this.session.engine.request('POST', `/containers/${id}/attach`, {
			query: { stream: '1', stdout: '1', stderr: '1' },
			headers: { Connection: 'Upgrade', Upgrade: 'tcp' }
		});
		this.attached.add(id);
		if (stream) yield* this.jobs.add(this.printer.copy(shortName(name, summary.Labels), stream));
	}

	*printLogs(id: string, name: string, query: Query): Process<void> {
		const { engine, progress } = this.session;
		try {
			const { stream } = yield* engine.request('GET', `/containers/${id}/logs`, {
				query: { stdout: '1', stderr: '1', ...query }
			});
			if (stream) yield* this.printer.copy(name, stream);
		} catch (error) {
			if (!(error instanceof EngineError) || error.status !== 501) throw error;
			yield* progress.warn(`Can't retrieve logs for "${name}": ${error.message}`);
		}
	}

	/** Starts a background job that handles container events until all containers of these services have exited. */
	*watch(project: string, services: readonly string[], containers: readonly Container[]): Process<void> {
		for (const { id, service } of containers) if (services.includes(service)) this.watched.add(id);
		if (this.watched.size === 0) return;
		const filters = encodeFilters({ label: [`${LABEL.project}=${project}`], type: ['container'] });
		this.events = (yield* this.session.engine.request('GET', '/events', { query: { filters } })).stream!;
		yield* this.jobs.add(this.follow(this.events, services));
	}

	private *follow(events: ApiStream, services: readonly string[]): Process<void> {
		const monitor = this;
		yield* jsonLines<EventMessage>(events, function* (event) {
			if (services.includes(event.Actor.Attributes?.[LABEL.service] ?? '')) yield* monitor.handleEvent(event);
		});
		if (this.watched.size > 0) throw new CliError('unexpected EOF');
	}

	private *handleEvent({ Action, Actor: { ID: id, Attributes: labels = {} } }: EventMessage): Process<void> {
		const { context, engine, flags } = this.session;
		const name = shortName(labels['name'] ?? '', labels);
		const inspection = (): Process<ContainerInspect | undefined> =>
			ignoreNotFound(engine.get(`/containers/${id}/json`));
		if (Action === 'create') {
			this.watched.add(id);
			if (labels[LABEL.replaces]) yield* this.printer.printStatus(labels[LABEL.replaces]!, 'has been recreated');
		} else if (Action === 'start' && !this.attached.has(id)) {
			this.watched.add(id);
			const started = (yield* inspection())?.State.StartedAt;
			if (started === undefined) return;
			const timestamps = context.path === 'logs' && flags.bool('timestamps') ? '1' : undefined;
			yield* this.jobs.add(
				this.printLogs(id, name, { follow: '1', since: parseTimestamp(started, context.nowMs), timestamps })
			);
		} else if (Action === 'die') {
			this.attached.delete(id);
			yield* sleep(LAST_LINES_MS);
			const { Running, Restarting } = (yield* inspection())?.State ?? {};
			const code = Number(labels['exitCode']);
			yield* this.printer.printStatus(name, `exited with code ${code}${Running || Restarting ? ' (restarting)' : ''}`);
			if (this.onExit) yield* this.onExit(labels[LABEL.service]!, code);
			if (!Running && !Restarting) this.watched.delete(id);
			if (this.watched.size === 0) this.events?.close();
		}
	}
}
