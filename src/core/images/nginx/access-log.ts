import { absolutePath } from '../../sim/files.ts';
import type { Process } from '../../sim/process.ts';
import { bytesOf } from '../../sim/utf8.ts';
import { PREFIX } from './config.ts';
import { ACCESS_LOG, writeLog } from './error-log.ts';
import type { Request } from './request.ts';
import { expand } from './variables.ts';

const COMBINED =
	'$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent"';

export function* logAccess(request: Request): Process<void> {
	const logs = request.settings.all('access_log').map(({ args }) => args);
	if (logs.some(([path]) => path === 'off')) return;
	for (const [path = ACCESS_LOG, name] of logs.length > 0 ? logs : [[]]) {
		const format = request.config.http.own('log_format').find(({ args }) => args[0] === name);
		const [first = COMBINED, ...rest] = format?.args.slice(1) ?? [];
		const text = (first.startsWith('escape=') ? rest : [first, ...rest]).join('');
		const shown = first === 'escape=json' ? asJson : first === 'escape=none' ? undefined : escaped;
		yield* writeLog(request.visit.world, absolutePath(PREFIX, path), `${expand(text, request, shown)}\n`);
	}
}

function asJson(value = ''): string {
	return JSON.stringify(value).slice(1, -1);
}

function escaped(value = '-'): string {
	return value.replace(/[^ -~]|["\\]/gu, (character) =>
		bytesOf(character)
			.map((byte) => `\\x${byte.toString(16).toUpperCase().padStart(2, '0')}`)
			.join('')
	);
}
