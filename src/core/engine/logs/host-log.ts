/** An entry in the host's syslog or journal. */
interface HostLogEntry {
	/** The syslog severity, from 0 (emergency) to 7 (debug). */
	readonly severity: number;
	/** The program name or tag shown before the message. */
	readonly identifier: string;
	readonly message: string;
	/** Journal fields that `journalctl NAME=value` can filter by. */
	readonly fields?: Readonly<Record<string, string>>;
}

/** The host's system log. It's injected so that the engine doesn't depend on the installed logging service. */
export interface HostLog {
	/** Logs a line from the daemon, or from a container that uses the syslog or journald driver. */
	write(entry: HostLogEntry): void;
	/** Logs a kernel message, such as an OOM report. */
	kernel(message: string): void;
}
