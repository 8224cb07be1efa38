import { FileError } from '../../sim/fs/files.ts';
import { joinPath } from '../../sim/fs/paths.ts';
import type { Process } from '../../sim/process.ts';
import { lineBuffered } from '../../sim/stream.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import type { QueryResult } from '../common/sql/database.ts';
import { splitStatements } from '../common/sql/tokens.ts';
import { getopt, type Options, type OptionTable } from '../../formats/getopt.ts';
import { listing } from './catalog.ts';
import { PostgresConnection, targetOf, type Target } from './connection.ts';
import { formatTable, type Format } from './layout.ts';
import type { PostgresError } from './errors.ts';

const OPTIONS: OptionTable = {
	short: 'c:f:d:h:p:U:v:F:lqtAxXwW1bVaeEsSnL:o:P:R:T:H?z0',
	long: {
		command: 'c', file: 'f', dbname: 'd', host: 'h', port: 'p', username: 'U', set: 'v', variable: 'v', list: 'l', quiet: 'q',
		'tuples-only': 't', 'no-align': 'A', expanded: 'x', 'no-psqlrc': 'X', 'no-password': 'w', password: 'W', 'field-separator': 'F',
		'single-transaction': '1', version: 'V', 'echo-all': 'a', 'echo-queries': 'e', 'echo-errors': 'b', html: 'H', output: 'o', pset: 'P'
	}
}; // prettier-ignore
const UNSIMULATED = /[aeEsSLoPRTHz0]/;
/** Real psql backslash commands that aren't simulated. */
const UNSIMULATED_COMMANDS =
	/^(\?|!|a|C|H|T|bind|cd|copy|copyright|crosstabview|d\w*|e|ef|ev|echo|elif|else|encoding|endif|errverbose|f|g|gdesc|gexec|gset|gx|h|help|i|if|ir|list|lo_\w+|o|p|password|print|prompt|pset|qecho|r|reset|s|set|setenv|sf|sv|sv|t|timing|unset|w|warn|watch|z)\+?$/;

/** Exit codes, from the psql manual. */
const FAILED = 1;
const NO_CONNECTION = 2;
const SCRIPT_STOPPED = 3;

/**
 * Runs `psql`.
 * @param version the image's PostgreSQL version, such as '18.6'
 */
export function* runPsql(sys: ContainerSys, version: string): Process<number> {
	const options = getopt(sys.argv.slice(1), OPTIONS);
	const printError = (text: string): Process<void> => sys.stderr.write(`${text}\n`);
	if (options.unknown !== undefined) {
		const isLong = options.unknown.startsWith('--');
		yield* printError(
			isLong
				? `psql: unrecognized option '${options.unknown}'`
				: `psql: invalid option -- '${options.unknown.slice(1)}'`
		);
		yield* printError('psql: hint: Try "psql --help" for more information.');
		return FAILED;
	}
	if (options.has('V')) {
		yield* sys.stdout.write(`psql (PostgreSQL) ${version}\n`);
		return 0;
	}
	const unsimulated = options.given.find(({ letter }) => UNSIMULATED.test(letter))?.letter;
	if (unsimulated !== undefined) {
		yield* printError(`psql: swarmlab does not simulate -${unsimulated}`);
		return FAILED;
	}
	const target = targetOf(sys, options, options.operands);
	const link = yield* PostgresConnection.open(
		sys,
		options.has('l') ? { ...target, database: 'postgres' } : target,
		() => (options.has('w') ? nothing() : askPassword(sys, target.user))
	);
	if (typeof link === 'string') {
		yield* printError(`psql: error: ${link}`);
		return NO_CONNECTION;
	}
	const session = new Session(sys, link, options, version);
	const code = yield* session.run();
	session.close();
	return code;
}

function* nothing(): Process<undefined> {
	return undefined;
}

/** Prompts for a password on stderr, and reads it from the first line of stdin. */
export function* askPassword(sys: ContainerSys, user: string): Process<string | undefined> {
	yield* sys.stderr.write(`Password for user ${user}: `);
	const restore = sys.terminal(0)?.setNoEcho();
	const line = yield* sys.stdin.read();
	restore?.();
	yield* sys.stderr.write('\n');
	return line?.replace(/\n.*/s, '');
}

class Session {
	private readonly format: Format;
	private readonly isQuiet: boolean;
	private readonly stopsOnError: boolean;
	/**
	 * True once a command has used a feature that isn't simulated. The script continues, but psql exits with an error.
	 */
	private hitUnsimulated = false;

