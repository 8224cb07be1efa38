import type { Process } from '../../sim/process.ts';
import { DatabaseConnection, type Failure } from '../common/databases/wire.ts';
import { sourceAddressFor } from '../mysql/connection.ts';
import type { MysqlRequest, Reply } from '../mysql/server.ts';
import { quoted } from '../common/sql/tokens.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import { withTimeout } from '../common/timeout.ts';

export type Row = Record<string, string>;
type Table = keyof typeof TABLES;

const PORT = 3306;
/** PHP's default_socket_timeout. */
const TIMEOUT_MS = 60_000;
const NO_TABLE = 1146;
const NO_DATABASE = [1044, 1049];
const NO_CONNECTION = 2002;

/** The simulated tables, each with a subset of WordPress's real columns. */
const TABLES = {
	options:
		"option_id bigint not null auto_increment primary key, option_name varchar(191) not null unique, option_value text not null, autoload varchar(20) not null default 'yes'",
	users:
		'ID bigint not null auto_increment primary key, user_login varchar(60) not null, user_pass varchar(255) not null, user_email varchar(100) not null, user_registered datetime not null default now(), display_name varchar(250) not null',
	posts:
		"ID bigint not null auto_increment primary key, post_author bigint not null default 1, post_date datetime not null default now(), post_content text not null, post_title text not null, post_status varchar(20) not null default 'publish', post_name varchar(200) not null default '', post_type varchar(20) not null default 'post'"
};

const CONNECT_ERRORS: Readonly<Record<Exclude<Failure, 'unknown host'>, string>> = {
	refused: 'Connection refused',
	reset: 'Connection reset by peer',
	timeout: 'Connection timed out',
	unreachable: 'No route to host',
	'no network': 'Network is unreachable'
};

/** A database error, with the code and message that PHP's mysqli reports. */
export class DatabaseError extends Error {
	override name = 'DatabaseError';
	constructor(
		readonly code: number,
		message: string
	) {
		super(message);
	}

	/** True if the login succeeded, but the database doesn't exist or the user can't access it. */
	get cannotSelectDatabase(): boolean {
		return NO_DATABASE.includes(this.code);
	}
}

/** The database connection for one HTTP request. Failures are thrown as DatabaseError. */
export class Database {
	private constructor(
		private readonly link: DatabaseConnection,
		private readonly login: MysqlRequest,
		private readonly prefix: string
	) {}

	static *open(sys: ContainerSys, constants: ReadonlyMap<string, string>): Process<Database> {
		const [host = '', port = ''] = (constants.get('DB_HOST') || 'localhost').split(':');
		// PHP treats 'localhost' as a Unix socket, which doesn't exist in the WordPress container.
		if (host === 'localhost') throw new DatabaseError(NO_CONNECTION, 'No such file or directory');
		const link = yield* DatabaseConnection.open(sys, host, Number(port) || PORT, TIMEOUT_MS);
		if (link === 'unknown host')
			throw new DatabaseError(
				NO_CONNECTION,
				`php_network_getaddresses: getaddrinfo for ${host} failed: Name or service not known`
			);
		if (typeof link === 'string') throw new DatabaseError(NO_CONNECTION, CONNECT_ERRORS[link]);
		const login = {
			user: constants.get('DB_USER') ?? '',
			password: constants.get('DB_PASSWORD') ?? '',
			database: constants.get('DB_NAME') ?? '',
			from: sourceAddressFor(sys, host)
		};
		return new Database(link, login, constants.get('table_prefix') ?? 'wp_');
	}

	*createTables(): Process<void> {
		for (const [table, columns] of Object.entries(TABLES))
			yield* this.query(`create table if not exists ${this.nameOf(table as Table)} (${columns})`);
	}

	/** Returns the matching rows, or an empty list if the table doesn't exist. */
	*select(table: Table, where: Row = {}, rest = ''): Process<Row[]> {
		try {
			return yield* this.query(`select * from ${this.nameOf(table)} ${whereOf(where)} ${rest}`);
		} catch (error) {
			if (error instanceof DatabaseError && error.code === NO_TABLE) return [];
			throw error;
		}
	}

	*insert(table: Table, rows: readonly Row[]): Process<void> {
		const values = rows.map(
			(row) =>
				`(${Object.values(row)
					.map((value) => quoted(value, 'mysql'))
					.join(', ')})`
		);
		yield* this.query(
			`insert into ${this.nameOf(table)} (${Object.keys(rows[0]!).join(', ')}) values ${values.join(', ')}`
		);
	}

	*update(table: Table, where: Row, changes: Row): Process<void> {
		yield* this.query(`update ${this.nameOf(table)} set ${pairsOf(changes).join(', ')} ${whereOf(where)}`);
	}

	close(): void {
		this.link.close();
	}

	private nameOf(table: Table): string {
		return `\`${this.prefix.replaceAll('`', '``')}${table}\``;
	}

	private *query(query: string): Process<Row[]> {
		const reply = yield* withTimeout(TIMEOUT_MS, this.link.request<Reply>({ ...this.login, query }));
		if (reply?.error) throw new DatabaseError(reply.error.code ?? 0, reply.error.message);
		// The connection was lost or timed out, or the server isn't MySQL.
		if (!reply?.answer) throw new DatabaseError(2006, 'MySQL server has gone away');
		const { columns = [], rows = [] } = reply.answer;
		return rows.map((row) => Object.fromEntries(columns.map(({ name }, i) => [name, row[i] ?? ''])));
	}
}

function pairsOf(row: Row): string[] {
	return Object.entries(row).map(([name, value]) => `${name} = ${quoted(value, 'mysql')}`);
}

function whereOf(row: Row): string {
	return Object.keys(row).length === 0 ? '' : `where ${pairsOf(row).join(' and ')}`;
}
