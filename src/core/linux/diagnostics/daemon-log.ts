import { isOlder } from '../../era/api-version.ts';
import type { EraId } from '../../era/era.ts';
import { eraOf } from '../../era/eras.ts';
import type { Sim } from '../../sim/sim.ts';
import type { TraceEvent } from '../../trace-events.ts';
import { daemonTime, MAX_JOURNAL_LINES, type Journal, type JournalEntry } from '../journal.ts';
import { EngineLines } from './engine-lines.ts';
import { GossipLines, PROBE_MS } from './gossip-lines.ts';
import { logLine, type Fields, type Level, type LogTopic, type LogWriter } from './log-writer.ts';
import { RaftLines } from './raft-lines.ts';
import { SessionLines } from './session-lines.ts';

/**
 * Generates a machine's dockerd log from the trace. Each read only processes the events added since the previous read.
 */
export class DaemonLog implements LogWriter {
	readonly where: string;
	now = 0;
	isRecent = false;
	private lines: JournalEntry[] = [];
	/** Number of trace events processed so far. */
	private eventsRead = 0;
	private remarksRead = 0;
	/** PID of dockerd, or 0 if it isn't running. */
	private pid = 0;
	private aheadMs = 0;
	private readonly addresses = new Map<string, string>();
	private readonly nodeIds = new Map<string, string>();
	private readonly gossip = new GossipLines(this);
	private readonly topics: LogTopic[] = [
		new EngineLines(this),
		new RaftLines(this),
		new SessionLines(this),
		this.gossip
	];

	constructor(
		private readonly sim: Sim,
		private readonly journal: Journal
	) {
		this.where = journal.hostname;
	}

	readTrace(): void {
		const { retained: kept, dropped, daemonLog: remarks } = this.sim.trace;
		for (;;) {
			const [event, next] = [kept[this.eventsRead - dropped], remarks[this.remarksRead]];
			if (next && next.after <= this.eventsRead) {
				this.advanceTo(next.t);
				this.remarksRead++;
				if ('nodeId' in next.remark) this.nodeIds.set(next.remark.where, next.remark.nodeId);
				for (const topic of this.topics) topic.remark(next.remark);
			} else if (event) {
				this.advanceTo(event.t);
				this.eventsRead++;
				this.trackState(event);
				for (const topic of this.topics) topic.event(event);
			} else break;
		}
	}

	/** Returns dockerd's log lines merged with the other journal entries, in chronological order. */
	entries(since: number): JournalEntry[] {
		this.readTrace();
		this.advanceTo(this.sim.now);
		const recent = (all: JournalEntry[]): JournalEntry[] => all.slice(all.findLastIndex(({ t }) => t < since) + 1);
		return [...recent(this.lines).slice(-MAX_JOURNAL_LINES), ...recent(this.journal.entries)].sort(
			(a, b) => a.t - b.t || a.after - b.after
		);
	}

	write(level: Level, text: string, fields: Fields = {}): void {
		const { pid, now: t } = this;
		if (pid === 0) return;
		const ms = this.sim.epochMs + t + this.aheadMs;
		const message = logLine(daemonTime(ms), level, text, fields);
		// journald gives all of a service's output the same priority.
		const origin = { severity: 6, identifier: 'dockerd', pid, unit: 'docker.service', fields: {} };
		this.lines.push({ ...origin, ms, t, after: this.eventsRead + this.remarksRead, message });
		if (this.lines.length > 2 * MAX_JOURNAL_LINES) this.lines = this.lines.slice(-MAX_JOURNAL_LINES);
	}

	addressOf(machine: string): string {
		return this.addresses.get(machine) ?? machine;
	}

	nodeIdOf(machine: string): string {
		return this.nodeIds.get(machine) ?? '';
	}

	private advanceTo(until: number): void {
		for (let at = (Math.floor(this.now / PROBE_MS) + 1) * PROBE_MS; at <= until; at += PROBE_MS) {
			this.now = at;
			if (!this.gossip.probe()) break;
		}
		this.now = until;
	}

	private trackState(event: TraceEvent): void {
		if (event.type === 'engine.swarm' && event.nodeId) this.nodeIds.set(event.where, event.nodeId);
		if (event.type === 'node.state' && /^[1-9]/.test(event.node.address) && !event.isFormer)
			this.addresses.set(event.node.hostname, event.node.address);
		if (event.type === 'machine.clock' && event.where === this.where) this.aheadMs = event.aheadMs;
		if (event.type !== 'machine') return;
		if (!this.addresses.has(event.where)) this.addresses.set(event.where, event.address);
		if (event.where !== this.where) return;
		this.isRecent = isOlder('1.41', eraOf(event.era as EraId).engine.apiVersion);
		const isOwn = ({ identifier, after }: JournalEntry): boolean =>
			identifier === 'dockerd' && after >= this.eventsRead + this.remarksRead;
		this.pid =
			event.daemon === 'up' ? this.pid || (this.journal.entries.find(isOwn) ?? this.journal.entries.at(-1))!.pid : 0;
	}
}
