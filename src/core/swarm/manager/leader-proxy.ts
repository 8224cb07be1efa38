import type { Net } from '../../sim/net/net.ts';
import { NetError } from '../../sim/net/connection.ts';
import type { MessageInfo } from '../../sim/net/rpc.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { Sim } from '../../sim/sim.ts';
import { SwarmError } from '../swarm.ts';
import type { RaftHost } from './raft/raft-host.ts';

const POLL_MS = 1000;
/** Interval for polling for a healthy leader after the connection to the leader has failed. */
const POLL_BROKEN_MS = 500;
const HEALTH_TIMEOUT_MS = 2000;
/** Trace label for health checks. Marked as noise, because each waiting call sends two per second. */
const HEALTH_NOTE: MessageInfo = { kind: 'C', what: 'are you serving?', noise: true };

export const NO_LEADER =
	"The swarm does not have a leader. It's possible that too few managers are online. Make sure more than half of the managers are online.";
const DEADLINE = 'context deadline exceeded';

/** Thrown when a request for the leader reaches a manager that isn't the leader. */
export class NotLeader extends Error {
	override name = 'NotLeader';
}

/** Timeout and retry settings for a call to the leader. */
export interface CallOptions {
	/** Maximum time to wait for the response. */
	timeoutMs: number;
	/** Maximum time to wait for a leader to become available. Defaults to `timeoutMs`. */
	leaderWaitMs?: number;
	/**
	 * True for streaming calls. They aren't retried after a connection failure, because that would duplicate their
	 * output.
	 */
	isStream?: boolean;
}

/**
 * Forwards calls from any manager to the leader.
 *
 * If there is no leader, a call polls once a second. It fails immediately if there has been no leader for more than ten
 * ticks. If the connection breaks, the call is retried with the next leader.
 *
 * Source: swarmkit manager/state/raft/raft.go LeaderConn, and the generated raft proxies.
 */
export class LeaderProxy {
	constructor(
		private readonly sim: Sim,
		private readonly net: Net,
		private readonly where: string,
		private readonly raft: RaftHost
	) {}

	/**
	 * Sends a request to the leader and returns its response.
	 * @param local handles the request if this manager is the leader
	 * @throws SwarmError if there is no leader, the call times out, or the leader rejects it
	 */
	*call<T>(
		protocol: string,
		request: unknown,
		note: MessageInfo,
		local: () => Process<T>,
		{ timeoutMs, leaderWaitMs = timeoutMs, isStream = false }: CallOptions
	): Process<T> {
		const deadline = this.sim.now + timeoutMs;
		const leaderDeadline = this.sim.now + leaderWaitMs;
		let isBroken = false;
		for (;;) {
			const leader = yield* this.findLeader(leaderDeadline, isBroken);
			try {
				if (leader === this.where) return yield* local();
				const rest = deadline - this.sim.now;
				this.raft.leaderLink?.recordCall();
				return (yield* this.net.call(this.where, leader, protocol, request, note, rest)) as T;
			} catch (error) {
				if (error instanceof NotLeader) {
					isBroken = true;
					continue;
				}
				if (!(error instanceof NetError)) throw error;
				if (error.kind === 'timeout') throw new SwarmError('DeadlineExceeded', DEADLINE);
				if (isStream) throw new SwarmError('Unavailable', 'error reading from server: EOF');
				isBroken = true;
			}
		}
	}

	/**
	 * Waits for a leader and returns its machine name. Loss of quorum only fails the call if it's detected before the
	 * wait begins.
	 */
	private *findLeader(deadline: number, isBroken: boolean): Process<string> {
		let isWaiting = false;
		for (let pauseMs = isBroken ? POLL_BROKEN_MS : 0; ; pauseMs = isWaiting ? POLL_MS : POLL_BROKEN_MS) {
			if (this.sim.now + pauseMs > deadline) {
				yield* sleep(deadline - this.sim.now);
				throw new SwarmError('DeadlineExceeded', DEADLINE);
			}
			if (pauseMs > 0) yield* sleep(pauseMs);
			const leader = this.raft.isRaftLeader ? this.where : this.raft.leaderMachine;
			if (leader === '') {
				if (!isWaiting && this.raft.hasLostQuorum) throw new SwarmError('Unknown', NO_LEADER);
				isWaiting = true;
			} else if (!isBroken || leader === this.where || (yield* this.isServing(leader, deadline))) {
				return leader;
			}
		}
	}

	private *isServing(leader: string, deadline: number): Process<boolean> {
		const timeoutMs = Math.max(1, Math.min(HEALTH_TIMEOUT_MS, deadline - this.sim.now));
		try {
			return (yield* this.net.call(this.where, leader, 'health', null, HEALTH_NOTE, timeoutMs)) === true;
		} catch (error) {
			if (!(error instanceof NetError)) throw error;
			return false;
		}
	}
}
