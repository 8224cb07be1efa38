import { byteLength } from '../../sim/utf8.ts';
import { NetError } from '../../sim/net/connection.ts';
import { sleep, type Process } from '../../sim/process.ts';
import { escapeHtml } from '../../formats/html.ts';
import { logDate, reason, type HttpRequest, type HttpResponse } from '../../formats/http/server.ts';
import { noteIgnored } from '../common/ignored.ts';
import { OpenRequests } from '../common/open-requests.ts';
import { ListenError, type ContainerSys } from '../../engine/runtime/program.ts';
import { parseCookies, urlEncode, parseForm, splitTarget } from '../common/web-form.ts';
import { MB, QUEUE, REDIS, REDIS_PORT, RedisConnection, STARTUP_MS } from './connections.ts';
import { page } from './page.ts';

/** The estimated memory use of Gunicorn with four workers. */
const MEMORY_MB = 90;
const KNOWN_OPTIONS = ['-b', '--bind', '--log-file', '-', '--access-logfile', '--workers', '--keep-alive'];
const GUNICORN_PORT = 8000;

/** The last line of redis-py's traceback for each kind of network error. */
const REDIS_ERRORS: Readonly<Record<NetError['kind'], string>> = {
	'unknown host': `ConnectionError: Error -2 connecting to ${REDIS}:${REDIS_PORT}. Name or service not known.`,
	refused: `ConnectionError: Error 111 connecting to ${REDIS}:${REDIS_PORT}. Connection refused.`,
	unreachable: `ConnectionError: Error 113 connecting to ${REDIS}:${REDIS_PORT}. No route to host.`,
	'no network': `ConnectionError: Error 101 connecting to ${REDIS}:${REDIS_PORT}. Network is unreachable.`,
	reset: 'ConnectionError: Connection closed by server.',
	timeout: 'TimeoutError: Timeout connecting to server'
};

/**
 * Runs the vote service. It only needs Redis when a vote is submitted. Source: vote/app.py in
 * dockersamples/example-voting-app.
 */
export function* runVote(sys: ContainerSys): Process<number> {
	const { argv, machine } = sys;
	const bind = argv.find((_, i) => /^(-b|--bind)$/.test(argv[i - 1] ?? ''));
	const port = Number(/:(\d+)$/.exec(bind ?? '')?.[1] ?? GUNICORN_PORT);
	noteIgnored(
		sys,
		"Gunicorn's option",
		argv.filter((word) => word.startsWith('-') && !KNOWN_OPTIONS.includes(word))
	);
	sys.useMemory(MEMORY_MB * MB);
	yield* sleep(STARTUP_MS);
	const requests = new OpenRequests();
	let close: () => void;
	try {
		close = sys.listen(port, (connection) =>
			requests.serve(
				connection,
				(request) => respond(sys, request),
				({ method, target, version, headers }, { status, body }) =>
					sys.stdout.write(
						`${connection.remote} - - [${logDate(machine.sim.wallMs)}] "${method} ${target} ${version}" ${status} ${byteLength(body)} "${headers.get('referer') ?? '-'}" "${headers.get('user-agent') ?? '-'}"\n`
					)
			)
		);
	} catch (error) {
		if (!(error instanceof ListenError)) throw error;
		yield* log(sys, 'ERROR', `Can't connect to ('0.0.0.0', ${port})`);
		return 1;
	}
	yield* log(sys, 'INFO', `Listening at: http://0.0.0.0:${port} (1)`);
	const signal = yield* sys.signal();
	yield* log(sys, 'INFO', `Handling signal: ${signal.slice('SIG'.length).toLowerCase()}`);
	close();
	if (signal === 'SIGTERM') yield* requests.drain();
	yield* log(sys, 'INFO', 'Shutting down: Master');
	return 0;
}

function log({ machine, stderr }: ContainerSys, level: string, text: string): Process<void> {
	const time = new Date(machine.sim.wallMs).toISOString().slice(0, 19).replace('T', ' ');
	return stderr.write(`[${time} +0000] [1] [${level}] ${text}\n`);
}

function* respond(sys: ContainerSys, request: HttpRequest): Process<HttpResponse> {
	const failed = (status: number): HttpResponse =>
		page(sys, status, `${status} ${reason(status)}`, `<h1>${reason(status)}</h1>`);
	if (splitTarget(request.target)[0] !== '/') return failed(404);
	if (!['GET', 'HEAD', 'POST'].includes(request.method)) return failed(405);
	const voter = parseCookies(request).get('voter_id') || sys.machine.rng.hex(15);
	const vote = request.method === 'POST' ? parseForm(request.body).get('vote') : undefined;
	if (request.method === 'POST' && vote === undefined) return failed(400);
	if (vote !== undefined) {
		yield* log(sys, 'INFO', `Received vote for ${vote}`);
		const error = yield* push(sys, `{"voter_id": ${JSON.stringify(voter)}, "vote": ${JSON.stringify(vote)}}`);
		if (error !== undefined) {
			yield* log(sys, 'ERROR', `Exception on / [POST]\nredis.exceptions.${error}`);
			return failed(500);
		}
	}
	const response = ballot(sys, vote);
	return {
		...response,
		// Gunicorn's default workers don't keep connections open.
		headers: [
			['Server', 'gunicorn'],
			['Connection', 'close'],
			...response.headers,
			['Set-Cookie', `voter_id=${urlEncode(voter)}; Path=/`]
		]
	};
}

/** Appends a vote to the Redis queue. Returns an error message, or undefined on success. */
function* push(sys: ContainerSys, entry: string): Process<string | undefined> {
	let redis: RedisConnection | undefined;
	try {
		redis = yield* RedisConnection.open(sys, REDIS);
		const reply = yield* redis.send(['RPUSH', QUEUE, entry]);
		if (reply === 'closed') return REDIS_ERRORS.reset;
		if (reply === 'timeout') return 'TimeoutError: Timeout reading from socket';
		if (reply.type !== 'error') return undefined;
		return reply.text.startsWith('NOAUTH')
			? 'AuthenticationError: Authentication required.'
			: `ResponseError: ${reply.text}`;
	} catch (error) {
		if (error instanceof NetError) return REDIS_ERRORS[error.kind];
		throw error;
	} finally {
		redis?.close();
	}
}

function ballot(sys: ContainerSys, vote: string | undefined): HttpResponse {
	const options = { a: sys.env.get('OPTION_A') ?? 'Cats', b: sys.env.get('OPTION_B') ?? 'Dogs' };
	const title = `${options.a} vs ${options.b}!`;
	const buttons = Object.entries(options).map(
		([key, name]) =>
			`<button id="${key}" type="submit" name="vote" value="${key}">${escapeHtml(name)}${vote === key ? ' ✓' : ''}</button>\n`
	);
	const form = `<form method="POST" action="/">\n${buttons.join('')}</form>\n<p>Vote again to change your mind.</p>`;
	return page(
		sys,
		200,
		title,
		`<h1>${escapeHtml(title)}</h1>\n${form}\n<p>Processed by container ID ${escapeHtml(sys.hostname)}</p>`
	);
}
