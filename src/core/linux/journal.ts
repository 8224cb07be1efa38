import { SHORT_MONTHS } from '../formats/calendar.ts';
import type { Files } from '../sim/fs/files.ts';
import type { Sim } from '../sim/sim.ts';
import type { Process } from '../sim/process.ts';
import type { DaemonLog } from './diagnostics/daemon-log.ts';
import { diagnosticsModule } from './diagnostics/lazy.ts';
import type { SystemdStyle } from './systemd/systemd-style.ts';

/** One line of a machine's journal. */
export interface JournalEntry {
	/** Milliseconds since 1970. */
	ms: number;
	/** Virtual time of the entry. */
	t: number;
	/** Sort key for entries with the same time: the number of trace events and remarks before this entry. */
	after: number;
	severity: number;
	identifier: string;
	pid: number;
	/** The systemd unit that logged the entry. */
	unit: string;
	message: string;
	fields: Readonly<Record<string, string>>;
}

/** Placeholder PID for kernel messages. */
export const KERNEL_PID = -1;

/** Number of journal lines to retain. Older lines are discarded. */
export const MAX_JOURNAL_LINES = 5_000;

/**
 * A machine's systemd journal, which persists across reboots. On systems with rsyslog, entries are also appended to the
 * syslog file.
 */
export class Journal {
	/** Entries written directly to the journal. Use `read` to include the dockerd lines generated from the trace. */
	entries: JournalEntry[] = [];
	/** The time of each boot, on the machine's clock (`ms`) and in virtual time (`t`). */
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

	/** Returns all entries from the virtual time `since` onwards, including dockerd's. */
	*read(since = -Infinity): Process<JournalEntry[]> {
		const code = yield* diagnosticsModule.load();
		return (this.daemonLog ??= new code.DaemonLog(this.sim, this)).entries(since);
	}

	/** Generates dockerd's log lines for all trace events so far. Call this before discarding those events. */
	catchUp(): void {
		(this.daemonLog ??= new diagnosticsModule.loaded.DaemonLog(this.sim, this)).readTrace();
	}

	write(entry: Omit<JournalEntry, 'ms' | 't' | 'after' | 'fields'> & { fields?: JournalEntry['fields'] }): void {
		const { wallMs: ms, now: t, trace } = this.sim;
		const stored: JournalEntry = {
			fields: {},
			...entry,
			ms,
			t,
			after: trace.dropped + trace.retained.length + trace.daemonLog.length
		};
		this.entries.push(stored);
		if (this.entries.length > MAX_JOURNAL_LINES * 1.25) this.entries = this.entries.slice(-MAX_JOURNAL_LINES);
		if (this.style.syslogFile !== undefined) this.files.append(this.style.syslogFile, `${this.line(stored)}\n`);
	}

	/** Formats an entry like syslog, e.g. 'Nov 20 09:00:00 mgr1 dockerd[712]: …'. */
	line({ ms, identifier, pid, message }: JournalEntry): string {
		return `${syslogTime(ms)} ${this.hostname} ${identifier}${pid === KERNEL_PID ? '' : `[${pid}]`}: ${message}`;
	}

	/** Returns the kernel messages since the last boot, and warns the user that only OOM kills are logged. */
	kernelLog(): JournalEntry[] {
		this.sim.notes.show("Swarmlab's kernel only logs the processes that it kills when memory runs out.");
		return this.entries.filter(({ pid, ms }) => pid === KERNEL_PID && ms >= this.bootMs);
	}
}

export function syslogTime(ms: number): string {
	const iso = new Date(ms).toISOString();
	return `${SHORT_MONTHS[Number(iso.slice(5, 7)) - 1]!} ${iso.slice(8, 10).replace(/^0/, ' ')} ${iso.slice(11, 19)}`;
}

/** Formats a timestamp with nine decimal places, like dockerd. */
export const daemonTime = (ms: number): string => new Date(ms).toISOString().replace('Z', '000000Z');
