import type { Files } from '../../sim/fs/files.ts';
import { recordRefusal } from '../../sim/net/journey.ts';
import { asLimitError } from '../../sim/limits/limits.ts';
import type { Connection } from '../../sim/net/connection.ts';
import type { Process } from '../../sim/process.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import { jsonLineHandler } from '../common/databases/wire.ts';
import { runInitScripts } from '../common/databases/init-scripts.ts';
import { Store } from '../common/databases/store.ts';
import { execute, isReadOnly, type QueryResult, type Client, type Databases } from '../common/sql/database.ts';
import { SqlError } from '../common/sql/error.ts';
import { parse } from '../common/sql/parse.ts';
import { tokenize } from '../common/sql/tokens.ts';
import { describeProblem, type PostgresError } from './errors.ts';

interface Cluster {
	/** Passwords by role name. All roles are superusers. */
	roles: Record<string, string>;
	databases: Databases;
	/** True if clients can log in without a password (POSTGRES_HOST_AUTH_METHOD=trust). */
	isTrusting: boolean;
}

/** A request from a PostgreSQL client. Every request includes the credentials. */
export interface PostgresRequest {
	user: string;
	database: string;
	/** True if the client runs in the server's container, where no password is needed. */
	isLocal: boolean;
	password?: string;
	query?: string;
	/** True to request schema information, for commands such as \d. */
	isCatalog?: boolean;
}

export interface Reply {
	/** The reason why the login was rejected, if it was. */
	refusal?: 'no password' | string;
	answers: QueryResult[];
	error?: PostgresError;
	catalog?: {
		databases: string[];
		roles: string[];
		owner: string;
		tables: Databases[string];
		version: string;
		collation: string;
	};
}

export interface PostgresSettings {
	/** The file system, accessed as the server's user. */
	files: Files;
	/** The data directory (PGDATA). */
	directory: string;
	version: string;
	/** The value of the LANG environment variable. */
	locale: string;
	isAlpine: boolean;
	/** The superuser's name. This field and the ones below are only used to initialise an empty data directory. */
	owner: string;
	password: string;
	database: string;
	isTrusting: boolean;
}

/**
 * Creates the initial databases if the data directory is empty.
 * @returns the connection handler and the init scripts' log lines
 */
export function startPostgres(
	sys: ContainerSys,
	settings: PostgresSettings
): { handler: (connection: Connection) => Process<number>; log: string[] } {
	const { owner, password, database, isTrusting } = settings;
	const store = new Store<Cluster>(settings.files, settings.directory);
	const isNew = !store.exists;
	if (isNew) store.write({ roles: { [owner]: password }, databases: { postgres: {}, [database]: {} }, isTrusting });
	const answer = (request: PostgresRequest): Reply => handleRequest(request, store, sys, settings);
	const log = isNew
		? runInitScripts(sys, 'postgres', (query) => failure(answer({ user: owner, database, isLocal: true, query })))
		: [];
	return { handler: jsonLineHandler(sys, (request) => answer(request as PostgresRequest)), log };
}

function handleRequest(
	request: PostgresRequest,
	store: Store<Cluster>,
	sys: ContainerSys,
	settings: PostgresSettings
): Reply {
	const cluster = store.read();
	const { user, database, query } = request;
	const refusal = checkLogin(request, cluster);
	if (refusal?.startsWith('password')) recordRefusal(sys.machine.sim, 'refused login');
	if (refusal !== undefined) return { refusal, answers: [] };
	if (request.isCatalog) {
		return {
			answers: [],
			catalog: {
				databases: Object.keys(cluster.databases),
				roles: Object.keys(cluster.roles),
				owner: Object.keys(cluster.roles)[0]!,
				tables: cluster.databases[database]!,
				version: settings.version,
				collation: settings.locale
			}
		};
	}
	if (query === undefined) return { answers: [] };
	const client: Client = {
		dialect: 'postgres',
		isBytewise: settings.isAlpine || /^(C|POSIX)\b/.test(settings.locale),
		databases: cluster.databases,
		database,
		nowMs: sys.machine.sim.wallMs,
		facts: {
			version: `PostgreSQL ${settings.version} on x86_64-pc-linux-${settings.isAlpine ? 'musl' : 'gnu'}, 64-bit`,
			current_database: database,
			current_user: user,
			session_user: user,
			user,
			pg_is_in_recovery: false
		}
	};
	const answers: QueryResult[] = [];
	try {
		const change = parsePasswordChange(query);
		if (change) {
			if (!Object.hasOwn(cluster.roles, change.role))
				return { answers, error: { message: `role "${change.role}" does not exist` } };
			store.write({ ...cluster, roles: { ...cluster.roles, [change.role]: change.password } });
			return { answers: [{ tag: 'ALTER ROLE' }] };
		}
		const statements = parse(query, 'postgres');
		const outside = statements.find(({ kind }) => /database/.test(kind));
		if (outside && statements.length > 1) {
			const what = outside.kind.toUpperCase();
			return { answers, error: { message: `${what} cannot run inside a transaction block` } };
		}
		for (const statement of statements) {
			if (statement.kind === 'drop database' && statement.name === database)
				return { answers, error: { message: 'cannot drop the currently open database' } };
			answers.push(execute(statement, client));
		}
		if (!statements.every(isReadOnly)) store.write(cluster);
	} catch (error) {
		const limit = asLimitError(error);
		if (limit) return { answers, error: { message: limit.message, isOurs: true } };
		if (!(error instanceof SqlError)) throw error;
		// The query is one transaction, so roll it back. As in PostgreSQL, sequences keep their new values.
		const before = store.read();
		for (const [name, table] of Object.entries(before.databases[database] ?? {}))
			table.next = Math.max(table.next, cluster.databases[database]?.[name]?.next ?? 0);
		store.write(before);
		return {
			answers,
			error: { ...describeProblem(error.problem), ...(error.at === undefined ? {} : { at: error.at }) }
		};
	}
	return { answers };
}

/** Parses `ALTER USER app WITH PASSWORD 'new'`. Returns undefined for any other statement. */
function parsePasswordChange(query: string): { role: string; password: string } | undefined {
	if (!/^\s*alter\s+(user|role)\s/i.test(query)) return undefined;
	const [role, ...rest] = tokenize(query, 'postgres').slice(2, -1);
	const shape = rest.map(({ kind, text }) => (kind === 'string' ? '?' : text)).join(' ');
	if (!role || !/^(with )?(encrypted )?password \?( ;)?$/.test(shape)) return undefined;
	return { role: role.text, password: rest.find(({ kind }) => kind === 'string')!.text };
}

function checkLogin(
	{ user, password, database, isLocal }: PostgresRequest,
	{ roles, databases, isTrusting }: Cluster
): string | undefined {
	if (!isLocal && !isTrusting) {
		if (password === undefined) return 'no password';
		if (!Object.hasOwn(roles, user) || roles[user] !== password)
			return `password authentication failed for user "${user}"`;
	}
	if (!Object.hasOwn(roles, user)) return `role "${user}" does not exist`;
	return Object.hasOwn(databases, database) ? undefined : `database "${database}" does not exist`;
}

/** Returns the log line for a failed statement in an init script, or undefined if it succeeded. */
function failure({ error }: Reply): string | undefined {
	return error && (error.isOurs ? error.message : `ERROR:  ${error.message}`);
}
