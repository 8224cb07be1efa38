import { asConnection } from '../../sim/net/journey.ts';
import { NetError, type Connection } from '../../sim/net/connection.ts';
import type { Process } from '../../sim/process.ts';
import { lineBuffered, readAll } from '../../sim/stream.ts';
import type { Sys } from '../../sim/sys.ts';
import { byteLength } from '../../sim/utf8.ts';
import type { Reply } from './commands.ts';
import { encodeCommand, parseReply, splitWords } from './protocol.ts';

const PORT = 6379;
/** Matches errors about unsimulated features. Unlike real Redis errors, they always make redis-cli exit with 1. */
const UNSIMULATED_ERROR = /^ERR swarmlab /;
const WITH_VALUE = /^(-h|-p|-a|--pass|--user|-n|-u|-r|-i|-t)$/;
const WITHOUT_VALUE = /^(-x|-e|-c|--raw|--no-raw|--no-auth-warning|--json)$/;
const UNSIMULATED =
	/^(-s|-d|-D|-X|-2|-3|--(askpass|bigkeys|memkeys|hotkeys|cluster|csv|eval|functions-rdb|help|intrinsic-latency|latency\S*|ldb\S*|lru-test|pattern|pipe\S*|quoted-input|rdb|replica|scan|sni|stat|tls\S*|verbose|cacert\S*|cert|key|insecure|show-pushes|json))$/;

interface CliOptions {
	host: string;
	port: number;
	user: string | undefined;
	password: string | undefined;
	database: number;
	/** How many times to run the command (-r). */
	times: number;
	isRaw: boolean | undefined;
	/** True if the last argument is read from stdin (-x). */
	readsLast: boolean;
	/** True if an error reply causes a non-zero exit code (-e). */
	failsOnError: boolean;
	isSilent: boolean;
	words: string[];
}

/** Runs `redis-cli`, either on a machine or in a container. */
export function* runRedisCli(sys: Sys): Process<number> {
	const printError = (text: string): Process<void> => sys.stderr.write(`${text}\n`);
	const options = parseOptions(sys.argv.slice(1), sys.env);
	if (typeof options === 'string') {
		if (options === '--version') {
			yield* sys.stdout.write(`redis-cli ${sys.env.get('REDIS_VERSION') ?? '8.0.2'}\n`);
			return 0;
		}
		yield* printError(
			UNSIMULATED.test(options)
				? `redis-cli: swarmlab does not simulate ${options}`
				: `Unrecognized option or bad number of args for: '${options}'`
		);
		return 1;
	}
	const { host, port, words } = options;
	if (options.password !== undefined && !options.isSilent)
		yield* printError(
			"Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe."
		);
	const { net, hostname } = sys.machine;
	let connection: Connection;
	try {
		const to = net.find(host, hostname)?.name;
		if (to === undefined) {
			yield* printError(`Could not connect to Redis at ${host}:${port}: Name or service not known`);
			return 1;
		}
		connection = yield* asConnection(net, net.connect(hostname, to, `tcp/${port}`));
	} catch (error) {
		if (!(error instanceof NetError)) throw error;
		yield* printError(
			`Could not connect to Redis at ${host}:${port}: ${error.kind === 'timeout' ? 'Connection timed out' : 'Connection refused'}`
		);
		return 1;
	}
	const client = new Client(sys, connection, options);
	const code = words.length > 0 ? yield* client.runOnce() : yield* client.runRepl();
	connection.close();
	return code;
}

function parseOptions(argv: readonly string[], env: ReadonlyMap<string, string>): CliOptions | string {
	const variable = env.get('REDISCLI_AUTH');
	const options: CliOptions = {
		host: '127.0.0.1', port: PORT, user: undefined, password: variable, database: 0, times: 1, isRaw: undefined, readsLast: false,
		failsOnError: false, isSilent: variable !== undefined, words: []
	}; // prettier-ignore
	let i = 0;
	for (; argv[i]?.startsWith('-'); i++) {
		const option = argv[i]!;
		if (option === '--version' || option === '-v') return '--version';
		if (!WITH_VALUE.test(option) && !WITHOUT_VALUE.test(option)) return option;
		if (!WITH_VALUE.test(option)) {
			if (option === '--json') return option;
			if (option === '-x') options.readsLast = true;
			if (option === '-e') options.failsOnError = true;
			if (option === '--no-auth-warning') options.isSilent = true;
			if (option.endsWith('raw')) options.isRaw = option === '--raw';
			continue;
		}
		const value = argv[++i];
		if (value === undefined) return option;
		if (option === '-h') options.host = value;
		else if (option === '-p') options.port = Number(value);
		else if (option === '-n') options.database = Number(value);
		else if (option === '-r') options.times = Number(value);
		else if (option === '--user') options.user = value;
		else if (option === '-a' || option === '--pass')
			Object.assign(options, { password: value, isSilent: options.isSilent && variable === undefined });
		else if (option === '-u') {
			const [, user, password, host, port, database] =
				/^rediss?:\/\/(?:([^:@]*):([^@]*)@)?([^:/]+)(?::(\d+))?(?:\/(\d+))?/.exec(value) ?? [];
			if (host === undefined) return option;
			options.host = host;
			options.port = Number(port ?? PORT);
			options.database = Number(database ?? 0);
			if (password !== undefined) Object.assign(options, { user, password });
		}
	}
	options.words = argv.slice(i);
	return options;
}

class Client {
	private database = 0;

	constructor(
		private readonly sys: Sys,
		private readonly connection: Connection,
		private readonly given: CliOptions
	) {}

