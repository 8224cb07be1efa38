import type { Options } from '../../formats/getopt.ts';
import { regexIfValid } from '../../formats/regex/regex.ts';
import { KERNEL_PID, type JournalEntry } from '../journal.ts';

/** An error that is printed without the `journalctl:` prefix. */
export class JournalError extends Error {
	override name = 'JournalError';
}

const PRIORITIES = ['emerg', 'alert', 'crit', 'err', 'warning', 'notice', 'info', 'debug'];
const DAY_MS = 86_400_000;
const UNITS: readonly (readonly [RegExp, number])[] = [
	[/^(ms|msec)$/, 1],
	[/^(s|sec|seconds?|)$/, 1000],
	[/^(m|min|minutes?)$/, 60_000],
	[/^(h|hr|hours?)$/, 3_600_000],
	[/^(d|days?)$/, DAY_MS],
	[/^(w|weeks?)$/, 7 * DAY_MS],
	[/^(M|months?)$/, 30.44 * DAY_MS],
	[/^(y|years?)$/, 365.25 * DAY_MS]
];

/**
 * Builds a predicate for journal entries from journalctl's arguments.
 * @throws JournalError
 */
export function filterOf(options: Options, nowMs: number): (entry: JournalEntry) => boolean {
	const units = options.values('u').map((name) => {
		const pattern = (/[.*]/.test(name) ? name : `${name}.service`).replace(/[^\w*]/g, '.').replaceAll('*', '.*');
		return regexIfValid(`^${pattern}$`);
	});
	const tags = options.values('t');
	const matches = options.operands.map((match) => {
		if (match === '/usr/bin/dockerd') return ['_COMM', 'dockerd'];
		if (!/^[A-Z_]+=/.test(match)) throw new JournalError(`Failed to add match '${match}': Invalid argument`);
		return match.split(/=(.*)/s);
	});
	const [since = -Infinity, until = Infinity] = ['S', 'U'].map((letter) => {
		const text = options.value(letter);
		const ms = text === undefined ? undefined : timeOf(text.trim(), nowMs);
		if (Number.isNaN(ms)) throw new JournalError(`Failed to parse timestamp: ${text!}`);
		return ms;
	});
	if (since > until) throw new JournalError('--since= must be before --until=.');
	const [first, last = 0] = (options.value('p') ?? '7').split('..').map(priorityOf) as [number, number?];
	const text = options.value('g');
	const pattern = text === undefined ? undefined : regexIfValid(text, /[A-Z]/.test(text) ? '' : 'i');
	if (text !== undefined && !pattern) throw new JournalError(`Bad pattern "${text}"`);
	return (entry) =>
		(!options.has('k') || entry.pid === KERNEL_PID) &&
		entry.ms >= since &&
		entry.ms <= until &&
		entry.severity >= Math.min(first, last) &&
		entry.severity <= Math.max(first, last) &&
		(units.length === 0 || units.some((unit) => unit?.test(entry.unit))) &&
		(tags.length === 0 || tags.includes(entry.identifier)) &&
		// Matches on the same field are combined with OR, and different fields with AND.
		matches.every(([name]) => matches.some(([other, value]) => other === name && fieldsOf(entry)[name!] === value)) &&
		(pattern?.test(entry.message) ?? true);
}

export function fieldsOf(entry: JournalEntry): Readonly<Record<string, string>> {
	return {
		__REALTIME_TIMESTAMP: String(entry.ms * 1000),
		PRIORITY: String(entry.severity),
		SYSLOG_IDENTIFIER: entry.identifier,
		...(entry.pid !== KERNEL_PID && { _SYSTEMD_UNIT: entry.unit, _PID: String(entry.pid), _COMM: entry.identifier }),
		MESSAGE: entry.message,
		...entry.fields
	};
}

function priorityOf(text: string): number {
	const priority = /^[0-7]$/.test(text) ? Number(text) : PRIORITIES.indexOf(text);
	if (priority < 0) throw new JournalError(`Unknown log level ${text}`);
	return priority;
}

/** Parses a timestamp as described in systemd.time(7). Returns NaN if it's invalid. */
function timeOf(text: string, nowMs: number): number {
	if (text.length > 100) return NaN;
	if (text === 'now') return nowMs;
	const day = ['yesterday', 'today', 'tomorrow'].indexOf(text);
	if (day >= 0) return (Math.floor(nowMs / DAY_MS) + day - 1) * DAY_MS;
	if (text.startsWith('@')) return spanOf(text.slice(1));
	if (text.startsWith('+')) return nowMs + spanOf(text.slice(1));
	if (/^-| ago$/.test(text)) return nowMs - spanOf(text.replace(/^-| ago$/, ''));
	const [, date, time] =
		/^(?:[A-Z][a-z]{2} )?(\d{4}-\d\d-\d\d)? ?(\d\d?:\d\d(?::\d\d(?:\.\d+)?)?)?(?: UTC)?$/.exec(text) ?? [];
	if (!date && !time) return NaN;
	return Date.parse(
		`${date ?? new Date(nowMs).toISOString().slice(0, 10)}T${(time ?? '00:00').replace(/^\d:/, '0$&')}Z`
	);
}

/** Parses a time span such as '1h 30min' into milliseconds. Returns NaN if it's invalid. */
function spanOf(text: string): number {
	let ms = 0;
	const rest = text.replace(/(\d+(?:\.\d+)?) *([a-zA-Z]*) */g, (_, count: string, unit: string) => {
		ms += Number(count) * (UNITS.find(([names]) => names.test(unit))?.[1] ?? NaN);
		return '';
	});
	return rest === '' && text !== '' ? ms : NaN;
}
