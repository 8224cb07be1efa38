import { base64 } from '../../formats/base64.ts';
import { FileError } from '../../sim/fs/files.ts';
import { joinPath } from '../../sim/fs/paths.ts';
import { byteLength } from '../../sim/utf8.ts';
import { isIpAddress } from '../../sim/net/ip-address.ts';
import { asJourney } from '../../sim/net/journey.ts';
import { NetError, type Connection } from '../../sim/net/connection.ts';
import { park, Signal, sleep, WaitQueue, type Process } from '../../sim/process.ts';
import type { Program, Sys } from '../../sim/sys.ts';
import { entryOf } from '../../sim/table.ts';
import { connectToSocket } from '../../sim/fs/unix-socket.ts';
import { headerOf, parseHeader, type Header, chunkedBody, isChunked } from '../../formats/http/message.ts';
import { CookieJar } from './cookies.ts';
import { fileText } from './curl-data.ts';
import { CurlError, parseCurlOptions, type CurlOptions } from './curl-options.ts';
import { ProgressMeter } from './curl-progress.ts';
import { readResponse, type HttpResponse } from '../../formats/http/response.ts';
import { tlsHandshake } from './curl-tls.ts';
import { openOutput } from '../common/input.ts';
import { openConnection, withReadTimeout } from './http-get.ts';
import { isPersistent, KeptConnections } from './kept-connections.ts';
import { bracketed, resolveFor } from '../network/ipv6.ts';
import type { Destination } from '../network/resolve.ts';
import { resolveUrl, parseUrl, type Url } from './url.ts';

/** The kernel's TCP connect timeout, which applies unless an option sets a shorter one. */
const KERNEL_CONNECT_MS = 130_000;
const REDIRECTS_MAX = 50;
/** The defaults of CURLOPT_MAXCONNECTS and CURLOPT_DNS_CACHE_TIMEOUT. */
const KEPT_MAX = 5;
const DNS_CACHE_MS = 60_000;
/** Size of the stdout buffer. */
const BUFFER_SIZE = 4096;
const VERSION =
	'curl 7.88.1 (x86_64-pc-linux-gnu) libcurl/7.88.1 OpenSSL/3.0.16\nRelease-Date: 2023-02-20\nProtocols: http https\n';
/** The HTTP status codes that `--retry` treats as transient. */
const TRANSIENT_STATUSES = [408, 429, 500, 502, 503, 504];
const BAD_URL = 'URL using bad/illegal format or missing URL';

/** The state that all transfers of one command share. */
interface Shared {
	jar: CookieJar | undefined;
	kept: KeptConnections<{ connection: Connection; number: number; remoteAddress: string; isHttp2: boolean }>;
	/** The DNS cache, by host and port. */
	resolved: Map<string, { destination: Destination; at: number }>;
	/** The number of connection attempts so far. */
	connections: number;
}

/** Imitates curl 7.88.1, including its messages and exit codes, on the simulated network. */
export const curl: Program = {
	name: 'curl',
	*run(sys) {
		let options: CurlOptions;
		try {
			options = yield* parseCurlOptions(sys);
		} catch (error) {
			if (!(error instanceof CurlError)) throw error;
			yield* sys.stderr.write(
				`curl: ${error.message}\n${error.code === 2 && !error.isPlain ? "curl: try 'curl --help' or 'curl --manual' for more information\n" : ''}`
			);
			return error.code;
		}
		if (options.has('help') || options.has('version')) {
			yield* sys.stdout.write(options.has('help') ? 'Usage: curl [options...] <url>\n' : VERSION);
			return 0;
		}
		for (const warning of options.warnings) yield* warn(sys, options, warning);
		const cookieFiles = options.values('cookie').filter((value) => !value.includes('='));
		const jarFile = options.value('cookie-jar');
		const jar = cookieFiles.length > 0 || jarFile !== undefined ? new CookieJar(sys.machine.sim) : undefined;
		for (const path of cookieFiles) jar!.load((yield* fileText(sys, path)) ?? '');
		let code = 0;
		const shared: Shared = {
			jar,
			kept: new KeptConnections(sys.machine.sim, KEPT_MAX),
			resolved: new Map(),
			connections: 0
		};
		try {
			for (const [i, url] of options.urls.entries())
				code = yield* withRetries(sys, options, () => new Transfer(sys, options, url, options.outputs[i], shared));
		} finally {
			shared.kept.close();
		}
		if (jarFile !== undefined) yield* save(sys, jarFile, jar!.text(), 'write');
		return code;
	}
};

