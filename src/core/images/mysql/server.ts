import type { Files } from '../../sim/fs/files.ts';
import { recordRefusal } from '../../sim/net/journey.ts';
import { asLimitError } from '../../sim/limits/limits.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import { runInitScripts } from '../common/databases/init-scripts.ts';
import type { OpenDatabase } from '../common/databases/startup.ts';
import { Store } from '../common/databases/store.ts';
import { jsonLineHandler } from '../common/databases/wire.ts';
import { execute, isReadOnly, type QueryResult, type Client, type Databases } from '../common/sql/database.ts';
import { SqlError } from '../common/sql/error.ts';
import { parse } from '../common/sql/parse.ts';
import type { Statement } from '../common/sql/statement.ts';
import {
	accountFor,
	ALL,
	executeAccountStatement,
	isAccountStatement,
	LOCAL,
	nameOf,
	type Account
} from './accounts.ts';
import { describeProblem, type MysqlError } from './errors.ts';

interface Cluster {
	accounts: Account[];
	databases: Databases;
}

export interface MysqlRequest {
	user: string;
	/** The password, or undefined if the client didn't supply one. */
	password?: string;
	/** The client's IP address, or 'localhost' if the client runs in the server's container. */
	from: string;
	database?: string;
	query?: string;
}

export interface Reply {
	answer?: QueryResult;
	/** Set if the login or the query failed. */
	error?: MysqlError;
	version?: string;
	/**
	 * The user's current password, returned after an account statement. The client needs it because every request is
	 * authenticated.
	 */
	password?: string;
}

export interface MysqlSettings {
	/** The file system, accessed as the server's user. */
	files: Files;
	directory: string;
	version: string;
	isMaria: boolean;
}

/**
 * The accounts and database to create, from the image's environment variables. Only used when the data directory is
 * empty.
 */
export interface InitialAccounts {
	rootPassword: string;
	/** The host pattern that root may connect from, in addition to localhost. */
	rootHost: string;
	database: string | undefined;
	user: string | undefined;
	password: string | undefined;
}

/**
 * Creates the initial accounts and database if the data directory is empty.
 * @returns the connection handler and the init scripts' log lines
 */
export function startMysql(
	sys: ContainerSys,
	settings: MysqlSettings,
	{ rootPassword, rootHost, database, user, password }: InitialAccounts
): { handler: OpenDatabase['handler']; log: string[] } {
	const store = new Store<Cluster>(settings.files, settings.directory);
	const answer = (request: MysqlRequest): Reply => handleRequest(request, store, sys, settings);
	const handler = jsonLineHandler(sys, (request) => answer(request as MysqlRequest));
	if (store.exists) return { handler, log: [] };
	const accounts = [...new Set([LOCAL, rootHost])].map((host) => ({
		user: 'root',
		host,
		password: rootPassword,
		databases: [ALL]
	}));
	const own = database === undefined ? [] : [database];
	if (user !== undefined && password !== undefined) accounts.push({ user, host: '%', password, databases: own });
	store.write({ accounts, databases: Object.fromEntries(own.map((name) => [name, {}])) });
	let chosen = database;
	const log = runInitScripts(sys, 'mysql', (query) => {
		const reply = answer({
			user: 'root',
			password: rootPassword,
			from: LOCAL,
			query,
			...(chosen && { database: chosen })
		});
		chosen = reply.answer?.use ?? chosen;
		return reply.error && formatError(reply.error);
	});
	return { handler, log };
}

