import { byteLength } from '../../sim/utf8.ts';
import { asJourney } from '../../sim/net/journey.ts';
import { NetError, type Connection } from '../../sim/net/connection.ts';
import type { Process } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';
import { verifyChain, matchingName, type Certificate } from '../../formats/tls/tls.ts';
import { formatDate } from '../../shell/format/date-format.ts';
import type { Options } from '../../formats/getopt.ts';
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
import { absolute, openOutput } from '../common/input.ts';
import { gnuProgram, Failure } from '../common/options.ts';
import type { HttpResponse } from '../../formats/http/response.ts';
import { isPersistent, KeptConnections } from './kept-connections.ts';
import { bracketed, familyOf, resolveFor } from '../network/ipv6.ts';
import { RESOLVER_ERRORS } from '../network/resolve.ts';
import { authoritiesIn, SYSTEM_BUNDLE } from './trust.ts';
import { resolveUrl, parseUrl, type Url } from './url.ts';

/** Exit codes of wget(1). */
const NETWORK_FAILURE = 4;
const BAD_CERTIFICATE = 5;
const WRONG_PASSWORD = 6;
const SERVER_ERROR = 8;
const KERNEL_CONNECT_MS = 130_000;
const TRIES = 20;
const REDIRECTS_MAX = 20;

type Kept = KeptConnections<{ connection: Connection }>;

/** Imitates GNU wget 1.21. The messages were captured from the real program. */
export const wget = gnuProgram(
	{
		name: 'wget',
		short: 'qO:T:t:SU:P:n:46',
		valued: '=><@',
		long: {
			...WGET_OPTIONS,
			'no-verbose': '_',
			'ca-certificate': '@',
			'inet4-only': '4',
			'inet6-only': '6',
			'no-http-keep-alive': '%'
		},
		unsimulated:
			'r c i o a d v b N recursive continue method body-data user password http-user http-password load-cookies ' +
			'save-cookies keep-session-cookies max-redirect retry-connrefused waitretry mirror content-on-error no-clobber',
		usageCode: 2,
		help: 'GNU Wget, a non-interactive network retriever.\nUsage: wget [OPTION]... [URL]...'
	},
	function* (sys, options) {
		if (options.operands.length === 0) {
			yield* sys.stderr.write(
				"wget: missing URL\nUsage: wget [OPTION]... [URL]...\n\nTry `wget --help' for more options.\n"
			);
			return 1;
		}
		const other = options.values('n').find((letter) => letter !== 'v');
		if (other !== undefined) throw new Failure(`swarmlab does not simulate -n${other}`, 2);
		let code = 0;
		const kept: Kept = new KeptConnections(sys.machine.sim, 1);
		try {
			for (const text of options.operands) code = Math.max(code, yield* retrieve(sys, options, kept, text));
		} finally {
			kept.close();
		}
		return code;
	}
);

function* retrieve(sys: Sys, options: Options, kept: Kept, text: string): Process<number> {
	const first = parseUrl(text);
	if (!first) throw new Failure(`${text}: Invalid URL.`, 1);
	let url = first;
	const timeoutMs = options.has('T') ? 1000 * Number(options.value('T')) : KERNEL_CONNECT_MS;
	const tries = Number(options.value('t') ?? TRIES) || TRIES;
	const say = function* (message: string): Process<void> {
		if (!options.has('q') && !isBrief(options)) yield* sys.stderr.write(message);
	};
	const fileName = [...options.values('P').slice(-1), fileNameOf(url)].join('/');
	let question = yield* wgetRequest(sys, options, [
		'User-Agent: Wget/1.21.3',
		'Accept: */*',
		'Accept-Encoding: identity',
		`Connection: ${options.has('%') ? 'Close' : 'Keep-Alive'}`
	]);
	for (let redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
		if (options.has('#')) yield* say('Spider mode enabled. Check if remote file exists.\n');
		let outcome: Outcome = 'timed out';
		for (let attempt = 1; outcome === 'timed out'; attempt++) {
			const again = attempt === 1 ? '' : `(try:${String(attempt).padStart(2)})  `;
			yield* say(`--${now(sys)}--  ${again}${url.text}\n`);
			outcome = yield* asJourney(
				sys.machine,
				'command',
				url.text,
				attemptOnce({ sys, options, kept, url, question, fileName, timeoutMs, say })
			);
			if (outcome !== 'timed out') break;
			if (attempt >= tries) {
				yield* say('Giving up.\n\n');
				return NETWORK_FAILURE;
			}
			yield* say('Retrying.\n\n');
		}
		if (typeof outcome !== 'object') return Number(outcome);
		url = outcome.url;
		question = redirected(question, outcome.status);
	}
	yield* say(`${REDIRECTS_MAX} redirections exceeded.\n`);
	return SERVER_ERROR;
}

