import { byteLength } from '../../sim/utf8.ts';
import { requireMemory, nest } from '../../sim/limits/limits.ts';
import { sha256Hex } from '../../formats/sha256.ts';
import { entryOf } from '../../sim/table.ts';
import { logDate } from '../../formats/http/server.ts';
import { basicCredentials } from '../common/proxy/passwords.ts';
import { headerOf } from '../../formats/http/message.ts';
import type { VariableMap } from './config.ts';
import { WORKER_PID } from './error-log.ts';
import type { Request } from './request.ts';
import { memoized } from '../../sim/memo.ts';

const VARIABLE = /\$(?:([1-9])|\{(\w+)\}|(\w+))/g;

const wallMs = ({ visit }: Request): number => visit.sys.machine.sim.wallMs;

const VARIABLES: Readonly<Record<string, (request: Request) => string | number | undefined>> = {
	args: ({ args }) => args,
	body_bytes_sent: ({ response, http }) => (http.method === 'HEAD' ? 0 : byteLength(response?.body ?? '')),
	connection: ({ visit }) => visit.number,
	content_length: ({ http }) => http.headers.get('content-length'),
	content_type: ({ http }) => http.headers.get('content-type'),
	document_root: ({ root }) => root,
	document_uri: ({ uri }) => uri,
	host: ({ host, server }) => host || server.names[0]!.text,
	hostname: ({ visit }) => visit.sys.hostname,
	https: ({ visit }) => (visit.client.tls ? 'on' : ''),
	is_args: ({ args }) => (args === '' ? '' : '?'),
	msec: (request) => (wallMs(request) / 1000).toFixed(3),
	nginx_version: ({ config }) => config.version,
	pid: () => WORKER_PID,
	proxy_add_x_forwarded_for: ({ http, visit }) =>
		[http.headers.get('x-forwarded-for') ?? [], visit.client.remote].flat().join(', '),
	query_string: ({ args }) => args,
	remote_addr: ({ visit }) => visit.client.remote,
	remote_user: ({ http }) => basicCredentials(http.headers.get('authorization'))?.user,
	request: ({ http, visit }) => `${http.method} ${http.target} ${visit.client.versionOf(http)}`,
	request_body: ({ http }) => http.body || undefined,
	request_filename: (request) => request.fileOf(request.uri),
	request_id: ({ visit, startedMs }) => sha256Hex(`${visit.sys.hostname} ${visit.number} ${startedMs}`).slice(0, 32),
	request_method: ({ method }) => method,
	request_time: ({ visit, startedMs }) => ((visit.sys.machine.sim.now - startedMs) / 1000).toFixed(3),
	request_uri: ({ http }) => http.target,
	scheme: ({ visit }) => (visit.client.tls ? 'https' : 'http'),
	server_addr: ({ visit: { sys, client } }) => {
		const network = client.remote.replace(/(?<!\d)\d+$/, '');
		return network === '127.0.0.'
			? '127.0.0.1'
			: (sys.addresses().find((own) => own.startsWith(network)) ?? sys.addresses().at(-1));
	},
	server_name: ({ server }) => server.names[0]!.text,
	server_port: ({ visit }) => visit.port,
	server_protocol: ({ http, visit }) => visit.client.versionOf(http),
	ssl_protocol: ({ visit }) => visit.client.tls && 'TLSv1.3',
	ssl_server_name: ({ visit }) => visit.client.tls?.serverName,
	status: ({ response }) => response?.status,
	time_iso8601: (request) => `${new Date(wallMs(request)).toISOString().slice(0, 19)}+00:00`,
	time_local: (request) => logDate(wallMs(request)),
	uri: ({ uri }) => uri
};