	/** Runs the command given on the command line. */
	*runOnce(): Process<number> {
		const { given: options, sys } = this;
		yield* this.handshake();
		const last = options.readsLast ? yield* readAll(sys.stdin) : '';
		let code = 0;
		for (let i = 0; i < options.times; i++)
			code = yield* this.run(options.readsLast ? [...options.words, last] : options.words);
		return code;
	}

	/** Runs commands from stdin, one per line. Shows a prompt if stdin is a terminal. */
	*runRepl(): Process<number> {
		const { sys } = this;
		yield* this.handshake();
		const input = lineBuffered(sys.stdin);
		let rest = '';
		let code = 0;
		for (;;) {
			yield* sys.stdout.write(this.prompt());
			let end = rest.indexOf('\n');
			while (end < 0) {
				const chunk = yield* input.read();
				if (chunk === undefined) break;
				rest += chunk;
				end = rest.indexOf('\n');
			}
			if (end < 0 && rest === '') return code;
			const words = splitWords(end < 0 ? rest : rest.slice(0, end));
			rest = end < 0 ? '' : rest.slice(end + 1);
			if (!words) yield* sys.stdout.write('Invalid argument(s)\n');
			else if (/^(quit|exit)$/i.test(words[0] ?? '')) return code;
			else if (words.length > 0) code = Math.max(code, yield* this.run(words));
		}
	}

	private prompt(): string {
		if (!this.sys.terminal(0)) return '';
		return `${this.given.host}:${this.given.port}${this.database === 0 ? '' : `[${this.database}]`}> `;
	}

	/** Sends AUTH and SELECT if the options require them. */
	private *handshake(): Process<void> {
		const { user, password, database } = this.given;
		if (password !== undefined) {
			const reply = yield* this.send(user === undefined ? ['AUTH', password] : ['AUTH', user, password]);
			if (reply.type === 'error') yield* this.sys.stderr.write(`AUTH failed: ${reply.text}\n`);
		}
		if (database === 0) return;
		const reply = yield* this.send(['SELECT', String(database)]);
		if (reply.type === 'error') yield* this.sys.stderr.write(`SELECT ${database} failed: ${reply.text}\n`);
		else this.database = database;
	}

	private *run(words: readonly string[]): Process<number> {
		const { sys, given: options } = this;
		const reply = yield* this.send(words);
		if (reply.type === 'error' && (UNSIMULATED_ERROR.test(reply.text) || options.failsOnError)) {
			yield* sys.stderr.write(`${reply.text.replace(UNSIMULATED_ERROR, 'swarmlab ')}\n`);
			return 1;
		}
		if (words[0]?.toUpperCase() === 'SELECT' && reply.type === 'status') this.database = Number(words[1]);
		const isRaw = options.isRaw ?? sys.terminal(1) === undefined;
		// Like redis-cli, print INFO's multi-line reply without quoting.
		const isText = words[0]?.toUpperCase() === 'INFO' && reply.type === 'bulk';
		yield* sys.stdout.write(isText ? (reply.text ?? '') : isRaw ? formatRaw(reply) : formatForTerminal(reply));
		return 0;
	}

	private *send(words: readonly string[]): Process<Reply> {
		yield* this.connection.write(encodeCommand(words));
		let buffer = '';
		for (;;) {
			const chunk = yield* this.connection.read();
			if (chunk === undefined) return { type: 'error', text: 'Error: Server closed the connection' };
			buffer += chunk;
			const parsed = parseReply(buffer);
			if (parsed) return parsed.reply;
		}
	}
}

/** Formats a reply in redis-cli's raw mode, the default when stdout isn't a terminal. */
function formatRaw(reply: Reply): string {
	switch (reply.type) {
		case 'integer':
			return `${reply.value}\n`;
		case 'array':
			return reply.items.length === 0 ? '\n' : reply.items.map(formatRaw).join('');
		case 'bulk':
			return `${reply.text ?? ''}\n`;
		case 'error':
			return `${reply.text}\n\n`;
		default:
			return `${reply.text}\n`;
	}
}

/** Formats a reply for a terminal, with type labels, quoted strings and numbered list items. */
function formatForTerminal(reply: Reply): string {
	switch (reply.type) {
		case 'integer':
			return `(integer) ${reply.value}\n`;
		case 'array': {
			const width = String(reply.items.length).length;
			return reply.items.length === 0
				? '(empty array)\n'
				: reply.items.map((item, i) => `${String(i + 1).padStart(width)}) ${formatForTerminal(item)}`).join('');
		}
		case 'bulk':
			return reply.text === undefined ? '(nil)\n' : `${quote(reply.text)}\n`;
		case 'error':
			return `(error) ${reply.text}\n`;
		default:
			return `${reply.text}\n`;
	}
}

/** Quotes a string like redis-cli, escaping non-printable and non-ASCII bytes as \xNN. */
function quote(text: string): string {
	const escapes: Readonly<Record<string, string>> = { '\n': '\\n', '\t': '\\t', '\r': '\\r', '"': '\\"', '\\': '\\\\' };
	const show = (c: string): string => {
		if (Object.hasOwn(escapes, c)) return escapes[c]!;
		return c >= ' ' && c <= '~'
			? c
			: utf8(c)
					.map((byte) => `\\x${byte.toString(16).padStart(2, '0')}`)
					.join('');
	};
	return `"${[...text].map(show).join('')}"`;
}

function utf8(c: string): number[] {
	const code = c.codePointAt(0)!;
	const length = byteLength(c);
	if (length === 1) return [code];
	const rest = Array.from({ length: length - 1 }, (_, i) => 0x80 | ((code >> (6 * (length - 2 - i))) & 0x3f));
	return [((0xff00 >> length) & 0xff) | (code >> (6 * (length - 1))), ...rest];
}
