import type { Process } from '../../sim/process.ts';
import { lineBuffered } from '../../sim/stream.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import type { QueryResult } from '../common/sql/database.ts';
import { splitStatements } from '../common/sql/tokens.ts';
import { getopt, type Options, type OptionTable } from '../../formats/getopt.ts';
import { CONNECTION_LONG, CONNECTION_SHORT, MysqlConnection } from './connection.ts';
import { formatError } from './server.ts';
import { formatTable, formatVertical } from './layout.ts';

const OPTIONS: OptionTable = {
	short: `${CONNECTION_SHORT}e:D:BNtErnVACqwb`,
	long: {
		...CONNECTION_LONG, execute: 'e', database: 'D', batch: 'B', 'skip-column-names': 'N', table: 't', vertical: 'E', raw: 'r', unbuffered: 'n',
		version: 'V', 'no-auto-rehash': 'A', quick: 'q', wait: 'w'
	}
}; // prettier-ignore
/** The first MySQL version that disables client commands, such as \G, in non-interactive mode. */
const NO_COMMANDS_SINCE = 9.6;

/** Matches commands that the mysql client handles itself, without the server. */
const CLIENT_COMMANDS =
	/^\s*(\\\S|(charset|delimiter|edit|help|nopager|notee|pager|prompt|source|status|system|tee|warnings)\b)/i;

export interface ClientInfo {
	isMaria: boolean;
	/** The image's version, such as '9.6.0'. */
	version: string;
}

/** Prints MySQL's warning about passwords on the command line. MariaDB has no such warning. */
export function* warnAboutPassword(sys: ContainerSys, options: Options, { isMaria }: ClientInfo): Process<void> {
	if (!isMaria && options.value('p'))
		yield* sys.stderr.write(
			`${sys.argv[0]}: [Warning] Using a password on the command line interface can be insecure.\n`
		);
}

/** Runs the `mysql` or `mariadb` command-line client. */
export function* runClient(sys: ContainerSys, facts: ClientInfo): Process<number> {
	const options = getopt(sys.argv.slice(1), OPTIONS);
	const program = sys.argv[0]!;
	if (options.has('V')) {
		yield* sys.stdout.write(`${program}  Ver ${facts.version} for Linux on x86_64\n`);
		return 0;
	}
	yield* warnAboutPassword(sys, options, facts);
	if (options.unknown !== undefined) {
		yield* sys.stderr.write(
			facts.isMaria
				? `${program}: unknown option '${options.unknown}'\n`
				: `${program}: [ERROR] unknown option '${options.unknown}'.\n`
		);
		return 2;
	}
	const link = yield* MysqlConnection.open(sys, options, options.value('D') ?? options.operands[0], facts.isMaria);
	if (!(link instanceof MysqlConnection)) {
		yield* sys.stderr.write(`${formatError(link)}\n`);
		return 1;
	}
	const code = yield* new Session(sys, link, options, facts).run();
	link.close();
	return code;
}

class Session {
	private readonly isInteractive: boolean;

	constructor(
		private readonly sys: ContainerSys,
		private readonly link: MysqlConnection,
		private readonly options: Options,
		private readonly facts: ClientInfo
	) {
		this.isInteractive = !options.has('e') && sys.terminal(0) !== undefined;
	}

	*run(): Process<number> {
		const { sys, options, facts } = this;
		const given = options.value('e');
		if (given !== undefined) return yield* this.lines(`${given}\n`, 1, () => nothing());
		if (this.isInteractive) {
			const name = facts.isMaria ? 'MariaDB' : 'MySQL';
			yield* sys.stdout.write(
				`Welcome to the ${name} monitor.  Commands end with ; or \\g.\nServer version: ${this.link.version}\n\nType 'exit' to leave.\n\n`
			);
		}
		const input = lineBuffered(sys.stdin);
		return yield* this.lines('', 1, () => input.read());
	}

	private *lines(given: string, first: number, more: () => Process<string | undefined>): Process<number> {
		const { sys } = this;
		let pending = '';
		let unread = given;
		/** The line number on which the pending statement starts. */
		let startLine = first;
		for (let number = first; ;) {
			const end = unread.indexOf('\n');
			if (end < 0) {
				if (this.isInteractive) yield* sys.stdout.write(this.prompt(pending));
				const chunk = yield* more();
				if (chunk !== undefined) {
					unread += chunk;
					continue;
				}
				if (this.isInteractive) yield* sys.stdout.write('Bye\n');
				const last = (pending + unread).trim();
				return last === '' ? 0 : yield* this.execute(last, startLine);
			}
			const line = unread.slice(0, end);
			unread = unread.slice(end + 1);
			if (pending === '') startLine = number;
			number++;
			if (pending === '' && /^\s*(exit|quit|\\q)\s*(?:;\s*)?$/i.test(line)) {
				if (this.isInteractive) yield* sys.stdout.write('Bye\n');
				return 0;
			}
			// USE needs no semicolon.
			const text = pending === '' && /^\s*use\s+\S+\s*$/i.test(line) ? `${line};` : line;
			const { statements, rest } = splitStatements(`${pending}${text}\n`, 'mysql');
			for (const statement of statements) {
				const code = yield* this.execute(statement, startLine);
				if (code !== 0 && !this.isInteractive) return code;
			}
			pending = rest.trim() === '' ? '' : rest;
		}
	}