/** The result of one attempt: an exit code, a redirect to follow, or a timeout to retry. */
type Outcome = number | { url: Url; status: number } | 'timed out';

/** Returns true if `--no-verbose` (-nv) is in effect. */
function isBrief(options: Options): boolean {
	return (options.has('n') || options.has('_')) && !options.has('q');
}

interface Attempt {
	sys: Sys;
	options: Options;
	kept: Kept;
	url: Url;
	question: WgetRequest;
	fileName: string;
	timeoutMs: number;
	say: (message: string) => Process<void>;
}

/**
 * Reuses the kept connection or opens a new one. Returns an exit code if the name or the certificate is bad.
 * @throws NetError or NoTlsError
 */
function* connect({ sys, options, kept, url, timeoutMs, say }: Attempt): Process<Connection | number> {
	const idle = kept.take(url)?.connection;
	if (idle?.poll() === '') {
		yield* say(`Reusing existing connection to ${bracketed(url.host)}:${url.port}.\n`);
		return idle;
	}
	idle?.close();
	const isName = familyOf(url.host) === undefined;
	const limitMs = (options.has('T') && timeoutMs) || undefined;
	if (isName) yield* say(`Resolving ${url.host} (${url.host})... `);
	const to = yield* resolveFor(options.has('6') ? 6 : options.has('4') ? 4 : undefined, sys, url.host, limitMs);
	if (typeof to === 'string') {
		yield* say(`failed: ${RESOLVER_ERRORS[to]}.\n`);
		if (!options.has('q')) yield* sys.stderr.write(`wget: unable to resolve host address ‘${url.host}’\n`);
		return NETWORK_FAILURE;
	}
	if (isName) yield* say(`${to.addresses.join(', ')}\n`);
	yield* say(`Connecting to ${bracketed(url.host)}${isName ? ` (${url.host})|${to.address}|` : ''}:${url.port}... `);
	const connection = withReadTimeout(sys, yield* openConnection(sys, url, to, timeoutMs), limitMs);
	yield* say('connected.\n');
	const certificate = yield* secure(connection, url);
	const errors = certificate ? yield* certificateErrors(sys, options, certificate, url.host) : '';
	if (!options.has('q')) yield* sys.stderr.write(errors);
	if (errors === '' || options.has('!')) return connection;
	connection.close();
	return BAD_CERTIFICATE;
}

function* attemptOnce(attempt: Attempt): Process<Outcome> {
	const { sys, options, kept, url, question, fileName, say } = attempt;
	const isSpider = options.has('#');
	const sayBriefly = function* (message: string): Process<void> {
		if (isBrief(options)) yield* sys.stderr.write(message);
	};
	let isAwaitingHead = false;
	try {
		const connection = yield* connect(attempt);
		if (typeof connection === 'number') return connection;
		isAwaitingHead = true;
		yield* say('HTTP request sent, awaiting response... ');
		const onHead = function* (head: HttpResponse): Process<void> {
			isAwaitingHead = false;
			const status = (head.lines[0] ?? '').replace(/^\S+ /, '');
			yield* say(options.has('S') ? '\n' : `${status}\n`);
			if (options.has('S')) yield* sys.stderr.write(head.lines.map((line) => `  ${line}\n`).join(''));
		};
		const { response, body } = yield* httpGet(connection, url, question, onHead, (whole) => {
			const isKept = !options.has('%') && isPersistent(whole, question.method);
			if (isKept) kept.keep(url, { connection });
			return isKept;
		});
		if (response.problem === 'empty') {
			yield* say('No data received.\n');
			return 'timed out';
		}
		if (response.status === 401) {
			yield* say('\nUsername/Password Authentication Failed.\n');
			return WRONG_PASSWORD;
		}
		if (response.status >= 400) {
			if (isSpider) {
				yield* sayBriefly(`${url.text}:\nRemote file does not exist -- broken link!!!\n`);
				yield* say('Remote file does not exist -- broken link!!!\n\n');
				return SERVER_ERROR;
			}
			const reason = (response.lines[0] ?? '').replace(/^\S+ \d+ ?/, '');
			yield* sayBriefly(`${url.text}:\n${now(sys)} ERROR ${response.status}: ${reason}.\n`);
			yield* say(`${now(sys)} ERROR ${response.status}: ${reason}.\n\n`);
			return SERVER_ERROR;
		}
		const next = response.location === undefined ? undefined : resolveUrl(url, response.location);
		if (next && response.status >= 300) {
			yield* say(`Location: ${response.location} [following]\n`);
			return { url: next, status: response.status };
		}
		if (isSpider) yield* say(spiderReport(response));
		else yield* save(sys, options, fileName, body, response.contentType, say);
		const bytes = byteLength(body);
		const saved = `${url.text} [${bytes}/${bytes}] -> "${options.value('O') ?? fileName}" [1]`;
		yield* sayBriefly(
			`${now(sys)} URL:${isSpider ? ` ${url.text} ${response.lines[0]!.replace(/^\S+ /, '')}` : saved}\n`
		);
		return 0;
	} catch (error) {
		if (error instanceof NoTlsError) {
			yield* say('GnuTLS: An unexpected TLS packet was received.\nUnable to establish SSL connection.\n');
			return NETWORK_FAILURE;
		}
		if (!(error instanceof NetError)) throw error;
		const why = CONNECT_ERRORS[error.kind];
		if (!options.has('q'))
			yield* sys.stderr.write(isAwaitingHead ? `Read error (${why}) in headers.\n` : `failed: ${why}.\n`);
		return error.kind === 'timeout' ? 'timed out' : NETWORK_FAILURE;
	}
}