/** Variables that `proxy_pass` sets when it forwards a request. */
const PROXY_VARIABLES = /^(proxy_(host|port)|upstream_(addr|status|response_time))$/;
const PREFIXED = /^(http|sent_http|arg|cookie)_(.+)/;
/** Variables that exist in the official image but aren't simulated. */
const UNSIMULATED_VARIABLES = [
	/^(ssl|upstream|tcpinfo|proxy_protocol|realip|connections?|fastcgi|geoip|limit|sent_trailer|date|secure_link|uid|slice)(_|$)/,
	/^(binary_remote_addr|bytes_sent|gzip_ratio|http[23]|invalid_referer|is_request_port|pipe|realpath_root|remote_port)$/,
	/^(request_(body_file|completion|length|port)|(ancient|modern)_browser|msie)$/
];

/** Returns whether a built-in variable is simulated, or undefined if nginx has no such variable. */
export function kindOfVariable(name: string): 'simulated' | 'not simulated' | undefined {
	if (entryOf(VARIABLES, name) || PROXY_VARIABLES.test(name) || PREFIXED.test(name)) return 'simulated';
	return UNSIMULATED_VARIABLES.some((pattern) => pattern.test(name)) ? 'not simulated' : undefined;
}

export function variablesIn(text: string): string[] {
	return [...text.matchAll(VARIABLE)].flatMap(([, , braced, bare]) => (braced ?? bare)?.toLowerCase() ?? []);
}

/**
 * Substitutes nginx variables in `text`.
 * @param format converts each value to text; it receives undefined for an unset variable
 */
export function expand(text: string, request: Request, format = (value?: string): string => value ?? ''): string {
	if (!text.includes('$')) return text;
	let size = text.length;
	const { parts, end } = templateOf(text);
	let expanded = '';
	for (const { before, read } of parts) {
		const value = format(read(request));
		requireMemory((size += value.length));
		expanded += before + value;
	}
	return expanded + end;
}

type Reader = (request: Request) => string | undefined;

/** Splits a string into its variables and the literal text around them. */
const templateOf = memoized((text: string) => {
	let at = 0;
	const parts = [...text.matchAll(VARIABLE)].map((match) => {
		const [whole, digit, braced, bare] = match;
		const before = text.slice(at, match.index);
		at = match.index + whole.length;
		const read: Reader = digit ? ({ captures }) => captures[Number(digit)] : readerOf(braced ?? bare!);
		return { before, read };
	});
	return { parts, end: text.slice(at) };
});

function readerOf(written: string): Reader {
	const name = written.toLowerCase();
	const builtIn = builtInReader(name);
	return (request) => {
		if (request.variables.size + request.config.maps.size === 0) return builtIn(request);
		const own = request.variables.get(written) ?? request.variables.get(name);
		if (own !== undefined) return own;
		const map = request.config.maps.get(written);
		if (!map) return builtIn(request);
		// Set the variable to '' first, so that a map that refers to itself doesn't recurse forever.
		request.variables.set(name, '');
		request.variables.set(
			name,
			nest(() => evaluateMap(map, request))
		);
		return request.variables.get(name);
	};
}

function builtInReader(name: string): Reader {
	const [, prefix, rest = ''] = PREFIXED.exec(name) ?? [];
	const header = rest.replaceAll('_', '-');
	const variable = entryOf(VARIABLES, name);
	if (prefix === 'http') return ({ http }) => http.headers.get(header);
	if (prefix === 'sent_http') return ({ response }) => headerOf(response?.headers ?? [], header);
	if (prefix === undefined) return (request) => variable?.(request)?.toString();
	return ({ args, http }) => {
		const pairs = prefix === 'arg' ? args.split('&') : (http.headers.get('cookie') ?? '').split(/; */);
		return pairs.find((pair) => pair.toLowerCase().startsWith(`${rest}=`))?.slice(rest.length + 1);
	};
}

function evaluateMap({ source, entries }: VariableMap, request: Request): string {
	const text = expand(source, request);
	const entry =
		entries.find(({ key, pattern }) => !pattern && key.toLowerCase() === text.toLowerCase()) ??
		entries.find(({ pattern }) => pattern && request.matches(pattern, text)) ??
		entries.find(({ key }) => key === 'default');
	return expand(entry?.value ?? '', request);
}
