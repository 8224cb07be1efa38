import { stableHex } from '../../engine/images/reference.ts';
import type { DaemonLogEvent } from '../../sim/daemon-log-event.ts';
import type { TraceEvent } from '../../trace-events.ts';
import type { LogTopic, LogWriter } from './log-writer.ts';

/** memberlist probes one member per second. */
export const PROBE_MS = 1000;
/**
 * Seconds without a response before a member is marked as suspect, and then as failed. Measured on a real four-node
 * swarm.
 */
const SUSPECT_SECONDS = 2;
const FAILED_SECONDS = 6;

/** Returns a machine's gossip name, as shown under Peers in `docker network inspect`. */
const nameOf = (machine: string): string => stableHex(`engine of ${machine}`).slice(0, 12);

/** Generates memberlist's and NetworkDB's log lines for nodes that join, leave or fail. */
export class GossipLines implements LogTopic {
	/** This machine's latest view of its gossip peers, or undefined if it isn't in a swarm. */
	private view: Extract<DaemonLogEvent, { what: 'gossip' }> | undefined;
	/** Machines whose daemons are currently gossiping. */
	private readonly running = new Set<string>();
	private readonly paused = new Set<string>();
	/** Maps each known member to the number of seconds since it last responded. */
	private readonly members = new Map<string, number>();

	constructor(private readonly log: LogWriter) {}

	event(event: TraceEvent): void {
		if (event.type !== 'machine') return;
		if (event.daemon !== 'up') this.end(event.where);
		if (event.paused) this.paused.add(event.where);
		else this.paused.delete(event.where);
	}

	remark(remark: DaemonLogEvent): void {
		const { log } = this;
		if (remark.what === 'gossip') {
			this.running.add(remark.where);
			if (remark.where === log.where) this.view = remark;
			for (const machine of this.view ? [log.where, ...this.view.peers] : []) {
				if (this.members.has(machine) || !this.isReachable(machine)) continue;
				this.members.set(machine, 0);
				this.logNode(machine, 'joined gossip cluster');
				this.logNode(machine, 'added to nodes list');
			}
		} else if (remark.what === 'gossip left') {
			const { where } = remark;
			if (this.isReachable(where) && this.members.delete(where)) {
				this.logStateChange(where, 'Active', 'Left');
				log.write(
					'info',
					`${log.where}(${nameOf(log.where)}): Node leave event for ${nameOf(where)}/${log.addressOf(where)}`
				);
				this.logNode(where, 'left gossip cluster');
			}
			this.end(where);
		}
	}

	/**
	 * Simulates one probe interval.
	 * @returns true if further probes may produce log lines
	 */
	probe(): boolean {
		const { log, view, members } = this;
		if (!view || this.paused.has(log.where)) return false;
		for (const [machine, seconds] of members) {
			const silent = this.isReachable(machine) ? 0 : seconds + 1;
			members.set(machine, silent);
			if (silent === SUSPECT_SECONDS)
				log.write('info', `memberlist: Suspect ${nameOf(machine)} has failed, no acks received`);
			if (silent === FAILED_SECONDS) this.logFailure(machine);
			if (silent > 0 || seconds < FAILED_SECONDS) continue;
			this.logNode(machine, 'joined gossip cluster');
			this.logStateChange(machine, 'Failed', 'Active');
		}
		const probed = view.peers[(log.now / PROBE_MS) % view.peers.length] ?? '';
		if (view.tcpOnly.includes(probed) && this.isReachable(probed)) {
			const how = log.isRecent ? 'over TCP but UDP' : 'but other';
			log.write(
				'warning',
				`memberlist: Was able to connect to ${nameOf(probed)} ${how} probes failed, network may be misconfigured`
			);
		}
		return view.tcpOnly.length > 0 || [...members.values()].some((seconds) => seconds > 0 && seconds < FAILED_SECONDS);
	}

	private isReachable(machine: string): boolean {
		return this.running.has(machine) && !this.paused.has(machine) && !this.view?.silent.includes(machine);
	}

	private end(machine: string): void {
		this.running.delete(machine);
		if (machine !== this.log.where) return;
		this.view = undefined;
		this.members.clear();
	}

	private logFailure(machine: string): void {
		const others = Math.min(2, this.view!.peers.filter((peer) => this.isReachable(peer)).length);
		this.log.write(
			'info',
			`memberlist: Marking ${nameOf(machine)} as failed, suspect timeout reached (${others} peer confirmations)`
		);
		this.logNode(machine, 'left gossip cluster');
		this.logStateChange(machine, 'Active', 'Failed');
		this.logNode(machine, 'added to failed nodes list');
	}

	private logNode(machine: string, text: string): void {
		this.log.write('info', `Node ${nameOf(machine)}/${this.log.addressOf(machine)}, ${text}`);
	}

	private logStateChange(machine: string, from: string, to: string): void {
		this.log.write('info', `Node ${nameOf(machine)} change state Node${from} --> Node${to}`);
	}
}