/** Prints a warning, wrapped at 79 columns like curl's. */
function* warn(sys: Sys, options: CurlOptions, text: string): Process<void> {
	if (options.has('silent')) return;
	for (const line of text.match(/.{1,70}$|.{1,69} |.{70}/g) ?? []) yield* sys.stderr.write(`Warning: ${line}\n`);
}

/** Writes text to a file, or to stdout for '-'. Returns false if the write fails. */
function* save(sys: Sys, path: string, text: string, mode: 'write' | 'append'): Process<boolean> {
	try {
		yield* (path === '-' ? sys.stdout : openOutput(sys, path, mode)).write(text);
		return true;
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		return false;
	}
}

function* withRetries(sys: Sys, options: CurlOptions, begin: () => Transfer): Process<number> {
	const { sim } = sys.machine;
	const fixedSeconds = Number(options.value('retry-delay') ?? 0);
	const lastAt = sim.now + 1000 * (Number(options.value('retry-max-time')) || Infinity);
	for (let left = Number(options.value('retry') ?? 0), seconds = 1; ; left--, seconds = Math.min(600, 2 * seconds)) {
		const transfer = begin();
		const code = yield* transfer.run();
		const problem = transfer.retryReason(code);
		if (problem === undefined || left < 1 || sim.now >= lastAt) {
			yield* transfer.writeOut(code);
			return code;
		}
		yield* warn(
			sys,
			options,
			`Problem ${problem}. Will retry in ${fixedSeconds || seconds} seconds. ${left} retries left.`
		);
		yield* sleep(1000 * (fixedSeconds || seconds));
	}
}

/** The transfer of one URL, including any redirects. */
class Transfer {
	private readonly meter: ProgressMeter;
	private readonly startedAt: number;
	private readonly deadline: number | undefined;
	/** The output file from -o or -O, or undefined for stdout. */
	private file: string | undefined;
	private effectiveUrl: string;
	private response: HttpResponse | undefined;
	private received = 0;
	private redirects = 0;
	/** The number of new connections that this transfer has opened. */
	private connects = 0;
	/** The current connection's number in the output of -v. */
	private number = 0;
	private remoteAddress = '';
	private readonly times = { lookup: 0, connect: 0, secure: 0, firstByte: 0 };
	/** True if HTTP/2 was negotiated. This only affects curl's output, because the simulation always sends HTTP/1.1. */
	private isHttp2 = false;
	private isFileStarted = false;
	/** Output that hasn't been flushed to stdout yet. */
	private buffered = '';
	private isRefused = false;
	/** The URL before any redirects. Credentials and a custom Host header are only sent to its host. */
	private firstUrl: Url | undefined;

	constructor(
		private readonly sys: Sys,
		private readonly options: CurlOptions,
		private readonly given: string,
		private readonly output: string | undefined,
		private readonly shared: Shared
	) {
		const { sim } = sys.machine;
		this.startedAt = sim.now;
		this.deadline = options.maxTimeMs === undefined ? undefined : sim.now + options.maxTimeMs;
		this.effectiveUrl = given;
		const goesToScreen = output === undefined || output === '-';
		const isQuiet = options.has('silent') || options.has('no-progress-meter');
		this.meter = new ProgressMeter(sys, !isQuiet && !(goesToScreen && sys.terminal(1)));
	}

	*run(): Process<number> {
		let code = 0;
		try {
			const url = this.urlOf(this.given);
			this.effectiveUrl = url.text;
			this.firstUrl = url;
			this.file = this.fileFor(url);
			yield* this.fetch(url);
		} catch (error) {
			if (!(error instanceof CurlError)) throw error;
			code = error.code;
			yield* this.meter.end(error.endsLine);
			if (!this.options.has('silent') || this.options.has('show-error'))
				yield* this.sys.stderr.write(`curl: ${error.isPlain ? '' : `(${code}) `}${error.message}\n`);
		}
		yield* this.flush();
		return code;
	}