	constructor(
		private readonly sys: ContainerSys,
		private link: PostgresConnection,
		private readonly options: Options,
		private readonly version: string
	) {
		this.format = {
			isAligned: !options.has('A'),
			hasHeader: !options.has('t'),
			isExpanded: options.has('x'),
			separator: options.value('F') ?? '|'
		};
		this.isQuiet = options.has('q');
		this.stopsOnError = options.given.some(
			({ letter, value }) => letter === 'v' && /^ON_ERROR_STOP=(1|on|true|yes)$/i.test(value)
		);
	}

	close(): void {
		this.link.close();
	}

	*run(): Process<number> {
		const { options } = this;
		if (options.has('l')) return (yield* this.command('l')) === 'failed' ? FAILED : 0;
		const actions = options.given.filter(({ letter }) => letter === 'c' || letter === 'f');
		if (actions.length === 0) return yield* this.runRepl();
		let code = 0;
		for (const { letter, value } of actions) {
			if (letter === 'c')
				code =
					(yield* value.trimStart().startsWith('\\') ? this.command(value.trim().slice(1)) : this.query(value)) ===
					'failed'
						? FAILED
						: 0;
			else {
				const text = yield* this.readFile(value);
				code = text === undefined ? FAILED : yield* this.script(text);
			}
			if (code !== 0 && this.stopsOnError) break;
		}
		return code === 0 && this.hitUnsimulated ? FAILED : code;
	}

	private *readFile(path: string): Process<string | undefined> {
		try {
			return this.sys.machine.files.read(joinPath(this.sys.cwd, path));
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			yield* this.sys.stderr.write(`psql: error: ${path}: ${error.text}\n`);
			return undefined;
		}
	}

	private *script(text: string): Process<number> {
		return yield* this.lines(text, () => nothing());
	}

	/** Runs statements from stdin, showing a prompt if stdin is a terminal. */
	private *runRepl(): Process<number> {
		const { sys } = this;
		if (sys.terminal(0) && !this.isQuiet) yield* sys.stdout.write(`psql (${this.version})\nType "help" for help.\n\n`);
		const input = lineBuffered(sys.stdin);
		return yield* this.lines('', () => input.read());
	}

	private *lines(given: string, more: () => Process<string | undefined>): Process<number> {
		const { sys } = this;
		const isTerminal = sys.terminal(0) !== undefined && given === '';
		let pending = '';
		let unread = given;
		for (;;) {
			let end = unread.indexOf('\n');
			if (end < 0) {
				if (isTerminal) yield* sys.stdout.write(this.prompt(pending));
				const chunk = yield* more();
				if (chunk === undefined) {
					const last = pending + unread;
					if (isTerminal) yield* sys.stdout.write('\\q\n');
					else if (last.trim() !== '' && (yield* this.line(last)) === 'failed' && this.stopsOnError)
						return SCRIPT_STOPPED;
					return this.hitUnsimulated ? FAILED : 0;
				}
				unread += chunk;
				end = unread.indexOf('\n');
				if (end < 0) continue;
			}
			const line = unread.slice(0, end);
			unread = unread.slice(end + 1);
			if (isTerminal && pending === '' && /^(exit|quit)\s*(?:;\s*)?$/.test(line)) return 0;
			if (isTerminal && pending === '' && line.trim() === 'help') {
				yield* sys.stdout.write(
					'Type SQL statements that end with a semicolon, \\l or \\dt for lists, or \\q to quit.\n'
				);
				continue;
			}
			const { statements, rest } =
				line.trimStart().startsWith('\\') && pending === ''
					? { statements: [line.trim()], rest: '' }
					: splitStatements(`${pending}${line}\n`, 'postgres');
			for (const statement of statements) {
				const outcome = yield* this.line(statement);
				if (outcome === 'quit') return this.hitUnsimulated ? FAILED : 0;
				if (outcome === 'failed' && this.stopsOnError) return SCRIPT_STOPPED;
			}
			pending = rest.trim() === '' ? '' : rest;
		}
	}

	private *line(text: string): Process<Outcome> {
		return yield* text.startsWith('\\') ? this.command(text.slice(1)) : this.query(text);
	}

