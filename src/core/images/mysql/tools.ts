import type { ContainerSys } from '../../engine/runtime/program.ts';
import { socketPort } from '../common/databases/wire.ts';
import { quoted } from '../common/sql/tokens.ts';
import { canConnect } from '../catalog/dependencies.ts';
import type { Process } from '../../sim/process.ts';
import { getopt, type OptionTable } from '../../formats/getopt.ts';
import { warnAboutPassword, type ClientInfo } from './client.ts';
import { CONNECTION_LONG, CONNECTION_SHORT, MysqlConnection } from './connection.ts';
import { formatTable } from './layout.ts';

const OPTIONS: OptionTable = { short: `${CONNECTION_SHORT}w?i:`, long: { ...CONNECTION_LONG, wait: 'w', sleep: 'i' } };
const ACCESS_DENIED = 1045;
const PORT = 3306;
const CONNECT_MS = 3_000;
const PLAIN_TEXT =
	'Warning: Since password will be sent to server in plain text, use ssl connection to ensure password safety.\n';
const NO_SUPER =
	"Can't turn off logging; error: 'Access denied; you need (at least one of) the SUPER privilege(s) for this operation'";
/** Real mysqladmin commands that aren't simulated. */
const UNSIMULATED_COMMANDS =
	/^(debug|extended-status|flush-\w+|kill|processlist|reload|refresh|shutdown|start-\w+|status|stop-\w+|variables)$/;

/**
 * Runs `mysqladmin` or `mariadb-admin`. Supports ping, create, drop, password and version. As in the real tool, ping
 * succeeds even if access is denied.
 */
export function* runAdmin(sys: ContainerSys, facts: ClientInfo): Process<number> {
	const options = getopt(sys.argv.slice(1), OPTIONS);
	const program = sys.argv[0]!;
	/** The real tool starts its error messages with a BEL character. */
	const bell = `\x07${program}`;
	const [command, ...names] = options.operands;
	const fail = function* (text: string) {
		yield* sys.stderr.write(`${text}\n`);
		return 1;
	};
	yield* warnAboutPassword(sys, options, facts);
	if (command === undefined) {
		yield* sys.stdout.write(`${program}: a command is missing, such as ping\n`);
		return 1;
	}
	const connection = yield* MysqlConnection.open(sys, options, undefined, facts.isMaria);
	if (!(connection instanceof MysqlConnection)) {
		const isAlive = command === 'ping' && connection.code === ACCESS_DENIED;
		const lines = [
			`${bell}: connect to server at '${options.value('h') ?? 'localhost'}' failed`,
			`error: '${connection.message}'`,
			...connection.hints
		];
		if (!options.has('s')) yield* sys.stderr.write(lines.map((line) => `${line}\n`).join(''));
		return isAlive ? 0 : 1;
	}
	if (command === 'ping') {
		yield* sys.stdout.write(`mysqld is alive\n`);
		return 0;
	}
	if (command === 'version') {
		yield* sys.stdout.write(`Server version\t\t${connection.version}\n`);
		return 0;
	}
	if (command === 'password') {
		if (names[0] === undefined)
			return yield* fail(`swarmlab does not simulate ${program} password without the new password`);
		if (!facts.isMaria) yield* sys.stderr.write(PLAIN_TEXT);
		// mariadb-admin first turns off the query log. Use FLUSH PRIVILEGES to test for that privilege, because the
		// simulation treats both alike.
		else if ((yield* connection.query('flush privileges'))?.error) return yield* fail(`${bell}: ${NO_SUPER}`);
		const reply = yield* connection.query(`set password = ${quoted(names[0], 'mysql')}`);
		return reply?.answer ? 0 : yield* fail(`${bell}: unable to change password; error: '${reply?.error?.message}'`);
	}
	if (command === 'create' || command === 'drop') {
		const reply = yield* connection.query(`${command} database \`${names[0] ?? ''}\``);
		if (reply?.error)
			return yield* fail(`${bell}: ${command.toUpperCase()} DATABASE failed; error: '${reply.error.message}'`);
		if (command === 'drop') yield* sys.stdout.write(`Database "${names[0]}" dropped\n`);
		return 0;
	}
	return yield* fail(
		UNSIMULATED_COMMANDS.test(command)
			? `${program}: swarmlab does not simulate ${command}`
			: `${bell}: Unknown command: '${command}'`
	);
}

/** Runs `mysqlshow` or `mariadb-show`, which lists all databases or one database's tables. */
export function* runShow(sys: ContainerSys, facts: ClientInfo): Process<number> {
	const options = getopt(sys.argv.slice(1), OPTIONS);
	const [database, more] = options.operands;
	yield* warnAboutPassword(sys, options, facts);
	if (more !== undefined) {
		yield* sys.stderr.write(`swarmlab does not simulate ${sys.argv[0]} with a table\n`);
		return 1;
	}
	const connection = yield* MysqlConnection.open(sys, options, database, facts.isMaria);
	const reply =
		connection instanceof MysqlConnection
			? yield* connection.query(database === undefined ? 'show databases' : 'show tables')
			: { error: connection };
	if (!reply?.answer) {
		yield* sys.stderr.write(`${sys.argv[0]}: ${reply?.error?.message ?? 'Lost connection to server'}\n`);
		return 1;
	}
	const name = database === undefined ? 'Databases' : 'Tables';
	const width = Math.max(name.length, ...reply.answer.rows!.map(([cell]) => cell!.length));
	const space = width - name.length;
	const title = ' '.repeat(Math.trunc(space / 2)) + name;
	yield* sys.stdout.write(
		(database === undefined ? '' : `Database: ${database}\n`) +
			formatTable({ ...reply.answer, columns: [{ name: title, kind: 'text', isRequired: true }] })
	);
	return 0;
}

/** Runs MariaDB's healthcheck.sh. It ignores its arguments, and only checks that the server accepts connections. */
export function* runHealthcheck(sys: ContainerSys): Process<number> {
	return (yield* canConnect(sys, 'localhost', socketPort(sys, PORT), CONNECT_MS)) ? 0 : 1;
}
