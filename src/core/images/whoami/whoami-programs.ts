import { DurationError, parseGoDuration } from '../../formats/go-duration.ts';
import { goJson } from '../../formats/go-json.ts';
import { sleep, type Process } from '../../sim/process.ts';
import {
	canonicalHeader,
	httpDate,
	logDate,
	serveHttp,
	splitTarget,
	type HttpRequest,
	type HttpResponse
} from '../../formats/http/server.ts';
import { ListenError, type ContainerSys } from '../../engine/runtime/program.ts';
import { parseHeader, chunkedBody, isChunked } from '../../formats/http/message.ts';

/**
 * The exit code of a Go program that runs as PID 1 and gets an unhandled SIGTERM. The runtime re-raises the signal,
 * which PID 1 ignores, and then exits with 2. Source: Go runtime/signal_unix.go, dieFromSignal.
 */
const GO_EXIT_ON_SIGNAL = 2;

const TEXT = 'text/plain; charset=utf-8';

const USAGE = `Usage of /whoami:
  -cacert string
    	give me a CA chain, enforces mutual TLS
  -cert string
    	give me a certificate
  -key string
    	give me a key
  -name string
    	give me a name
  -port string
    	give me a port number (default "80")
  -verbose
    	Enable verbose logging
`;

interface Page {
	status?: number;
	type?: string;
	body: string;
}

function* serve(
	sys: ContainerSys,
	port: number,
	pageFor: (request: HttpRequest, remote: string) => Process<Page>
): Process {
	const respond = function* (request: HttpRequest, remote: string): Process<HttpResponse> {
		const { status = 200, type = TEXT, body } = yield* pageFor(request, remote);
		const date = ['Date', httpDate(sys.machine.sim.wallMs)] as const;
		return { status, headers: body === '' ? [date] : [date, ['Content-Type', type]], body };
	};
	try {
		sys.listen(port, (connection) => serveHttp(connection, (request) => respond(request, connection.remote)));
	} catch (error) {
		if (!(error instanceof ListenError)) throw error;
		yield* sys.stderr.write(`listen tcp :${port}: bind: ${error.text.toLowerCase()}\n`);
		return 1;
	}
	yield* sys.signal();
	return GO_EXIT_ON_SIGNAL;
}

/** Runs hypriot/rpi-whoami, which responds with the container's host name: `I'm 1b6df814c654`. */
export function* runRpiWhoami(sys: ContainerSys): Process<number> {
	const port = Number(sys.env.get('PORT') ?? 8000);
	yield* sys.stdout.write(`Listening on :${port}\n`);
	return yield* serve(sys, port, function* () {
		return { body: `I'm ${sys.hostname}\n` };
	});
}

/**
 * Runs traefik/whoami, which responds with the container's host name, its addresses and the request. Source: app.go in
 * traefik/whoami.
 */
export function* runTraefikWhoami(sys: ContainerSys): Process<number> {
	const { sim } = sys.machine;
	const flags = parseFlags(sys.argv.slice(1));
	if (typeof flags === 'string') {
		yield* sys.stderr.write(flags + USAGE);
		return flags === '' ? 0 : 2;
	}
	if (flags.has('cert') && flags.has('key')) sim.notes.ignored('TLS in traefik/whoami');
	const port = flags.get('port') ?? sys.env.get('WHOAMI_PORT_NUMBER') ?? '80';
	const name = flags.get('name') ?? sys.env.get('WHOAMI_NAME') ?? '';
	const log = (text: string): Process<void> =>
		sys.stderr.write(
			`${new Date(sim.wallMs).toISOString().slice(0, 19).replace('T', ' ').replaceAll('-', '/')} ${text}\n`
		);
	yield* log(`Starting up on port ${port}`);
	if (!/^\d+$/.test(port)) {
		yield* log(
			port.includes(':')
				? `listen tcp: address :${port}: too many colons in address`
				: `listen tcp: lookup tcp/${port}: unknown port`
		);
		return 1;
	}
	const health = { status: 200 };
	return yield* serve(sys, Number(port), function* (request, remote) {
		const [path] = splitTarget(request.target);
		const page =
			path === '/health' ? yield* healthPage(sys, request, health) : yield* otherPage(sys, request, remote, name);
		if (flags.get('verbose') === 'true')
			yield* log(`${remote} - - [${logDate(sim.wallMs)}] "${request.method} ${path} ${request.version}" - -`);
		return page;
	});
}

