import type { TraceEvent } from '../../trace-events.ts';
import type { Rule } from './firewall.ts';
import type { Net } from './net.ts';
import { andThen, Deferred, Signal, type Process } from '../process.ts';
import { NetError } from './connection.ts';
import { filterMessage } from './filtering.ts';
import type { CallHandler } from './host.ts';
import { rethrowBug } from '../invariant.ts';

/**
 * Describes a message for the trace and the diagrams. `kind` is the letter that labels it, where 'D' covers the
 * dispatcher and miscellaneous messages.
 */
export interface MessageInfo {
	kind: 'V' | 'A' | 'H' | 'S' | 'C' | 'T' | 'D';
	/** Set on replies: '+' for success, and '-' for a rejection. */
	reply?: '+' | '-';
	what: string;
	/** True for routine messages such as heartbeats, which are hidden from the timeline. */
	noise?: boolean;
}

/** Implements `Net.send`. */
export function sendMessage(
	net: Net,
	from: string,
	to: string,
	protocol: string,
	payload: unknown,
	info: MessageInfo,
	onRefused?: () => void
): void {
	transmit(net, from, to, info, filterMessage(net, from, to, protocol), () => {
		const entry = net.hosts.get(to)!.messageHandlers.get(protocol);
		if (!entry) {
			if (onRefused) net.sendUntraced(to, from, onRefused);
			return 'refused';
		}
		entry.scope.whenThawed(() => entry.handler(payload, from));
		return undefined;
	});
}

/** Implements `Net.call`. */
export function* callProcedure(
	net: Net,
	from: string,
	to: string,
	protocol: string,
	payload: unknown,
	info: MessageInfo,
	timeoutMs: number
): Process<unknown> {
	const response = new Deferred<{ value: unknown } | { error: unknown }>();
	const reply = (outcome: { value: unknown } | { error: unknown }): void => {
		const isSuccess = 'value' in outcome;
		transmit(
			net,
			to,
			from,
			{ ...info, reply: isSuccess ? '+' : '-' },
			filterMessage(net, to, from, protocol, true),
			() => {
				response.resolve(outcome);
				return undefined;
			}
		);
	};
	const rule = filterMessage(net, from, to, protocol);
	transmit(net, from, to, info, rule?.target === 'DROP' ? rule : undefined, () => {
		const entry = net.hosts.get(to)!.callHandlers.get(protocol);
		if (!entry || rule) {
			net.sendUntraced(to, from, () => response.resolve({ error: new NetError('refused') }));
			return 'refused';
		}
		entry.scope.whenThawed(() => {
			let replied = false;
			const serve = andThen(
				() => outcomeOf(entry.handler, payload, from),
				(outcome) => {
					replied = true;
					reply(outcome);
				}
			);
			entry.scope.spawn(serve, {
				name: `serve ${protocol}`,
				onExit: () => {
					if (!replied) net.sendUntraced(to, from, () => response.resolve({ error: new NetError('reset') }));
				}
			});
		});
		return undefined;
	});
	const outcome = yield* response.wait(timeoutMs);
	if (!outcome) throw new NetError('timeout');
	if ('error' in outcome) throw outcome.error;
	return outcome.value;
}

function* outcomeOf(
	handler: CallHandler,
	payload: unknown,
	from: string
): Process<{ value: unknown } | { error: unknown }> {
	try {
		return { value: yield* handler(payload, from) };
	} catch (error) {
		if (error instanceof Signal) throw error;
		rethrowBug(error);
		return { error };
	}
}

/** Sends one message, and traces its departure and its arrival or loss. */
function transmit(
	net: Net,
	from: string,
	to: string,
	info: MessageInfo,
	stoppedBy: Rule | undefined,
	deliver: () => 'refused' | undefined
): void {
	const trace = net.sim.trace;
	const id = ++net.messages;
	const link = net.link(from, to);
	const arrival = net.arrival(link);
	const isLocal = from === to;
	let sent = trace.cause;
	if (!isLocal) {
		const { kind, what } = info;
		const event: TraceEvent = { type: 'net.send', id, from, to, kind, what, latencyMs: arrival - net.sim.now };
		if (info.reply) event.reply = info.reply;
		if (info.noise) event.noise = true;
		const send = trace.emit(event);
		if (!info.noise) sent = send;
	}
	const drop = (why: 'partition' | 'loss' | 'down'): void => {
		trace.emit({ type: 'net.drop', id, from, to, kind: info.kind, what: info.what, why });
	};
	if (!link.sender?.isUp) return drop('down');
	if (!isLocal && (net.rng.chance(net.faults.lossRate(from, to, info)) || stoppedBy)) {
		trace.because(sent, () => net.sim.at(arrival, () => drop('loss')));
		return;
	}
	trace.because(sent, () =>
		net.sim.at(arrival, () => {
			if (!net.canReach(from, to)) return drop(net.hosts.get(to)?.isUp ? 'partition' : 'down');
			if (!isLocal) trace.emit({ type: 'net.recv', id, from, to });
			deliver();
		})
	);
}
