import { journeyOf } from '../../sim/net/journey.ts';
import type { Connection } from '../../sim/net/connection.ts';
import { Signal, waitFor, type Process } from '../../sim/process.ts';
import type { Scope } from '../../sim/scope.ts';
import type { Sim } from '../../sim/sim.ts';
import { JsonOmitted } from '../../sim/json-omitted.ts';
import type { TraceEvent } from '../../trace-events.ts';

/** Maximum length of the response excerpt in a trace event. */
const TEXT_MAX = 60;

/**
 * A connection without data is traced after this delay. Connections that close sooner are treated as load balancer
 * health checks and aren't traced.
 */
const SILENT_MS = 100;

/**
 * Traces a request to a published port, from arrival through load balancing to the response. Events are buffered until
 * the client sends data.
 */
export class RequestFlow {
	/** The request's ID, assigned when its events are first emitted. */
	private n: number | undefined;
	private pending: ((n: number) => TraceEvent)[] = [];
	private readonly startedMs: number;
	private isOver = false;

	constructor(
		private readonly sim: Sim,
		scope: Scope,
		private readonly nextRequest: () => number,
		private readonly at: { client: string; machine: string; address: string; port: number; isCheck: boolean }
	) {
		const by = journeyOf(sim.trace)?.by;
		// Don't trace health checks, or simulated visitors, which trace their own requests.
		this.isOver = at.isCheck || by === 'visitor';
		this.startedMs = sim.now;
		const { client, machine: to, address, port } = at;
		this.pending.push((n) => ({
			type: 'ingress.request',
			n,
			client,
			to,
			address,
			port,
			...(by && by !== 'program' && { isFollowed: new JsonOmitted(true as const) })
		}));
		if (!this.isOver) scope.after(SILENT_MS, () => this.flush());
	}

	/** Assigns the request ID and emits the buffered events. */
	flush(): void {
		if (this.n !== undefined || this.isOver) return;
		this.n = this.nextRequest();
		for (const event of this.pending) this.sim.trace.emit(event(this.n));
		this.pending = [];
	}

	private emit(event: (n: number) => TraceEvent): void {
		if (this.n === undefined) this.pending.push(event);
		else this.sim.trace.emit(event(this.n));
	}

	accept(service: string, rule: 'ingress' | 'host' | 'container'): void {
		const { machine: where, port } = this.at;
		this.emit((n) => ({ type: 'ingress.accept', n, where, port, service, rule }));
	}

	balance(service: string, order: string[], chosen: number, task: { id: string; name: string }): void {
		const where = this.at.machine;
		this.emit((n) => ({
			type: 'ingress.balance',
			n,
			where,
			service,
			order,
			chosen,
			taskId: task.id,
			task: task.name
		}));
	}

	forward(to: string, taskId: string): void {
		const from = this.at.machine;
		this.emit((n) => ({ type: 'ingress.forward', n, from, to, overlay: to !== from, taskId }));
	}

	/**
	 * Traces the response.
	 * @param response the first chunk that the task sent
	 */
	reply(task: { id: string; name: string; machine: string }, response: string): void {
		this.flush();
		if (this.isOver) return;
		this.isOver = true;
		const status = Number(/^HTTP\/\d\.\d (\d{3})/.exec(response)?.[1] ?? 0);
		const body = status === 0 ? response : response.slice(response.indexOf('\r\n\r\n') + 4);
		const text = (body.split(/\r?\n/).find((line) => line.trim() !== '') ?? '').trim().slice(0, TEXT_MAX);
		const ms = this.sim.now - this.startedMs;
		this.emit((n) => ({
			type: 'ingress.reply',
			n,
			taskId: task.id,
			task: task.name,
			node: task.machine,
			status,
			ms,
			text
		}));
	}

	/** Traces that the request reached the container, but nothing was listening on the target port. */
	refusedBy(task: string, port: number): void {
		this.fail('refused', { task, port });
	}

	fail(why: 'refused' | 'timeout' | 'no task' | 'unreachable', by?: { task: string; port: number }): void {
		this.flush();
		if (this.isOver) return;
		this.isOver = true;
		const { machine: where, port } = this.at;
		this.emit((n) => ({ type: 'ingress.fail', n, where, port, why, ...(by && { by }) }));
	}

	/** Traces that the connection closed without a response. */
	unanswered(): void {
		if (this.n !== undefined) this.fail('unreachable');
		this.isOver = true;
	}
}

interface RelayListener {
	onRequest: () => void;
	onResponse: (text: string) => void;
	onNoResponse: () => void;
}

/**
 * Copies data in both directions until both connections close. Notifies the listener of client data, and of the first
 * response or its absence.
 */
export function* relay(scope: Scope, near: Connection, far: Connection, listener: RelayListener): Process {
	const returning = scope.spawn(relayBack(near, far, listener), { name: 'relay' });
	try {
		for (;;) {
			const chunk = yield* near.read();
			if (chunk === undefined) break;
			listener.onRequest();
			yield* far.write(chunk);
		}
	} catch (error) {
		if (!(error instanceof Signal)) throw error;
	} finally {
		far.close();
	}
	return yield* waitFor(returning);
}

function* relayBack(near: Connection, far: Connection, listener: RelayListener): Process {
	let isFirst = true;
	try {
		for (;;) {
			const chunk = yield* far.read();
			if (chunk === undefined) break;
			if (isFirst) listener.onResponse(chunk);
			isFirst = false;
			yield* near.write(chunk);
		}
	} finally {
		if (isFirst) listener.onNoResponse();
		near.close();
	}
	return 0;
}
