import type { Process } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';
import { entryOf } from '../../sim/table.ts';
import { dataOf, fileText, formPart, type DataKind } from './curl-data.ts';

/** Ends a transfer or the program with curl's exit code. */
export class CurlError extends Error {
	override name = 'CurlError';
	/** True to omit the `(code)` prefix from the message. */
	readonly isPlain: boolean;
	/** True to finish the progress meter's line before printing the message. */
	readonly endsLine: boolean;
	constructor(
		readonly code: number,
		message: string,
		how: { isPlain?: boolean; endsLine?: boolean; before?: string } = {}
	) {
		super(how.before === undefined ? message : `${how.before.replace(/^curl: /, '')}curl: (${code}) ${message}`);
		this.isPlain = (how.isPlain ?? false) || how.before !== undefined;
		this.endsLine = how.endsLine ?? true;
	}
}

export interface CurlOptions {
	urls: string[];
	/** The output file for each URL. `undefined` means stdout, and '' means the file name from the URL (-O). */
	outputs: (string | undefined)[];
	method: string;
	body: string | undefined;
	contentType: string | undefined;
	/** Custom request headers. An undefined value suppresses the header, as in `-H 'Accept:'`. */
	headers: [string, string | undefined][];
	maxTimeMs: number | undefined;
	connectTimeoutMs: number | undefined;
	warnings: string[];
	has(name: OptionName): boolean;
	/** Returns the value of the option's last occurrence. */
	value(name: OptionName): string | undefined;
	values(name: OptionName): string[];
}

/** Maps each long option to its short letter, if any. The suffix `:` marks a string value, and `#` a numeric value. */
const OPTIONS = {
	basic: '',
	cacert: ':',
	compressed: '',
	'connect-timeout': '#',
	'connect-to': ':',
	cookie: 'b:',
	'cookie-jar': 'c:',
	'create-dirs': '',
	data: 'd:',
	'data-ascii': ':',
	'data-binary': ':',
	'data-raw': ':',
	'data-urlencode': ':',
	disable: 'q',
	'dump-header': 'D:',
	fail: 'f',
	'fail-with-body': '',
	form: 'F:',
	'form-string': ':',
	get: 'G',
	globoff: 'g',
	head: 'I',
	header: 'H:',
	help: 'h',
	'http1.0': '0',
	'http1.1': '',
	include: 'i',
	insecure: 'k',
	ipv4: '4',
	ipv6: '6',
	json: ':',
	location: 'L',
	'max-redirs': '#',
	'max-time': 'm#',
	'no-buffer': 'N',
	'no-keepalive': '',
	'no-progress-meter': '',
	noproxy: ':',
	output: 'o:',
	'path-as-is': '',
	referer: 'e:',
	'remote-name': 'O',
	request: 'X:',
	resolve: ':',
	retry: '#',
	'retry-all-errors': '',
	'retry-connrefused': '',
	'retry-delay': '#',
	'retry-max-time': '#',
	'show-error': 'S',
	silent: 's',
	'tlsv1.2': '',
	'tlsv1.3': '',
	'unix-socket': ':',
	'upload-file': 'T:',
	url: ':',
	user: 'u:',
	'user-agent': 'A:',
	verbose: 'v',
	version: 'V',
	'write-out': 'w:'
} as const;
type OptionName = keyof typeof OPTIONS;
const NAMES = Object.keys(OPTIONS) as OptionName[];
const DATA: readonly string[] = [
	'data',
	'data-ascii',
	'data-raw',
	'data-binary',
	'data-urlencode',
	'json'
] satisfies DataKind[];

