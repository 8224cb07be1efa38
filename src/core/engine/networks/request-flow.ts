import { journeyOf, type Journey } from '../../sim/net/journey.ts';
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
	/** The events that describe the way to the task, which is the same for all requests on the connection. */
	private readonly path: ((n: number) => TraceEvent)[] = [];
	private journey: Journey | undefined;
	private startedMs: number;
	private isOver = false;
	private isKept = false;

	constructor(
		private readonly sim: Sim,
		scope: Scope,
		private readonly nextRequest: () => number,
		private readonly at: { client: string; machine: string; address: string; port: number; isCheck: boolean }
	) {
		this.journey = journeyOf(sim.trace);
		const by = this.journey?.by;
		// Don't trace health checks, or simulated visitors, which trace their own requests.
		this.isOver = at.isCheck || by === 'visitor';
		this.startedMs = sim.now;
		const { client, machine: to, address, port } = at;
		this.path.push((n) => ({
			type: 'ingress.request',
			n,
			client,
			to,
			address,
			port,
			...(by && by !== 'program' && { isFollowed: new JsonOmitted(true as const) }),
			...(this.isKept && { isKept: new JsonOmitted(true as const) })
		}));
		if (!this.isOver) scope.after(SILENT_MS, () => this.flush());
	}

	/** Called when the client sends data. A further request on a kept connection is traced like the first. */
	request(): void {
		const current = journeyOf(this.sim.trace);
		if (this.journey && current?.follows === this.journey) {
			this.journey = current;
			this.startedMs = this.sim.now;
			this.n = undefined;
			this.isKept = true;
			this.isOver = false;
		}
		this.flush();
	}

	/** Assigns the request ID and emits the buffered events. */
	private flush(): void {
		if (this.n !== undefined || this.isOver) return;
		this.n = this.nextRequest();
		for (const event of this.path) this.sim.trace.emit(event(this.n));
	}

	private emit(event: (n: number) => TraceEvent): void {
		if (this.n === undefined) this.path.push(event);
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
	 * @param response a chunk that the task sent. Only the first after each request is traced.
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

	/** Called when the task closes the connection. Traces a failure if a request is still unanswered. */
	close(): void {
		if (this.n !== undefined) this.fail('unreachable');
		this.isOver = true;
	}
}

interface RelayListener {
	onRequest: () => void;
	onResponse: (text: string) => void;
	onClose: () => void;
}

/**
 * Copies data in both directions until both connections close. Notifies the listener of all data, and when the far
 * end closes.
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
	try {
		for (;;) {
			const chunk = yield* far.read();
			if (chunk === undefined) break;
			listener.onResponse(chunk);
			yield* near.write(chunk);
		}
	} finally {
		listener.onClose();
		near.close();
	}
	return 0;
}
