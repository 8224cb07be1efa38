import { absolutePath } from '../../sim/fs/paths.ts';
import type { Process } from '../../sim/process.ts';
import { bytesOf } from '../../sim/utf8.ts';
import { PREFIX } from './config.ts';
import { ACCESS_LOG, writeLog } from './error-log.ts';
import type { Request } from './request.ts';
import { expand } from './variables.ts';

const SPECIAL = /[^ -~]|["\\]/gu;
const HAS_SPECIAL = new RegExp(SPECIAL.source);
const COMBINED =
	'$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent"';

interface AccessLog {
	path: string;
	format: string;
	shown: ((value?: string) => string) | undefined;
}

const logCache = new WeakMap<Request['settings'], AccessLog[]>();

export function* logAccess(request: Request): Process<void> {
	let logs = logCache.get(request.settings);
	if (!logs) logCache.set(request.settings, (logs = logsOf(request)));
	for (const { path, format, shown } of logs)
		yield* writeLog(request.visit.sys, path, `${expand(format, request, shown)}\n`);
}

function logsOf({ settings, config }: Request): AccessLog[] {
	const logs = settings.all('access_log').map(({ args }) => args);
	if (logs.some(([path]) => path === 'off')) return [];
	return (logs.length > 0 ? logs : [[]]).map(([path = ACCESS_LOG, name]) => {
		const format = config.http.own('log_format').find(({ args }) => args[0] === name);
		const [first = COMBINED, ...rest] = format?.args.slice(1) ?? [];
		return {
			path: absolutePath(PREFIX, path),
			format: (first.startsWith('escape=') ? rest : [first, ...rest]).join(''),
			shown: first === 'escape=json' ? asJson : first === 'escape=none' ? undefined : escaped
		};
	});
}

function asJson(value = ''): string {
	return JSON.stringify(value).slice(1, -1);
}

function escaped(value = '-'): string {
	if (value === '-' || !HAS_SPECIAL.test(value)) return value;
	return value.replace(SPECIAL, (character) =>
		bytesOf(character)
			.map((byte) => `\\x${byte.toString(16).toUpperCase().padStart(2, '0')}`)
			.join('')
	);
}