	/** Returns curl's reason for retrying the transfer, or undefined if it shouldn't be retried. */
	retryReason(code: number): string | undefined {
		if (code === 28 || code === 6) return ': timeout';
		if (this.isRefused && this.options.has('retry-connrefused')) return ': connection refused';
		if ((code === 0 || code === 22) && TRANSIENT_STATUSES.includes(this.response?.status ?? 0)) return ': HTTP error';
		return code !== 0 && this.options.has('retry-all-errors') ? '(retrying all errors)' : undefined;
	}

	private urlOf(text: string): Url {
		const url = parseUrl(text);
		if (!url) throw new CurlError(3, BAD_URL);
		if (/^(telnet|file|scp|[st]ftp|(ftp|smtp|imap|pop3|ldap)s?)$/.test(url.scheme))
			this.sys.machine.sim.notes.show(
				"Swarmlab's curl only supports HTTP and HTTPS. To test a port, use: nc -zv HOST PORT"
			);
		if (url.scheme !== 'http' && url.scheme !== 'https')
			throw new CurlError(1, `Protocol "${url.scheme}" not supported or disabled in libcurl`);
		return url;
	}

	private fileFor(url: Url): string | undefined {
		if (this.output === undefined || this.output === '-') return undefined;
		if (this.output !== '') return this.output;
		const name = url.path.replace(/\?.*/s, '').replace(/^.*\//, '');
		if (name === '')
			throw new CurlError(23, 'Failed writing received data to disk/application', {
				before: 'curl: Remote file name has no length!\n'
			});
		return name;
	}

	private *fetch(first: Url): Process<void> {
		let url = first;
		let method = this.options.method;
		let body = this.options.body;
		for (;;) {
			yield* this.meter.start();
			const response = yield* asJourney(this.sys.machine, 'command', url.text, this.request(url, method, body));
			if (!response) {
				yield* this.logVerbose('*', `Issue another request to this URL: '${url.text}'`);
				continue;
			}
			const { location } = response;
			const follows =
				this.options.has('location') && location !== undefined && response.status >= 300 && response.status < 400;
			if (!follows) return yield* this.meter.end(true);
			const most = Number(this.options.value('max-redirs') ?? REDIRECTS_MAX);
			if (this.redirects === most) throw new CurlError(47, `Maximum (${most}) redirects followed`);
			this.redirects++;
			yield* this.meter.end(true);
			url = this.urlOf(resolveUrl(url, location)?.text ?? '');
			yield* this.logVerbose('*', `Issue another request to this URL: '${url.text}'`);
			this.effectiveUrl = url.text;
			if (
				response.status === 303 ||
				((response.status === 301 || response.status === 302) && !this.options.has('upload-file'))
			) {
				// Like curl, keep a method that was set with -X, but drop the body.
				method = this.options.value('request') ?? (method === 'HEAD' ? 'HEAD' : 'GET');
				body = undefined;
			}
		}
	}

	/** Sends one request. Returns undefined if the server closed a kept connection instead of answering. */
	private *request(url: Url, method: string, body: string | undefined): Process<HttpResponse | undefined> {
		const reused = yield* this.reuse(url);
		if (!reused) this.number = this.shared.connections++;
		let connection = reused;
		let response: HttpResponse | undefined;
		let isKept = false;
		try {
			if (!connection) {
				connection = yield* this.connect(this.applyConnectTo(url));
				this.connects++;
				yield* this.secure(connection, url);
			}
			response = yield* this.exchange(connection, url, method, body, reused !== undefined);
			isKept = response !== undefined && isPersistent(response, method);
			const { number, remoteAddress, isHttp2 } = this;
			if (isKept) this.shared.kept.keep(url, { connection, number, remoteAddress, isHttp2 });
		} catch (error) {
			if (error instanceof CurlError) yield* this.logVerbose('*', `Closing connection ${this.number}`);
			throw error;
		} finally {
			if (!isKept) connection?.close();
		}
		yield* this.logVerbose(
			'*',
			isKept ? `Connection #${this.number} to host ${url.host} left intact` : `Closing connection ${this.number}`
		);
		if (response && response.status >= 400 && this.options.has('fail-with-body'))
			throw new CurlError(22, `The requested URL returned error: ${response.status}`);
		return response;
	}

	/** Returns the kept connection to the URL's server, if it's still open. */
	private *reuse(url: Url): Process<Connection | undefined> {
		const kept = this.shared.kept.take(url);
		if (!kept) return undefined;
		const { connection, number, isHttp2 } = kept;
		yield* this.logVerbose('*', `Found bundle for host: 0x55a425249100 [${isHttp2 ? 'can multiplex' : 'serially'}]`);
		if (!isHttp2) yield* this.logVerbose('*', 'Can not multiplex, even if we wanted to');
		if (connection.poll() !== '') {
			connection.close();
			yield* this.logVerbose('*', `Connection ${number} seems to be dead`);
			yield* this.logVerbose('*', `Closing connection ${number}`);
			return undefined;
		}
		yield* this.logVerbose('*', `Re-using existing connection #${number} with host ${url.host}`);
		this.number = number;
		this.remoteAddress = kept.remoteAddress;
		this.isHttp2 = isHttp2;
		return connection;
	}

	/** Prints a line on stderr if -v is set. */
	private *logVerbose(mark: '*' | '>' | '<' | '{' | '}', text: string): Process<void> {
		if (this.options.has('verbose')) yield* this.sys.stderr.write(`${mark} ${text}\n`);
	}

	private *resolve(url: Url): Process<Destination> {
		const { sim } = this.sys.machine;
		const started = sim.now;
		const override = yield* this.resolveOverride(url);
		const key = `${url.host}:${url.port}`;
		const cached = this.shared.resolved.get(key);
		if (override === undefined && cached && started - cached.at < DNS_CACHE_MS) {
			yield* this.logVerbose('*', `Hostname ${url.host} was found in DNS cache`);
			return cached.destination;
		}
		const name = override ?? (url.host.endsWith('.localhost') ? 'localhost' : url.host);
		const family = this.options.has('ipv6') ? 6 : this.options.has('ipv4') ? 4 : undefined;
		const destination = yield* this.withProgress(resolveFor(family, this.sys, name, Math.min(...this.limits())));
		if (destination === 'wrong family') throw new CurlError(7, "Couldn't connect to server");
		if (typeof destination !== 'string') {
			this.shared.resolved.set(key, { destination, at: sim.now });
			this.times.lookup = sim.now - this.startedAt;
			return destination;
		}
		const hasTimedOut = destination === 'timed out';
		const text = hasTimedOut
			? `Resolving timed out after ${sim.now - started} milliseconds`
			: `Could not resolve host: ${url.host}`;
		yield* this.logVerbose('*', text);
		throw new CurlError(hasTimedOut ? 28 : 6, text, { endsLine: hasTimedOut });
	}

	/** Returns the address that `--resolve` specifies for this host and port, if any. */
	private *resolveOverride({ host, port }: Url): Process<string | undefined> {
		let found: string | undefined;
		for (const entry of this.options.values('resolve')) {
			const [, name = '', number, address = ''] = /^\+?([^:]+):(\d+):([^,]+)/.exec(entry) ?? [];
			if (!isIpAddress(address)) throw new CurlError(49, `Couldn't parse CURLOPT_RESOLVE entry '${entry}'`);
			if (this.redirects === 0) yield* this.logVerbose('*', `Added ${entry} to DNS cache`);
			if (Number(number) === port && (name.toLowerCase() === host || (name === '*' && !found))) found = address;
		}
		if (found !== undefined) yield* this.logVerbose('*', `Hostname ${host} was found in DNS cache`);
		return found;
	}

	/** Returns the URL with its host and port replaced according to `--connect-to`. */
	private applyConnectTo(url: Url): Url {
		for (const entry of this.options.values('connect-to')) {
			const [host, port, toHost, toPort] = entry.split(':');
			if ((!host || host.toLowerCase() === url.host) && (!port || Number(port) === url.port))
				return { ...url, host: toHost || url.host, port: Number(toPort) || url.port };
		}
		return url;
	}

	/** Returns the time limits for connecting, in ms: `--connect-timeout` and the remainder of `--max-time`, if set. */
	private limits(): number[] {
		const left = this.deadline === undefined ? undefined : this.deadline - this.sys.machine.sim.now;
		return [this.options.connectTimeoutMs, left].filter((limit) => limit !== undefined);
	}

	private *secure(connection: Connection, url: Url): Process<void> {
		this.isHttp2 = false;
		if (url.scheme !== 'https') return;
		const showsBytes = this.file !== undefined || !this.sys.terminal(1);
		const log = (mark: '*' | '{' | '}', text: string): Process<void> => this.logVerbose(mark, text);
		const limits = this.limits();
		const limited = withReadTimeout(
			this.sys,
			connection,
			limits.length > 0 ? Math.max(1, Math.min(...limits)) : undefined
		);
		try {
			this.isHttp2 = yield* this.withProgress(tlsHandshake(this.sys, this.options, limited, url, log, showsBytes));
		} catch (error) {
			if (!(error instanceof NetError)) throw error;
			throw new CurlError(28, `Connection timed out after ${this.sys.machine.sim.now - this.startedAt} milliseconds`);
		}
		this.times.secure = this.sys.machine.sim.now - this.startedAt;
	}

	private *connectToSocket(url: Url, path: string): Process<Connection> {
		yield* this.logVerbose('*', `  Trying ${path}:0...`);
		try {
			const connection = yield* connectToSocket(this.sys.machine.files, joinPath(this.sys.cwd, path));
			yield* this.logVerbose('*', `Connected to ${url.host} (${path}) port ${url.port} (#${this.number})`);
			return connection;
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			this.isRefused = error.code === 'ECONNREFUSED';
			const text = `Failed to connect to ${url.host} port ${url.port} after 0 ms: Couldn't connect to server`;
			for (const line of [`Immediate connect fail for ${path}: ${error.text}`, text]) yield* this.logVerbose('*', line);
			throw new CurlError(7, text);
		}
	}

	private *connect(url: Url): Process<Connection> {
		const socket = this.options.value('unix-socket');
		if (socket !== undefined) return yield* this.connectToSocket(url, socket);
		const { sim } = this.sys.machine;
		const destination = yield* this.resolve(url);
		this.remoteAddress = destination.address;
		yield* this.logVerbose('*', `  Trying ${bracketed(destination.address)}:${url.port}...`);
		const started = sim.now;
		const limits = this.limits();
		const limit = Math.min(KERNEL_CONNECT_MS, ...limits);
		const ownLimit = limits.length > 0 && limit < KERNEL_CONNECT_MS;
		try {
			const connection = yield* this.withProgress(openConnection(this.sys, url, destination, limit, {}));
			this.times.connect = sim.now - this.startedAt;
			yield* this.logVerbose(
				'*',
				`Connected to ${url.host} (${destination.address}) port ${url.port} (#${this.number})`
			);
			return connection;
		} catch (error) {
			if (!(error instanceof NetError)) throw error;
			const ms = sim.now - started;
			this.isRefused = error.kind === 'refused';
			if (error.kind === 'timeout' && ownLimit) {
				const byConnect = this.options.connectTimeoutMs === limit;
				throw new CurlError(
					28,
					byConnect
						? `Failed to connect to ${url.host} port ${url.port} after ${ms} ms: Timeout was reached`
						: `Connection timed out after ${ms} milliseconds`
				);
			}
			const reason = {
				refused: 'Connection refused',
				unreachable: 'No route to host',
				timeout: 'Connection timed out',
				reset: 'Connection reset by peer',
				'no network': 'Network is unreachable',
				'unknown host': 'No route to host'
			}[error.kind];
			const at = `${destination.address} port ${url.port}`;
			const isImmediate = error.kind === 'no network';
			yield* this.logVerbose(
				'*',
				isImmediate
					? `Immediate connect fail for ${destination.address}: ${reason}`
					: `connect to ${at} failed: ${reason}`
			);
			const isTimeout = error.kind === 'timeout';
			const text = `Failed to connect to ${url.host} port ${url.port} after ${ms} ms: ${isTimeout ? 'Timeout was reached' : "Couldn't connect to server"}`;
			yield* this.logVerbose('*', text);
			throw new CurlError(isTimeout ? 28 : 7, text);
		}
	}

	/** Runs `work` and updates the progress meter for the time that it took. */
	private *withProgress<T>(work: Process<T>): Process<T> {
		return yield* this.meter.during(work);
	}

	private *exchange(
		connection: Connection,
		url: Url,
		method: string,
		body: string | undefined,
		isReused: boolean
	): Process<HttpResponse | undefined> {
		const { options } = this;
		try {
			yield* this.send(connection, url, method, body);
			const response = yield* readResponse({
				read: () => this.receive(connection),
				hasBody: method !== 'HEAD',
				onHead: (head) => this.handleHead(head, url),
				onBody: (text, head) => this.handleBody(text, head)
			});
			if (isReused && response.problem === 'empty') {
				yield* this.logVerbose('*', 'Connection died, retrying a fresh connect (retry count: 1)');
				return undefined;
			}
			this.response = response;
			if (options.has('fail') && response.status >= 400) {
				yield* this.logVerbose('*', `The requested URL returned error: ${response.status}`);
				throw new CurlError(22, `The requested URL returned error: ${response.status}`);
			}
			if (response.problem === 'empty') {
				yield* this.logVerbose('*', 'Empty reply from server');
				throw new CurlError(52, 'Empty reply from server');
			}
			if (response.problem === 'garbage') throw new CurlError(1, 'Received HTTP/0.9 when not allowed');
			if (response.problem === 'short')
				throw new CurlError(18, `transfer closed with ${response.missing} bytes remaining to read`);
			if (this.file !== undefined && !this.isFileStarted) yield* this.writeFile('');
			return response;
		} catch (error) {
			if (error instanceof Signal && error.signal === 'SIGPIPE')
				throw new CurlError(23, 'Failure writing output to destination');
			if (error instanceof NetError) throw new CurlError(56, 'Recv failure: Connection reset by peer');
			throw error;
		}
	}

	private *send(connection: Connection, url: Url, method: string, body: string | undefined): Process<void> {
		const headers = yield* this.headersFor(url, body);
		const version = this.options.has('http1.0') ? '1.0' : '1.1';
		const head = [`${method} ${url.path} HTTP/${version}`, ...headers.map(([name, value]) => `${name}: ${value}`)];
		for (const line of this.isHttp2 ? yield* this.http2Head(method, url, headers) : head)
			yield* this.logVerbose('>', line);
		yield* this.logVerbose('>', '');
		const sent = body !== undefined && isChunked(headers) ? chunkedBody(body) : body;
		yield* connection.write(`${head.join('\r\n')}\r\n\r\n${sent ?? ''}`);
		this.meter.uploaded(body === undefined ? 0 : byteLength(body));
	}

	private *headersFor(url: Url, body: string | undefined): Process<Header[]> {
		const { options } = this;
		const isFirstHost = url.origin === this.firstUrl?.origin;
		const user = isFirstHost ? (options.value('user') ?? this.firstUrl?.user) : undefined;
		if (user !== undefined) yield* this.logVerbose('*', `Server auth using Basic with user '${user.split(':')[0]}'`);
		const typed =
			url.host === this.firstUrl?.host ? options.values('cookie').filter((value) => value.includes('=')) : [];
		const given = options.headers.filter(([name]) =>
			/^host$/i.test(name) ? url.host === this.firstUrl?.host : isFirstHost || !/^(authorization|cookie)$/i.test(name)
		);
		const isHost = ([name]: (typeof given)[number]): boolean => name.toLowerCase() === 'host';
		const own = (...headers: typeof given): typeof given =>
			headers.filter(([name]) => !given.some(([other]) => other.toLowerCase() === name.toLowerCase()));
		const hasChunks = isChunked(given.map(([name, value]) => [name, value ?? '']));
		const all = [
			...given.filter(isHost).slice(0, 1),
			...own(
				['Host', url.hostHeader],
				['Authorization', user && `Basic ${base64(user.includes(':') ? user : `${user}:`)}`],
				['User-Agent', (options.value('user-agent') ?? 'curl/7.88.1') || undefined],
				['Accept', '*/*'],
				['Referer', options.value('referer')],
				['Cookie', [...(this.shared.jar?.pairsFor(this.cookieUrl(url)) ?? []), ...typed].join('; ') || undefined]
			),
			...given.filter((header) => !isHost(header)),
			...(body === undefined
				? []
				: own(
						['Content-Length', hasChunks ? undefined : String(byteLength(body))],
						['Content-Type', options.contentType]
					))
		];
		return all.filter((header): header is [string, string] => header[1] !== undefined);
	}

	/** Returns the URL for cookie matching. Like curl, it uses the name in a custom Host header. */
	private cookieUrl(url: Url): Url {
		const named = this.options.headers.find(([name]) => name.toLowerCase() === 'host')?.[1];
		return named && url.host === this.firstUrl?.host ? { ...url, host: named.replace(/:\d+$/, '').toLowerCase() } : url;
	}

	/** Logs the HTTP/2 stream setup, and returns the request lines that -v displays. */
	private *http2Head(method: string, url: Url, headers: readonly Header[]): Process<string[]> {
		const [, ...rest] = headers.map(([name, value]) => [name.toLowerCase(), value] as const);
		const pseudo = [
			[':method', method],
			[':path', url.path],
			[':scheme', 'https'],
			[':authority', url.hostHeader]
		] as const;
		for (const [name, value] of [...pseudo, ...rest]) yield* this.logVerbose('*', `h2h3 [${name}: ${value}]`);
		yield* this.logVerbose('*', 'Using Stream ID: 1 (easy handle 0x55a42524b470)');
		const lines = rest.map(([name, value]) => `${name}: ${value}`);
		return [`${method} ${url.path} HTTP/2`, `Host: ${url.hostHeader}`, ...lines];
	}

	/**
	 * Reads the next chunk of the response.
	 * @throws CurlError if `--max-time` expires, or NetError if the connection fails.
	 */
	private *receive(connection: Connection): Process<string | undefined> {
		if (this.deadline === undefined) return yield* this.withProgress(connection.read());
		const { sim } = this.sys.machine;
		for (;;) {
			const text = connection.poll();
			if (text !== '') return text;
			const left = this.deadline - sim.now;
			if (left <= 0) {
				const ms = sim.now - this.startedAt;
				const out = this.response?.length === undefined ? '' : `out of ${this.response.length} `;
				const message = `Operation timed out after ${ms} milliseconds with ${this.received} ${out}bytes received`;
				yield* this.logVerbose('*', message);
				throw new CurlError(28, message);
			}
			yield* this.withProgress(waitBriefly(left));
		}
	}

	private *handleHead(given: HttpResponse, url: Url): Process<void> {
		const { options, sys } = this;
		const head = this.isHttp2 ? { ...given, lines: http2Lines(given) } : given;
		this.response = head;
		if (this.times.firstByte === 0) this.times.firstByte = sys.machine.sim.now - this.startedAt;
		for (const line of head.lines) yield* this.logVerbose('<', line);
		yield* this.logVerbose('<', '');
		this.meter.expect(head.length);
		for (const [name, value] of head.lines.slice(1).map(parseHeader))
			if (name.toLowerCase() === 'set-cookie') this.shared.jar?.setCookie(value, this.cookieUrl(url));
		const text = `${head.lines.map((line) => `${line}\r\n`).join('')}\r\n`;
		const dump = options.value('dump-header');
		if (dump !== undefined && !(yield* save(sys, dump, text, this.redirects > 0 ? 'append' : 'write')))
			throw new CurlError(23, 'Failed writing received data to disk/application');
		if (options.has('fail') && head.status >= 400) return;
		if (options.has('include') || options.has('head')) yield* this.put(text);
	}

	private *handleBody(text: string, head: HttpResponse): Process<void> {
		const { options } = this;
		if (options.has('fail') && head.status >= 400) return;
		if (options.has('location') && head.location !== undefined && head.status >= 300 && head.status < 400) return;
		const bytes = byteLength(text);
		if (this.file !== undefined || !this.sys.terminal(1)) yield* this.logVerbose('{', `[${bytes} bytes data]`);
		this.received += bytes;
		this.meter.downloaded(bytes);
		yield* this.put(text);
	}

	private *put(text: string): Process<void> {
		if (this.file !== undefined) return yield* this.writeFile(text);
		this.buffered += text;
		// Buffer piped output like C's stdio, so that a short response appears after the progress meter.
		if (this.sys.terminal(1) || this.options.has('no-buffer') || this.buffered.length >= BUFFER_SIZE)
			yield* this.flush();
	}

	private *flush(): Process<void> {
		const text = this.buffered;
		this.buffered = '';
		yield* this.sys.stdout.write(text);
	}

	private *writeFile(text: string): Process<void> {
		const { sys } = this;
		const path = joinPath(sys.cwd, this.file!);
		if (path === '/dev/null') return;
		if (this.options.has('create-dirs')) makeParents(sys, path);
		if (!(yield* save(sys, path, text, this.isFileStarted ? 'append' : 'write')))
			throw new CurlError(23, 'Failure writing output to destination');
		this.isFileStarted = true;
	}

	*writeOut(code: number): Process<void> {
		const given = this.options.value('write-out');
		if (given === undefined) return;
		const format = given.startsWith('@')
			? ((yield* fileText(this.sys, given.slice(1))) ?? '').replace(/\r?\n/g, '')
			: given;
		const location = this.response?.location;
		const url = parseUrl(this.effectiveUrl);
		const seconds = (ms: number): string => (ms / 1000).toFixed(6);
		const total = this.sys.machine.sim.now - this.startedAt;
		const values: Record<string, string> = {
			http_code: String(this.response?.status ?? 0).padStart(3, '0'),
			response_code: String(this.response?.status ?? 0).padStart(3, '0'),
			size_download: String(this.received),
			url_effective: this.effectiveUrl,
			url: this.given,
			remote_ip: this.remoteAddress,
			content_type: this.response?.contentType ?? '',
			num_connects: String(this.connects),
			num_redirects: String(this.redirects),
			exitcode: String(code),
			http_version: this.response ? (this.isHttp2 ? '2' : '1.1') : '0',
			scheme: this.response ? this.effectiveUrl.replace(/:.*/, '').toUpperCase() : '',
			time_total: seconds(total),
			time_connect: seconds(this.times.connect),
			time_starttransfer: seconds(this.times.firstByte),
			time_namelookup: seconds(this.times.lookup),
			time_appconnect: seconds(this.times.secure),
			time_pretransfer: seconds(Math.max(this.times.connect, this.times.secure)),
			redirect_url: (url && location !== undefined && resolveUrl(url, location)?.text) || '',
			remote_port: String(url?.port ?? 0),
			method: this.options.method
		};
		const headers = this.response?.lines.slice(1).map(parseHeader) ?? [];
		const text = format
			.replace(/\\([nrt\\])/g, (_, c: string) => ({ n: '\n', r: '\r', t: '\t', '\\': '\\' })[c]!)
			.replace(/%(?:%|(header)?\{([\w-]+)\})/g, (whole, header: string | undefined, name: string | undefined) => {
				if (name === undefined) return '%';
				const value = header ? (headerOf(headers, name.toLowerCase()) ?? '') : entryOf(values, name);
				if (value === undefined) this.sys.machine.sim.notes.ignored(`curl's variable ${whole}`);
				return value ?? '';
			});
		yield* this.sys.stdout.write(text);
	}
}

function makeParents({ machine }: Sys, path: string): void {
	try {
		machine.files.mkdir(path.replace(/(?<![^/])[^/]*$/, ''), { parents: true });
	} catch (error) {
		// Ignore file errors here, because the following write will fail and report the problem.
		if (!(error instanceof FileError)) throw error;
	}
}

/** Formats a response head as HTTP/2, with lower-case header names and no reason phrase. */
function http2Lines({ status, lines }: HttpResponse): string[] {
	const headers = lines.slice(1).map((line) => line.replace(/^[^:]+/, (name) => name.toLowerCase()));
	return [`HTTP/2 ${status} `, ...headers];
}

/** Sleeps for up to 5 ms between polls. We poll because reads from a connection have no timeout. */
function* waitBriefly(leftMs: number): Process<void> {
	yield* park(new WaitQueue(), Math.max(1, Math.min(5, leftMs)));
}