/** Parses arguments like Go's flag package. Returns the flags, or a message to print before the usage text. */
function parseFlags(args: string[]): Map<string, string> | string {
	const flags = new Map<string, string>();
	for (let match; (match = /^--?([^=-][^=]*)(?:=(.*))?$/s.exec(args.shift() ?? ''));) {
		const [, name = '', given] = match;
		if (name === 'h' || name === 'help') return '';
		if (!['cacert', 'cert', 'key', 'name', 'port', 'verbose'].includes(name))
			return `flag provided but not defined: -${name}\n`;
		const value = given ?? (name === 'verbose' ? 'true' : args.shift());
		if (value === undefined) return `flag needs an argument: -${name}\n`;
		flags.set(name, value);
	}
	return flags;
}

/** Serves /health. A POST sets the status code that later requests receive. */
function* healthPage(sys: ContainerSys, { method, body }: HttpRequest, health: { status: number }): Process<Page> {
	if (method !== 'POST') return { status: health.status, body: '' };
	if (!/^\s*[1-9]\d\d\s*$/.test(body))
		return { status: 400, body: body === '' ? 'EOF\n' : 'swarmlab only takes a status code here, such as 500\n' };
	health.status = Number(body);
	yield* sys.stdout.write(`Update health check status code [${health.status}]\n`);
	return { body: '' };
}

function* otherPage(sys: ContainerSys, request: HttpRequest, remote: string, name: string): Process<Page> {
	const { method, target, body } = request;
	const [path, query] = splitTarget(target);
	if (path === '/bench') return { type: 'text/plain', body: '1' };
	if (path === '/data' || path === '/echo')
		return { status: 501, body: `swarmlab does not simulate whoami's ${path}\n` };
	const parameter = (key: string): string =>
		query
			.split('&')
			.find((pair) => pair.startsWith(`${key}=`))
			?.slice(key.length + 1) ?? '';
	const env = /^(1|t|true)$/i.test(parameter('env')) ? [...sys.env] : [];
	const ip = ['127.0.0.1', ...sys.addresses()];
	const host = request.headers.get('host') ?? '';
	const headers = request.headerLines
		.map(parseHeader)
		.map(([header, value]) => [canonicalHeader(header), value] as const)
		.filter(([header]) => header !== 'Host')
		.sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
	if (path === '/api') {
		const byName = Object.fromEntries(
			headers.map(([header]) => [header, headers.filter(([other]) => other === header).map(([, value]) => value)])
		);
		const extra = env.length > 0 && { environ: Object.fromEntries(env.sort()) };
		const data = {
			hostname: sys.hostname,
			ip,
			headers: byName,
			url: target,
			host,
			method,
			...(name && { name }),
			remoteAddr: remote,
			...extra
		};
		return { type: 'application/json', body: `${goJson(data, true)}\n` };
	}
	yield* wait(parameter('wait'));
	// Go's Request.Write prints these headers first, and always reports HTTP/1.1.
	const first = ['User-Agent', 'Content-Length', 'Transfer-Encoding'];
	const ordered = [
		...first.flatMap((each) => headers.filter(([header]) => header === each)),
		...headers.filter(([header]) => !first.includes(header))
	];
	const lines = [
		...(name === '' ? [] : [`Name: ${name}`]),
		`Hostname: ${sys.hostname}`,
		...ip.map((address) => `IP: ${address}`),
		`RemoteAddr: ${remote}`,
		`${method} ${target} HTTP/1.1`,
		`Host: ${host}`,
		...ordered.map((header) => header.join(': '))
	];
	const sent = isChunked(headers) ? chunkedBody(body) : body;
	return { body: `${lines.join('\n')}\n\n${sent}${env.map((pair) => `${pair.join('=')}\n`).join('')}` };
}

/** Sleeps for a Go duration such as '2s'. Invalid durations are ignored. */
function* wait(duration: string): Process<void> {
	try {
		if (duration !== '') yield* sleep(Math.max(0, parseGoDuration(duration) / 1e6));
	} catch (error) {
		if (!(error instanceof DurationError)) throw error;
	}
}