	private prompt(pending: string): string {
		const quotes = pending.replace(/[^']/g, '').length;
		return `${this.link.target.database}${pending === '' ? '=' : quotes % 2 === 1 ? "'" : '-'}# `;
	}

	private *query(text: string): Process<Outcome> {
		const reply = yield* this.link.request({ query: text });
		if (!reply) {
			yield* this.sys.stderr.write('server closed the connection unexpectedly\n');
			return 'failed';
		}
		for (const answer of reply.answers) yield* this.show(answer);
		if (!reply.error) return 'done';
		yield* this.printError(reply.error, text);
		return 'failed';
	}

	private *show({ columns, rows = [], tag, notice }: QueryResult): Process<void> {
		const { stdout, stderr } = this.sys;
		if (notice) {
			const what = /DATABASE/.test(tag) ? 'database' : notice.kind === 'exists' ? 'relation' : 'table';
			yield* stderr.write(
				`NOTICE:  ${what} "${notice.name}" ${notice.kind === 'exists' ? 'already exists' : 'does not exist'}, skipping\n`
			);
		}
		if (columns) {
			const sheet = {
				columns: columns.map(({ name, kind }) => ({ name, isRight: kind === 'number' })),
				rows: rows.map((row) => row.map((cell) => cell ?? ''))
			};
			yield* stdout.write(formatTable(sheet, this.format));
		} else if (!this.isQuiet) yield* stdout.write(`${tag}\n`);
	}

	private *printError({ message, detail, at, isOurs }: PostgresError, query: string): Process<void> {
		if (isOurs) this.hitUnsimulated = true;
		const lines = [
			isOurs ? message : `ERROR:  ${message}`,
			...(at === undefined || isOurs ? [] : formatErrorPosition(query, at)),
			...(detail === undefined ? [] : [`DETAIL:  ${detail}`])
		];
		yield* this.sys.stderr.write(lines.map((line) => `${line}\n`).join(''));
	}

	/** Runs a psql backslash command. `text` doesn't include the backslash. */
	private *command(text: string): Process<Outcome> {
		const { stdout, stderr } = this.sys;
		const [word = '', name = ''] = text.replace(/;$/, '').split(/\s+/);
		const { target } = this.link;
		switch (word) {
			case 'q':
				return 'quit';
			case 'x':
				this.format.isExpanded = !this.format.isExpanded;
				yield* stdout.write(`Expanded display is ${this.format.isExpanded ? 'on' : 'off'}.\n`);
				return 'done';
			case 'c':
			case 'connect':
				return yield* this.connect({ ...target, database: name === '' || name === '-' ? target.database : name });
			case 'conninfo':
				if (Number.parseInt(this.version) >= 18) break;
				yield* stdout.write(
					`You are connected to database "${target.database}" as user "${target.user}" via socket in "/var/run/postgresql" at port "${target.port}".\n`
				);
				return 'done';
			default:
		}
		const reply = yield* this.link.request({ isCatalog: true });
		const found = reply?.catalog && listing(word.replace(/^(l|du|dt|d)\+$/, '$1+'), name, reply.catalog);
		if (!found) {
			const isKnown = word === 'conninfo' || word === 'l+' || UNSIMULATED_COMMANDS.test(word);
			if (isKnown) this.hitUnsimulated = true;
			const hint = !isKnown && this.sys.terminal(0) ? '\nTry \\? for help.' : '';
			yield* stderr.write(isKnown ? `swarmlab does not simulate \\${word}\n` : `invalid command \\${word}${hint}\n`);
			return 'failed';
		}
		if ('text' in found) {
			yield* stderr.write(`${found.text}\n`);
			return found.isError ? 'failed' : 'done';
		}
		yield* stdout.write(formatTable(found, this.format));
		return 'done';
	}

	private *connect(target: Target): Process<Outcome> {
		const link = yield* PostgresConnection.open(this.sys, target, nothing);
		if (typeof link === 'string') {
			yield* this.sys.stderr.write(`${link}\n${this.sys.terminal(0) ? 'Previous connection kept\n' : ''}`);
			return 'failed';
		}
		this.link.close();
		this.link = link;
		if (!this.isQuiet)
			yield* this.sys.stdout.write(
				`You are now connected to database "${target.database}" as user "${target.user}".\n`
			);
		return 'done';
	}
}

type Outcome = 'done' | 'failed' | 'quit';

/**
 * An error message shows at most LINE_MAX characters of the query, and keeps RIGHT_MIN characters after the error
 * position.
 */
const LINE_MAX = 60;
const RIGHT_MIN = 10;

/**
 * Returns the query line that contains the error, and a line with a caret under the error. Source: libpq's
 * reportErrorPosition; checked against psql.
 */
function formatErrorPosition(query: string, at: number): string[] {
	const before = query.slice(0, at).split('\n');
	const line = query.split('\n')[before.length - 1]!;
	const place = before.at(-1)!.length;
	let [from, to] = [0, line.length];
	if (to > LINE_MAX) {
		if (place + RIGHT_MIN < LINE_MAX) to = LINE_MAX;
		else {
			to = Math.min(to, place + RIGHT_MIN);
			from = Math.max(0, to - LINE_MAX);
		}
	}
	const shown = `LINE ${before.length}: ${from > 0 ? '...' : ''}`;
	const text = `${shown}${line.slice(from, to)}${to < line.length ? '...' : ''}`;
	return [text, `${' '.repeat(shown.length + place - from)}^`];
}
