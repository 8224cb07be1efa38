import { SHORT_MONTHS } from '../formats/calendar.ts';
import type { Files } from '../sim/files.ts';
import type { Sim } from '../sim/sim.ts';
import type { Process } from '../sim/process.ts';
import type { DaemonLog } from './diagnostics/daemon-log.ts';
import { diagnosticsCode } from './diagnostics/late.ts';
import type { SystemdStyle } from './systemd-style.ts';

/** One line of a machine's journal. */
export interface JournalEntry {
	/** Milliseconds since 1970. */
	ms: number;
	/** Its place in the trace: the virtual time, and how many events and remarks came before it. */
	t: number;
	after: number;
	severity: number;
	identifier: string;
	pid: number;
	/** The unit whose process wrote it. */
	unit: string;
	message: string;
	fields: Readonly<Record<string, string>>;
}

/** The kernel's lines come from no process. */
export const KERNEL_PID = -1;

/** Older lines are forgotten, as journald does when its space is used up. */
export const LINES_KEPT = 5_000;

/** What journald of one machine keeps; where rsyslog runs beside it, the lines are in its file, too. Outlives the power. */
export class Journal {
	/** Without most of what dockerd says: `read` has that, too. */
	entries: JournalEntry[] = [];
	/** When the machine has started: by its own clock, and in virtual time. */
	readonly boots: { ms: number; t: number }[] = [];
	private daemonLog: DaemonLog | undefined;

	constructor(
		private readonly sim: Sim,
		private readonly files: Files,
		readonly hostname: string,
		private readonly style: SystemdStyle
	) {}

	get bootMs(): number {
		return this.boots.at(-1)?.ms ?? 0;
	}

	/** @param since virtual time */
	*read(since = -Infinity): Process<JournalEntry[]> {
		const code = yield* diagnosticsCode.load();
		return (this.daemonLog ??= new code.DaemonLog(this.sim, this)).entries(since);
	}

	/** Works out dockerd's lines from the trace so far, so that those events can be dropped. */
	catchUp(): void {
		(this.daemonLog ??= new diagnosticsCode.loaded.DaemonLog(this.sim, this)).readTrace();
	}

	write(entry: Omit<JournalEntry, 'ms' | 't' | 'after' | 'fields'> & { fields?: JournalEntry['fields'] }): void {
		const { wallMs: ms, now: t, trace } = this.sim;
		const kept: JournalEntry = {
			fields: {},
			...entry,
			ms,
			t,
			after: trace.dropped + trace.kept.length + trace.remarks.length
		};
		this.entries.push(kept);
		if (this.entries.length > LINES_KEPT * 1.25) this.entries = this.entries.slice(-LINES_KEPT);
		if (this.style.syslogFile !== undefined) this.files.append(this.style.syslogFile, `${this.line(kept)}\n`);
	}

	/** 'Nov 20 09:00:00 mgr1 dockerd[712]: …' */
	line({ ms, identifier, pid, message }: JournalEntry): string {
		return `${syslogTime(ms)} ${this.hostname} ${identifier}${pid === KERNEL_PID ? '' : `[${pid}]`}: ${message}`;
	}

	/** The kernel's lines since the machine started. A note tells the reader what's missing. */
	kernelLog(): JournalEntry[] {
		this.sim.notes.tell("Swarmlab's kernel only logs the processes that it kills when memory runs out.");
		return this.entries.filter(({ pid, ms }) => pid === KERNEL_PID && ms >= this.bootMs);
	}
}

export function syslogTime(ms: number): string {
	const iso = new Date(ms).toISOString();
	return `${SHORT_MONTHS[Number(iso.slice(5, 7)) - 1]!} ${iso.slice(8, 10).replace(/^0/, ' ')} ${iso.slice(11, 19)}`;
}

/** dockerd always writes nine decimals. */
export const daemonTime = (ms: number): string => new Date(ms).toISOString().replace('Z', '000000Z');
