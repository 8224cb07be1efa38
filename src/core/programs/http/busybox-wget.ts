import { byteLength } from '../../sim/utf8.ts';
import { asJourney } from '../../sim/net/journey.ts';
import { NetError } from '../../sim/net/connection.ts';
import type { Process } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';
import { verifyCertificate } from '../../formats/tls/tls.ts';
import {
	CONNECT_ERRORS,
	fileNameOf,
	httpGet,
	NoTlsError,
	openConnection,
	redirected,
	secure,
	WGET_OPTIONS,
	wgetRequest,
	withReadTimeout,
	type WgetRequest
} from './http-get.ts';
import { openOutput } from '../common/input.ts';
import { Failure, gnuProgram } from '../common/options.ts';
import { bracketed, resolveFor } from '../network/ipv6.ts';
import { authoritiesIn, SYSTEM_BUNDLE } from './trust.ts';
import { resolveUrl, parseUrl, type Url } from './url.ts';
import type { Options } from '../../formats/getopt.ts';

const KERNEL_CONNECT_MS = 130_000;
const REDIRECTS_MAX = 5;
/** The error that Alpine's ssl_client prints for an untrusted certificate. Source: public bug reports. */
const NOT_VERIFIED =
	'28EDF092FF7F0000:error:0A000086:SSL routines:tls_post_process_server_certificate:certificate verify failed:' +
	'ssl/statem/statem_clnt.c:2124:\nssl_client: SSL_connect\n';

/** Imitates `wget` of BusyBox 1.35, except for its crash on `-T`. The messages were captured from the real program. */
export const wget = gnuProgram(
	{
		name: 'wget',
		short: 'qO:T:St:U:P:Y:n:',
		valued: '=><',
		long: { ...WGET_OPTIONS, proxy: 'Y', 'no-verbose': '_', 'no-cache': '_' },
		unsimulated: 'c o continue output-file',
		help: 'Usage: wget [-cqS] [--spider] [-O FILE] URL...'
	},
	function* (sys, options) {
		const [text, extra] = options.operands;
		if (extra !== undefined) throw new Failure('swarmlab does not simulate several URLs; run wget once for each', 1);
		const first = text === undefined ? undefined : parseUrl(text);
		if (!first) throw new Failure(text === undefined ? 'missing URL' : `not an http or ftp url: ${text}`, 1);
		let url = first;
		let httpRequest = yield* wgetRequest(sys, options, ['User-Agent: Wget']);
		for (let redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
			const { response, body } = yield* asJourney(
				sys.machine,
				'command',
				url.text,
				request(sys, options, url, httpRequest)
			);
			if (response.status >= 400) throw new Failure(`server returned error: ${response.lines[0] ?? ''}`, 1);
			const next = response.location === undefined ? undefined : resolveUrl(url, response.location);
			if (!next || response.status < 300) return yield* save(sys, options, fileNameOf(first), body);
			url = next;
			httpRequest = redirected(httpRequest, response.status);
		}
		throw new Failure('too many redirections', 1);
	}
);

function* request(sys: Sys, options: Options, url: Url, httpRequest: WgetRequest): ReturnType<typeof httpGet> {
	const to = yield* resolveFor(undefined, sys, url.host);
	if (typeof to === 'string') throw new Failure(`bad address '${url.host}'`, 1);
	if (!options.has('q'))
		yield* sys.stderr.write(
			`Connecting to ${bracketed(url.host)}:${url.port} (${bracketed(to.address)}:${url.port})\n`
		);
	const timeoutMs = options.has('T') ? 1000 * Number(options.value('T')) : KERNEL_CONNECT_MS;
	try {
		const opened = yield* openConnection(sys, url, to, timeoutMs);
		const connection = withReadTimeout(sys, opened, (options.has('T') && timeoutMs) || undefined);
		const certificate = yield* secure(connection, url);
		if (certificate && !options.has('!')) {
			const authorities = yield* authoritiesIn(sys, sys.env.get('SSL_CERT_FILE') ?? SYSTEM_BUNDLE);
			if (verifyCertificate(certificate, url.host, sys.machine.sim.wallMs, authorities) !== 'trusted') {
				connection.close();
				yield* sys.stderr.write(NOT_VERIFIED);
				throw new NoTlsError();
			}
		}
		return yield* httpGet(connection, url, httpRequest, function* (head) {
			if (options.has('S')) yield* sys.stderr.write(head.lines.map((line) => `  ${line}\n`).join(''));
		});
	} catch (error) {
		if (error instanceof NoTlsError) throw new Failure('error getting response: Connection reset by peer', 1);
		if (!(error instanceof NetError)) throw error;
		if (error.kind === 'timeout' && options.has('T')) throw new Failure('download timed out', 1);
		const address = to.address.includes(':') ? '' : ` (${to.address})`;
		throw new Failure(`can't connect to remote host${address}: ${CONNECT_ERRORS[error.kind]}`, 1);
	}
}

function* save(sys: Sys, options: Options, fileName: string, body: string): Process<number> {
	const isQuiet = options.has('q');
	if (options.has('#')) {
		if (!isQuiet) yield* sys.stderr.write('remote file exists\n');
		return 0;
	}
	const name = options.value('O') ?? [...options.values('P').slice(-1), fileName].join('/');
	const isScreen = name === '-';
	if (!isQuiet) yield* sys.stderr.write(isScreen ? 'writing to stdout\n' : `saving to '${name}'\n`);
	if (isScreen) yield* sys.stdout.write(body);
	else yield* openOutput(sys, name).write(body);
	if (isQuiet) return 0;
	const size = String(byteLength(body)).padStart(5);
	const shown = name.slice(name.lastIndexOf('/') + 1).slice(0, 20);
	yield* sys.stderr.write(`${shown.padEnd(20)} 100% |********************************| ${size}  0:00:00 ETA\n`);
	yield* sys.stderr.write(isScreen ? 'written to stdout\n' : `'${name}' saved\n`);
	return 0;
}