/**
 * Returns wget's messages about an invalid certificate, or '' if it is valid. The wording is that of the GnuTLS build.
 */
function* certificateErrors(sys: Sys, options: Options, certificate: Certificate, host: string): Process<string> {
	const { wallMs } = sys.machine.sim;
	const authorities = yield* authoritiesIn(sys, options.value('@') ?? SYSTEM_BUNDLE);
	const distrust = verifyChain(certificate, wallMs, authorities);
	const said = (what: string): string =>
		`${options.has('!') ? 'WARNING' : 'ERROR'}: The certificate of ‘${host}’ ${what}.\n`;
	const lines = distrust ? [said('is not trusted')] : [];
	if (distrust && distrust !== 'expired' && distrust !== 'not yet valid')
		lines.push(said("doesn't have a known issuer"));
	if (wallMs < certificate.from)
		lines.push(said('is not yet activated'), 'The certificate has not yet been activated\n');
	if (wallMs > certificate.until) lines.push(said('has expired'), 'The certificate has expired\n');
	if (!matchingName(certificate, host)) lines.push(`The certificate's owner does not match hostname ‘${host}’\n`);
	return lines.join('');
}

function spiderReport({ length, contentType = '' }: HttpResponse): string {
	const type = contentType === '' ? '' : ` [${contentType.replace(/;.*/, '')}]`;
	const isPage = contentType.startsWith('text/html');
	const more = isPage ? ' and could contain further links,\nbut recursion is disabled -- not retrieving' : '';
	return `Length: ${length ?? 'unspecified'}${type}\nRemote file exists${more}.\n\n`;
}

function* save(
	sys: Sys,
	options: Options,
	fileName: string,
	body: string,
	type: string | undefined,
	say: (message: string) => Process<void>
): Process<void> {
	const given = options.value('O');
	const bytes = byteLength(body);
	const name = given ?? fileName;
	yield* say(
		`Length: ${bytes}${type === undefined ? '' : ` [${type.replace(/;.*/, '')}]`}\nSaving to: ‘${name === '-' ? 'STDOUT' : name}’\n`
	);
	if (name === '-') yield* sys.stdout.write(body);
	else {
		for (const folder of options.values('P')) sys.machine.files.mkdir(absolute(sys, folder), { parents: true });
		yield* openOutput(sys, name).write(body);
	}
	const size = bytes === 0 ? '' : `[${bytes}/${bytes}]`;
	yield* say(`\n     0K                                                       100% 4.61M=0s\n\n`);
	yield* say(`${now(sys)} (4.61 MB/s) - ${name === '-' ? 'written to stdout' : `‘${name}’ saved`} ${size}\n\n`);
}

function now(sys: Sys): string {
	return formatDate(sys.machine.sim.wallMs, '%Y-%m-%d %H:%M:%S');
}
