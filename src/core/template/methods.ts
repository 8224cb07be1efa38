import { MONTHS, WEEKDAYS } from '../formats/calendar.ts';
import { formatDuration } from '../formats/go-duration.ts';
import { goTimeString, parseTime } from '../formats/go-time.ts';
import { formatLayout } from './time-layout.ts';
import type { Value } from './value.ts';

/** Returns the result of the value's Go String method, or undefined if its type has none. */
export function stringerText({ type, v }: Value): string | undefined {
	if (v === null) return undefined;
	// In Go, a pointer also has the methods of the type that it points to.
	if (type === '*time.Duration' || type === '*time.Time') return stringerText({ type: type.slice(1), v });
	switch (type) {
		case 'time.Time':
			return goTimeString(String(v));
		case 'time.Duration':
			return formatDuration(Number(v));
		case 'netip.Addr':
			return String(v) || 'invalid IP';
		case 'netip.Prefix':
			return String(v) || 'invalid Prefix';
		case 'swarm.Version':
			return String((v as { Index?: number } | null)?.Index ?? 0);
		case '*container.Ulimit': {
			const { Name = '', Soft = 0, Hard = 0 } = v as { Name?: string; Soft?: number; Hard?: number };
			return `${Name}=${Soft}:${Hard}`;
		}
		case 'complex128': {
			const { re, im } = v as { re: number; im: number };
			return `(${re}${im < 0 ? '' : '+'}${im}i)`;
		}
		default:
			return undefined;
	}
}

export interface Method {
	readonly parameters: readonly string[];
	run(args: readonly Value[]): Value;
}

type Getter = readonly [type: string, get: (date: Date, text: string) => unknown];

const TIME_METHODS: Readonly<Record<string, Getter>> = {
	Year: ['int', (date) => date.getUTCFullYear()],
	Month: ['string', (date) => MONTHS[date.getUTCMonth()]],
	Day: ['int', (date) => date.getUTCDate()],
	Hour: ['int', (date) => date.getUTCHours()],
	Minute: ['int', (date) => date.getUTCMinutes()],
	Second: ['int', (date) => date.getUTCSeconds()],
	Nanosecond: ['int', (_date, text) => Number((/\.(\d+)/.exec(text)?.[1] ?? '').padEnd(9, '0'))],
	Weekday: ['string', (date) => WEEKDAYS[date.getUTCDay()]],
	YearDay: ['int', (date) => Math.floor((date.getTime() - Date.UTC(date.getUTCFullYear(), 0, 1)) / 86_400_000) + 1],
	Unix: ['int64', (date) => Math.floor(date.getTime() / 1000)],
	UnixMilli: ['int64', (date) => date.getTime()],
	UTC: ['time.Time', (_date, text) => text],
	Local: ['time.Time', (_date, text) => text],
	String: ['string', (_date, text) => goTimeString(text)],
	IsZero: ['bool', (_date, text) => text.startsWith('0001-01-01T00:00:00')]
};

const DURATION_METHODS: Readonly<Record<string, readonly [type: string, ns: number]>> = {
	Hours: ['float64', 3.6e12],
	Minutes: ['float64', 6e10],
	Seconds: ['float64', 1e9],
	Milliseconds: ['int64', 1e6],
	Microseconds: ['int64', 1e3],
	Nanoseconds: ['int64', 1]
};

/** Looks up a Go method that templates can call on the value. */
export function methodOf(value: Value, name: string): Method | undefined {
	const { type, v } = value;
	if (type === 'time.Time') {
		const text = String(v);
		if (name === 'Format') {
			return {
				parameters: ['string'],
				run: ([layout]) => ({ type: 'string', v: formatLayout(text, String(layout!.v)) })
			};
		}
		const getter = Object.hasOwn(TIME_METHODS, name) ? TIME_METHODS[name]! : undefined;
		const date = new Date(parseTime(text.replace(/(\.\d{3})\d*/, '$1')));
		return getter && { parameters: [], run: () => ({ type: getter[0], v: getter[1](date, text) }) };
	}
	if (type === 'time.Duration' && Object.hasOwn(DURATION_METHODS, name)) {
		const [result, ns] = DURATION_METHODS[name]!;
		const amount = Number(v) / ns;
		return { parameters: [], run: () => ({ type: result, v: result === 'int64' ? Math.trunc(amount) : amount }) };
	}
	if (name === 'String') {
		const text = stringerText(value);
		if (text !== undefined) return { parameters: [], run: () => ({ type: 'string', v: text }) };
	}
	return undefined;
}