	private prompt(pending: string): string {
		if (pending !== '') return '    -> ';
		return this.facts.isMaria ? `MariaDB [${this.link.database ?? '(none)'}]> ` : 'mysql> ';
	}

	private *execute(statement: string, line: number): Process<number> {
		const { sys, options, facts } = this;
		const isVertical = statement.endsWith('\\G');
		const place = this.isInteractive ? '' : ` at line ${line}`;
		if (isVertical && !this.isInteractive && !facts.isMaria && Number.parseFloat(facts.version) >= NO_COMMANDS_SINCE) {
			yield* sys.stderr.write(`ERROR${place}: Unknown command '\\G'.\n`);
			return 1;
		}
		const query = statement.replace(/(;|\\G)$/, '');
		const isOwn = this.isInteractive || facts.isMaria || Number.parseFloat(facts.version) < NO_COMMANDS_SINCE;
		if (isOwn && CLIENT_COMMANDS.test(query)) {
			yield* sys.stderr.write(`swarmlab does not simulate ${query}\n`);
			return 1;
		}
		const reply = yield* this.link.query(query);
		if (!reply || reply.error) {
			const text = reply?.error
				? formatError(reply.error, place)
				: `ERROR 2013 (HY000)${place}: Lost connection to server during query`;
			// In batch mode, MariaDB echoes the failed statement before the error.
			const repeated =
				facts.isMaria && !this.isInteractive && !/^use\b/i.test(query)
					? `--------------\n${query}\n--------------\n\n`
					: '';
			yield* sys.stderr.write(`${repeated}${text}\n`);
			return 1;
		}
		if (options.has('v')) yield* sys.stdout.write(`--------------\n${query}\n--------------\n\n`);
		if (reply.answer) yield* sys.stdout.write(this.formatResult(reply.answer, isVertical || options.has('E')));
		return 0;
	}

	/** The query duration to print. It's always zero, because simulated queries are instant. */
	private get seconds(): string {
		return this.facts.isMaria ? '0.000 sec' : '0.00 sec';
	}

	private formatResult(answer: QueryResult, isVertical: boolean): string {
		const { options, sys } = this;
		const { columns, rows = [], tag, use } = answer;
		if (!columns) {
			if (!this.isInteractive) return '';
			if (use) return 'Database changed\n';
			const count = Number(/(?<!\d)\d+$/.exec(tag)?.[0] ?? (tag === 'CREATE DATABASE' ? 1 : 0));
			return `Query OK, ${count} row${count === 1 ? '' : 's'} affected (${this.seconds})\n${details(tag, count)}\n`;
		}
		const footer = !this.isInteractive
			? ''
			: rows.length === 0
				? `Empty set (${this.seconds})\n\n`
				: `${rows.length} row${rows.length === 1 ? '' : 's'} in set (${this.seconds})\n\n`;
		if (rows.length === 0) return footer;
		if (isVertical) return formatVertical(answer) + footer;
		const hasNames = !options.has('N');
		if (options.has('t') || (sys.terminal(1) && !options.has('B') && !options.has('s')))
			return formatTable(answer, hasNames) + footer;
		const lines = rows.map((row) => row.map((cell) => (cell === null ? 'NULL' : escaped(cell))));
		if (hasNames && !options.has('s')) lines.unshift(columns.map(({ name }) => escaped(name)));
		return lines.map((line) => `${line.join('\t')}\n`).join('');
	}
}

function* nothing(): Process<undefined> {
	return undefined;
}

/** Returns the extra summary line that follows an UPDATE or a multi-row INSERT. */
function details(tag: string, count: number): string {
	if (tag.startsWith('UPDATE')) return `Rows matched: ${count}  Changed: ${count}  Warnings: 0\n`;
	return tag.startsWith('INSERT') && count > 1 ? `Records: ${count}  Duplicates: 0  Warnings: 0\n` : '';
}

/** Escapes backslashes, tabs and newlines for tab-separated output. */
function escaped(text: string): string {
	return text.replace(/[\\\t\n]/g, (c) => ({ '\\': '\\\\', '\t': '\\t', '\n': '\\n' })[c]!);
}
