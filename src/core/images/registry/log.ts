import { byteLength } from '../../sim/utf8.ts';
import { goQuote } from '../../formats/go-quote.ts';
import type { Process } from '../../sim/process.ts';
import { rfc3339Nano } from '../../sim/sim.ts';
import { logDate, type HttpRequest, type HttpResponse } from '../../formats/http/server.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import type { Settings } from './settings.ts';

const LEVELS = ['fatal', 'error', 'warning', 'info'] as const;

/** Writes the registry's application log to stderr, and its access log to stdout. */
export class RegistryLog {
	private readonly shownLevels: number;

	constructor(
		private readonly sys: ContainerSys,
		private readonly settings: Settings,
		/** The fields appended to a message that doesn't specify its own. */
		private readonly defaultFields: Readonly<Record<string, string>>
	) {
		const level = settings.get('log.level');
		this.shownLevels = level === 'error' ? 2 : level === 'warn' ? 3 : LEVELS.length;
	}

	*write(level: (typeof LEVELS)[number], message: string, fields = this.defaultFields): Process<void> {
		if (LEVELS.indexOf(level) >= this.shownLevels) return;
		const all = { time: rfc3339Nano(this.sys.machine.sim.wallMs), level, msg: message, ...fields };
		const pairs = Object.entries(all).map(
			([key, value]) => `${key}=${/^[\w./@^+-]+$/.test(value) ? value : goQuote(value)}`
		);
		yield* this.sys.stderr.write(`${pairs.join(' ')}\n`);
	}

	*request(remote: string, { method, target, version, headers }: HttpRequest, response: HttpResponse): Process<void> {
		// Don't log malformed requests, because Go's HTTP server rejects them before they reach the registry.
		if (!version.startsWith('HTTP/')) return;
		const { status, body } = response;
		const agent = headers.get('user-agent') ?? '';
		const fields = {
			'http.request.host': headers.get('host') ?? '',
			'http.request.method': method,
			'http.request.remoteaddr': remote,
			'http.request.uri': target,
			'http.request.useragent': agent,
			'http.response.status': String(status),
			'http.response.written': String(byteLength(body))
		};
		const [, code, message = ''] = /^\{"errors":\[\{"code":"(\w+)","message":"([^"]*)/.exec(body) ?? [];
		const error = code && { 'err.code': code.toLowerCase().replaceAll('_', ' '), 'err.message': message };
		if (error && status !== 401) yield* this.write('error', 'response completed with error', { ...error, ...fields });
		else if (!error && target !== '/') yield* this.write('info', 'response completed', fields);
		if (this.settings.get('log.accesslog.disabled') === 'true') return;
		const when = logDate(this.sys.machine.sim.wallMs);
		const line = `${remote} - - [${when}] "${method} ${target} ${version}" ${status} ${byteLength(body)} "" ${goQuote(agent)}`;
		yield* this.sys.stdout.write(`${line}\n`);
	}
}
