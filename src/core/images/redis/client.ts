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
const OURS = /^ERR swarmlab /;
const WITH_VALUE = /^(-h|-p|-a|--pass|--user|-n|-u|-r|-i|-t)$/;
const WITHOUT_VALUE = /^(-x|-e|-c|--raw|--no-raw|--no-auth-warning|--json)$/;
const UNSIMULATED =
	/^(-s|-d|-D|-X|-2|-3|--(askpass|bigkeys|memkeys|hotkeys|cluster|csv|eval|functions-rdb|help|intrinsic-latency|latency\S*|ldb\S*|lru-test|pattern|pipe\S*|quoted-input|rdb|replica|scan|sni|stat|tls\S*|verbose|cacert\S*|cert|key|insecure|show-pushes|json))$/;

interface Given {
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
	const say = (text: string): Process<void> => sys.stderr.write(`${text}\n`);
	const given = parseOptions(sys.argv.slice(1), sys.env);
	if (typeof given === 'string') {
		if (given === '--version') {
			yield* sys.stdout.write(`redis-cli ${sys.env.get('REDIS_VERSION') ?? '8.0.2'}\n`);
			return 0;
		}
		yield* say(
			UNSIMULATED.test(given)
				? `redis-cli: swarmlab does not simulate ${given}`
				: `Unrecognized option or bad number of args for: '${given}'`
		);
		return 1;
	}
	const { host, port, words } = given;
	if (given.password !== undefined && !given.isSilent)
		yield* say("Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.");
	const { net, hostname } = sys.machine;
	let connection: Connection;
	try {
		const to = net.find(host, hostname)?.name;
		if (to === undefined) {
			yield* say(`Could not connect to Redis at ${host}:${port}: Name or service not known`);
			return 1;
		}
		connection = yield* asConnection(net, net.connect(hostname, to, `tcp/${port}`));
	} catch (error) {
		if (!(error instanceof NetError)) throw error;
		yield* say(
			`Could not connect to Redis at ${host}:${port}: ${error.kind === 'timeout' ? 'Connection timed out' : 'Connection refused'}`
		);
		return 1;
	}
	const client = new Client(sys, connection, given);
	const code = words.length > 0 ? yield* client.once() : yield* client.converse();
	connection.close();
	return code;
}

function parseOptions(argv: readonly string[], env: ReadonlyMap<string, string>): Given | string {
	const variable = env.get('REDISCLI_AUTH');
	const given: Given = {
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
			if (option === '-x') given.readsLast = true;
			if (option === '-e') given.failsOnError = true;
			if (option === '--no-auth-warning') given.isSilent = true;
			if (option.endsWith('raw')) given.isRaw = option === '--raw';
			continue;
		}
		const value = argv[++i];
		if (value === undefined) return option;
		if (option === '-h') given.host = value;
		else if (option === '-p') given.port = Number(value);
		else if (option === '-n') given.database = Number(value);
		else if (option === '-r') given.times = Number(value);
		else if (option === '--user') given.user = value;
		else if (option === '-a' || option === '--pass')
			Object.assign(given, { password: value, isSilent: given.isSilent && variable === undefined });
		else if (option === '-u') {
			const [, user, password, host, port, database] =
				/^rediss?:\/\/(?:([^:@]*):([^@]*)@)?([^:/]+)(?::(\d+))?(?:\/(\d+))?/.exec(value) ?? [];
			if (host === undefined) return option;
			given.host = host;
			given.port = Number(port ?? PORT);
			given.database = Number(database ?? 0);
			if (password !== undefined) Object.assign(given, { user, password });
		}
	}
	given.words = argv.slice(i);
	return given;
}

class Client {
	private database = 0;

	constructor(
		private readonly sys: Sys,
		private readonly connection: Connection,
		private readonly given: Given
	) {}

	/** Runs the command given on the command line. */
	*once(): Process<number> {
		const { given, sys } = this;
		yield* this.prepare();
		const last = given.readsLast ? yield* readAll(sys.stdin) : '';
		let code = 0;
		for (let i = 0; i < given.times; i++)
			code = yield* this.run(given.readsLast ? [...given.words, last] : given.words);
		return code;
	}

	/** Runs commands from stdin, one per line. Shows a prompt if stdin is a terminal. */
	*converse(): Process<number> {
		const { sys } = this;
		yield* this.prepare();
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
	private *prepare(): Process<void> {
		const { user, password, database } = this.given;
		if (password !== undefined) {
			const reply = yield* this.ask(user === undefined ? ['AUTH', password] : ['AUTH', user, password]);
			if (reply.type === 'error') yield* this.sys.stderr.write(`AUTH failed: ${reply.text}\n`);
		}
		if (database === 0) return;
		const reply = yield* this.ask(['SELECT', String(database)]);
		if (reply.type === 'error') yield* this.sys.stderr.write(`SELECT ${database} failed: ${reply.text}\n`);
		else this.database = database;
	}

	private *run(words: readonly string[]): Process<number> {
		const { sys, given } = this;
		const reply = yield* this.ask(words);
		if (reply.type === 'error' && (OURS.test(reply.text) || given.failsOnError)) {
			yield* sys.stderr.write(`${reply.text.replace(OURS, 'swarmlab ')}\n`);
			return 1;
		}
		if (words[0]?.toUpperCase() === 'SELECT' && reply.type === 'status') this.database = Number(words[1]);
		const isRaw = given.isRaw ?? sys.terminal(1) === undefined;
		// Like redis-cli, print INFO's multi-line reply without quoting.
		const isText = words[0]?.toUpperCase() === 'INFO' && reply.type === 'bulk';
		yield* sys.stdout.write(isText ? (reply.text ?? '') : isRaw ? printReply(reply) : showReply(reply));
		return 0;
	}

	private *ask(words: readonly string[]): Process<Reply> {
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
function printReply(reply: Reply): string {
	switch (reply.type) {
		case 'integer':
			return `${reply.value}\n`;
		case 'array':
			return reply.items.length === 0 ? '\n' : reply.items.map(printReply).join('');
		case 'bulk':
			return `${reply.text ?? ''}\n`;
		case 'error':
			return `${reply.text}\n\n`;
		default:
			return `${reply.text}\n`;
	}
}

/** Formats a reply for a terminal, with type labels, quoted strings and numbered list items. */
function showReply(reply: Reply): string {
	switch (reply.type) {
		case 'integer':
			return `(integer) ${reply.value}\n`;
		case 'array': {
			const width = String(reply.items.length).length;
			return reply.items.length === 0
				? '(empty array)\n'
				: reply.items.map((item, i) => `${String(i + 1).padStart(width)}) ${showReply(item)}`).join('');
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