/** Matches real curl options that we don't simulate. */
const UNSIMULATED =
	/^(--(anyauth|capath|cert(-\w+)?|ciphers|config|continue-at|digest|dns-\w+|fail-early|http(0\.9|2|2-prior-knowledge|3)|interface|keepalive-time|key|limit-rate|local-port|location-trusted|max-filesize|netrc(-\w+)?|next|ntlm|oauth2-bearer|output-dir|parallel(-\w+)?|post30[123]|progress-bar|proto(-\w+)?|proxy(-[\w-]+)?|range|raw|remote-(header-name|name-all|time)|socks\w+|speed-\w+|stderr|tls-max|tlsv1(\.[01])?|trace(-\w+)?|url-query)|-[xErKCnRtyYzZJU1#:])$/;

/**
 * Parses curl's command line.
 * @throws CurlError if an option is invalid.
 */
export function* parseCurlOptions(sys: Sys): Process<CurlOptions> {
	const given = parseArguments(sys.argv.slice(1));
	const values = (name: OptionName): string[] => given.flatMap(([other, value]) => (other === name ? [value] : []));
	const value = (name: OptionName): string | undefined => values(name).at(-1);
	const has = (name: OptionName): boolean => value(name) !== undefined;
	const ms = (name: OptionName): number | undefined => Math.round(Number(value(name)) * 1000) || undefined;
	const files = given.flatMap(([name, file]) => (name === 'output' || name === 'remote-name' ? [file] : []));
	// One -o applies to all URLs of a glob. In its file name, #1 stands for the value of the first glob.
	const transfers = values('url').flatMap((pattern, i) =>
		(has('globoff') ? [{ url: pattern, parts: [] }] : expandGlob(pattern)).map(({ url, parts }) => ({
			url,
			output: files[i]?.replace(/#(\d+)/g, (whole, n: string) => parts[Number(n) - 1] ?? whole)
		}))
	);
	const options: CurlOptions = {
		urls: transfers.map(({ url }) => url),
		outputs: transfers.map(({ output }) => output),
		method: 'GET',
		body: undefined,
		contentType: undefined,
		headers: has('json')
			? [
					['Content-Type', 'application/json'],
					['Accept', 'application/json']
				]
			: [],
		maxTimeMs: ms('max-time'),
		connectTimeoutMs: ms('connect-timeout'),
		warnings: [],
		has,
		value,
		values
	};
	if (has('help') || has('version')) return options;
	if (options.urls.length === 0)
		throw new CurlError(
			2,
			sys.argv.length === 1 ? "try 'curl --help' or 'curl --manual' for more information" : 'no URL specified!',
			{ isPlain: sys.argv.length === 1 }
		);
	for (const header of values('header')) {
		const text = header.startsWith('@') ? ((yield* fileText(sys, header.slice(1))) ?? '') : header;
		for (const line of text.split(/\r?\n/)) {
			const colon = line.indexOf(':');
			if (colon > 0) options.headers.push([line.slice(0, colon), line.slice(colon + 1).trim() || undefined]);
			else if (line.endsWith(';')) options.headers.push([line.slice(0, -1), '']);
		}
	}
	yield* readBody(sys, given, options);
	if (has('get') && options.body !== undefined) {
		const query = options.body;
		options.urls = options.urls.map((url) => url + (url.includes('?') ? '&' : '?') + query);
		options.body = undefined;
	}
	const usual = has('head') ? 'HEAD' : has('upload-file') ? 'PUT' : options.body !== undefined ? 'POST' : 'GET';
	options.method = value('request') ?? usual;
	return options;
}

type ParsedOption = [name: OptionName, value: string];

function parseArguments(args: readonly string[]): ParsedOption[] {
	const given: ParsedOption[] = [];
	for (let i = 0; i < args.length; i++) {
		const arg = args[i]!;
		if (!/^-./.test(arg)) given.push(['url', arg]);
		if (!/^-./.test(arg) || arg === '--') continue;
		const isLong = arg.startsWith('--');
		for (let j = 1; j < arg.length; j++) {
			const flag = isLong ? arg : `-${arg[j]}`;
			if (UNSIMULATED.test(flag)) throw new CurlError(2, `swarmlab does not simulate ${flag}`, { isPlain: true });
			const name = isLong ? (arg.slice(2) as OptionName) : NAMES.find((each) => OPTIONS[each][0] === arg[j]);
			const form = name && entryOf<string>(OPTIONS, name);
			if (!name || form === undefined) throw new CurlError(2, `option ${arg}: is unknown`);
			const takesValue = /[:#]/.test(form);
			const value = !takesValue ? '' : (!isLong && arg.slice(j + 1)) || args[++i];
			if (value === undefined) throw new CurlError(2, `option ${arg}: requires parameter`);
			if (form.includes('#') && !/^(?:\d*\.)?\d+$/.test(value) && !(name === 'max-redirs' && value === '-1'))
				throw new CurlError(2, `option ${flag}: expected a proper numerical parameter`);
			given.push([name, value]);
			if (takesValue || isLong) break;
		}
	}
	return given;
}

function* readBody(sys: Sys, given: readonly ParsedOption[], options: CurlOptions): Process<void> {
	const unreadable = new CurlError(26, '(26) Failed to open/read local data from file/application');
	const parts: string[] = [];
	for (const [name, value] of given) {
		if (DATA.includes(name)) {
			const before = options.body === undefined ? '' : options.body + (name === 'json' ? '' : '&');
			options.body = before + (yield* dataOf(sys, name as DataKind, value, options.warnings));
			options.contentType = 'application/x-www-form-urlencoded';
		} else if (name === 'form' || name === 'form-string') {
			if (!value.includes('=')) throw new CurlError(2, 'option -F: is badly used here');
			const part = yield* formPart(sys, value, name === 'form-string');
			if (part === undefined) throw unreadable;
			parts.push(part);
		} else if (name === 'upload-file') {
			options.body = yield* fileText(sys, value);
			if (options.body === undefined) throw unreadable;
			options.urls = options.urls.map((url) => (url.endsWith('/') ? url + value.replace(/^.*\//m, '') : url));
		}
	}
	if (parts.length === 0) return;
	const boundary = '-'.repeat(24) + sys.machine.rng.hex(16);
	options.body = `${parts.map((part) => `--${boundary}\r\n${part}\r\n`).join('')}--${boundary}--\r\n`;
	options.contentType = `multipart/form-data; boundary=${boundary}`;
}

/** Expands curl's URL globs, such as `http://x/[1-3]` and `http://x/{a,b}`. */
function expandGlob(url: string, parts: string[] = []): { url: string; parts: string[] }[] {
	const glob = /\[(\d+)-(\d+)\]|\{([^{}]*)\}/.exec(url);
	if (!glob) return [{ url, parts }];
	const [whole, from = '', to, list] = glob;
	const length = Math.min(1000, Number(to) - Number(from) + 1);
	const choices =
		list?.split(',') ?? Array.from({ length }, (_, i) => String(Number(from) + i).padStart(from.length, '0'));
	return choices.flatMap((part) =>
		expandGlob(
			url.replace(whole, () => part),
			[...parts, part]
		)
	);
}