function handleRequest(
	request: MysqlRequest,
	store: Store<Cluster>,
	sys: ContainerSys,
	settings: MysqlSettings
): Reply {
	const cluster = store.read();
	const { user, password, database, query, from } = request;
	const account = accountFor(cluster.accounts, user, from);
	if (!account || account.password !== (password ?? '')) {
		recordRefusal(sys.machine.sim, 'refused login');
		const text = `Access denied for user '${user}'@'${from}' (using password: ${password ? 'YES' : 'NO'})`;
		return { error: { code: 1045, state: '28000', message: text } };
	}
	const grantee = nameOf(account);
	const mayUseAll = account.databases.includes(ALL);
	const denied = (name: string): MysqlError => ({
		code: 1044,
		state: '42000',
		message: `Access denied for user ${grantee} to database '${name}'`
	});
	const mayUse = (name: string): boolean =>
		mayUseAll || account.databases.includes(name) || name === 'information_schema';
	if (database !== undefined && !mayUse(database)) return { error: denied(database) };
	if (
		database !== undefined &&
		!Object.hasOwn(cluster.databases, database) &&
		!/^(information_schema|mysql|performance_schema|sys)$/.test(database)
	)
		return { error: { code: 1049, state: '42000', message: `Unknown database '${database}'` } };
	if (query === undefined) return { version: settings.version };
	const client: Client = {
		dialect: 'mysql',
		databases: cluster.databases,
		database,
		nowMs: sys.machine.sim.wallMs,
		facts: {
			version: `${settings.version}${settings.isMaria ? '-MariaDB-ubu2404' : ''}`,
			'@@version': settings.version,
			'@@hostname': sys.hostname,
			database: database ?? null,
			user: `${user}@${from}`,
			current_user: grantee.replaceAll("'", '')
		}
	};
	try {
		if (isAccountStatement(query)) {
			const error = executeAccountStatement(query, cluster.accounts, account, settings);
			if (error) return { error };
			store.write(cluster);
			return { answer: { tag: '' }, password: account.password };
		}
		const [statement] = parse(query, 'mysql');
		if (!statement) return {};
		const refusal = checkPrivileges(statement, { ...request, denied, mayUse }, settings);
		if (refusal) return { error: refusal };
		const answer = execute(statement, client);
		if (settings.isMaria && statement.kind === 'describe') answer.rows = answer.rows!.map(mariaColumn);
		if (statement.kind === 'show' && statement.what === 'databases' && !mayUseAll)
			answer.rows = answer.rows!.filter(
				([name]) => mayUse(name!) || (name === 'performance_schema' && !settings.isMaria)
			);
		if (!isReadOnly(statement)) store.write(cluster);
		const isLeft = statement.kind === 'drop database' && statement.name === database;
		return { answer: isLeft ? { ...answer, use: '' } : answer };
	} catch (error) {
		const limit = asLimitError(error);
		if (limit) return { error: { message: limit.message } };
		if (!(error instanceof SqlError)) throw error;
		return { error: describeProblem(error.problem, { ...settings, database: database ?? '' }) };
	}
}

const COMMANDS: Readonly<Record<string, string>> = {
	'create table': 'CREATE',
	'drop table': 'DROP',
	truncate: 'DROP',
	describe: 'SELECT'
};

/** Returns an "access denied" error if the statement uses a database that the user has no privileges on. */
function checkPrivileges(
	statement: Statement,
	{
		user,
		from,
		denied,
		mayUse
	}: MysqlRequest & { denied: (name: string) => MysqlError; mayUse: (name: string) => boolean },
	settings: MysqlSettings
): MysqlError | undefined {
	if ('name' in statement && !mayUse(statement.name)) return denied(statement.name);
	const tables =
		'tables' in statement ? statement.tables : 'table' in statement && statement.table ? [statement.table] : [];
	const other = tables.find(({ database }) => database !== undefined && !mayUse(database));
	if (!other) return undefined;
	const command = COMMANDS[statement.kind] ?? statement.kind.toUpperCase();
	return {
		code: 1142,
		state: '42000',
		message: `${command} command denied to user '${user}'@'${from}' for table ${settings.isMaria ? `\`${other.database}\`.\`${other.name}\`` : `'${other.name}'`}`
	};
}

/**
 * Formats an error like the mysql client: 'ERROR 1049 (42000): Unknown database'.
 * @param location inserted before the colon, such as ' at line 1'
 */
export function formatError({ code, state, message }: MysqlError, location = ''): string {
	return code === undefined ? message : `ERROR ${code} (${state})${location}: ${message}`;
}

/** Converts a DESCRIBE row to MariaDB's format, in which integer types have a display width. */
function mariaColumn([name = '', type = '', required = '', key = '', value = '', extra = '']: readonly (
	string | null
)[]): (string | null)[] {
	const width = { int: 11, bigint: 20, smallint: 6 }[type ?? ''];
	const isNow = value === 'CURRENT_TIMESTAMP';
	return [
		name,
		width === undefined ? type : `${type}(${width})`,
		required,
		key,
		isNow ? 'current_timestamp()' : value,
		isNow ? '' : extra
	];
}
