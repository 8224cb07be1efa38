import { goQuote } from '../../formats/go-quote.ts';
import type { DaemonLogEvent } from '../../sim/daemon-log-event.ts';
import type { TraceEvent } from '../../trace-events.ts';

export type Level = 'info' | 'warning' | 'error';
export type Fields = Readonly<Record<string, string>>;

/** Writes lines to one machine's dockerd log while the trace is being processed. */
export interface LogWriter {
	readonly where: string;
	/** Virtual time of the event being processed, in milliseconds. */
	readonly now: number;
	/** True if the engine is newer than Docker 20.10, the version that our log messages were recorded from. */
	readonly isRecent: boolean;
	write(level: Level, message: string, fields?: Fields): void;
	addressOf(machine: string): string;
	nodeIdOf(machine: string): string;
}

/** Generates the log lines for one subsystem. Receives the trace events of all machines. */
export interface LogTopic {
	event(event: TraceEvent): void;
	remark(remark: DaemonLogEvent): void;
}

export const DEADLINE = 'rpc error: code = DeadlineExceeded desc = context deadline exceeded';

export const connectionError = (why: string): string =>
	`rpc error: code = Unavailable desc = connection error: desc = "transport: ${why}"`;

export function refusedBy(log: LogWriter, machine: string): string {
	const dial = `dial tcp ${log.addressOf(machine)}:2377: connect: connection refused`;
	return connectionError(`Error while dialing${log.isRecent ? ':' : ''} ${dial}`);
}

export const inModule = (log: LogWriter, module: string): Fields => ({ module, 'node.id': log.nodeIdOf(log.where) });

/** Formats a line in logrus's `key=value` format. */
export function logLine(time: string, level: Level, msg: string, fields: Fields): string {
	const sorted = Object.entries(fields).sort(([a], [b]) => (a < b ? -1 : 1));
	return [...Object.entries({ time, level, msg }), ...sorted]
		.map(([key, value]) => `${key}=${/^[\w\-./@^+]*$/.test(value) ? value : goQuote(value)}`)
		.join(' ');
}
