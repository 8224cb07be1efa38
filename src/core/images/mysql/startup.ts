import type { Files } from '../../sim/fs/files.ts';
import { sleep, type Process } from '../../sim/process.ts';
import { noteIgnored, noteReadOnly, unknownVariables } from '../common/ignored.ts';
import {
	portOf,
	prepareDirectory,
	readSettings,
	StartupError,
	genericStartupError,
	tryLock,
	useMegabytes,
	type DatabaseServer,
	type OpenDatabase,
	type Startup
} from '../common/databases/startup.ts';
import { filesAsUser } from '../common/service-account.ts';
import { SOCKET_PORT } from '../common/databases/wire.ts';
import { readServerOptions } from './options.ts';
import { startMysql, type InitialAccounts } from './server.ts';
import { conflictOf, versionId, type Release } from './versions.ts';

const PORT = 3306;
const X_PORT = 33060;
/** Startup time with an existing data directory. A real MySQL 8.0 took 3.4 s. */
const RESTART_MS = 3_000;
/**
 * The memory use of idle servers. The values for MariaDB 10.11, MySQL 8.0 and MySQL 9.6 were measured. The value for
 * MySQL 5.7 comes from user reports.
 */
const MEMORY_MB = { maria: 76, mysql5: 180, mysql8: 352, mysql9: 421 };
/** The memory that MySQL 8 and 9 save when the performance schema is disabled. */
const PERFORMANCE_SCHEMA_MB = 238;
const WITH_FILE_FORM = ['ROOT_HOST', 'DATABASE', 'USER', 'PASSWORD', 'ROOT_PASSWORD'];
/** Environment variables that the official images support but that aren't simulated. */
const UNSIMULATED_VARIABLES = /^(MYSQL_ONETIME_PASSWORD|MARIADB_(\w*HASH|REPLICATION_|MASTER_|MYSQL_LOCALHOST_))/;
const KNOWN_VARIABLES = /^(MYSQL|MARIADB)_(ROOT_HOST|DATABASE|USER|PASSWORD|ROOT_PASSWORD)(_FILE)?$/;
/** Server options that are simulated or have no visible effect. */
const KNOWN_OPTIONS =
	/^(port|datadir|user|performance-schema|skip-performance-schema|default-authentication-plugin|mysql-native-password|character-set-server|collation-server|skip-name-resolve|skip-host-cache|host-cache-size|pid-file|console)$/;
/** Removed options that still appear in old guides, each with the MySQL version that removed it. */
const REMOVED: readonly (readonly [name: string, since: number])[] = [
	['default-authentication-plugin', 80400],
	['expire-logs-days', 80200],
	['query-cache-size', 80000],
	['query-cache-type', 80000],
	['mysql-native-password', 90000]
];

/** The MySQL server. Source: MySQL 8.0 and 9.6, and docker-entrypoint.sh in docker-library/mysql. */
export const mysqlServer = serverOf(false);
/** The MariaDB server. Source: MariaDB 10.11, and docker-entrypoint.sh in MariaDB/mariadb-docker. */
export const mariaServer = serverOf(true);

function serverOf(isMaria: boolean): DatabaseServer {
	return {
		versionLine: ({ sys, version }) =>
			isMaria
				? `${sys.argv[0]}  Ver ${version}-MariaDB-ubu2404 for debian-linux-gnu on x86_64 (mariadb.org binary distribution)`
				: `/usr/sbin/mysqld  Ver ${version} for Linux on x86_64 (MySQL Community Server - GPL)`,
		open: (startup) => new MysqlStartup(startup, isMaria).open(),
		alreadyRunningError: (startup) => new MysqlStartup(startup, isMaria).secondServerError()
	};
}

class MysqlStartup {
	private readonly release: Release;
	private readonly name: string;

	constructor(
		private readonly startup: Startup,
		private readonly isMaria: boolean
	) {
		this.release = { isMaria, version: startup.version };
		this.name = isMaria ? 'MariaDB' : 'MySQL';
	}

	*open(): Process<OpenDatabase> {
		const { startup, isMaria } = this;
		const { sys, version } = startup;
		const options = readServerOptions(sys);
		const setting = this.readSettings();
		const directory = options.get('datadir') || startup.directory;
		const files = startup.skipsEntrypoint
			? this.startDirectly(options, directory)
			: prepareDirectory(startup, directory, 'mysql');
		this.noteIgnoredSettings(options);
		const isNew = !files.exists(`${directory}/ibdata1`);
		const accounts = isNew ? yield* this.initialAccounts(setting) : undefined;
		this.rejectRemovedOptions(options);
		if (isNew) this.checkEmpty(files, directory);
		useMegabytes(startup, this.memoryMb(options));
		if (isNew) this.writeVersionMarker(files, directory);
		yield* this.lock(files, directory);
		if (!isNew) yield* this.upgrade(files, directory);
		yield* sleep(isNew ? startup.startupMs : Math.min(startup.startupMs, RESTART_MS));
		const first = accounts ?? { rootPassword: setting('ROOT_PASSWORD') ?? '', ...accountSettings(setting) };
		const { handler, log } = startMysql(sys, { files, directory, version, isMaria }, first);
		if (isNew) log.push(this.entrypointLine('Note', `${this.name} init process done. Ready for start up.`));
		for (const line of log) yield* sys.stdout.write(`${line}\n`);
		const port = portOf(options.get('port') ?? sys.env.get('MYSQL_TCP_PORT'), PORT);
		sys.memory.set(SOCKET_PORT, port);
		const writeLog = (code: string, text: string): Process<void> =>
			sys.stderr.write(`${this.logLine(isMaria ? 'Note' : 'System', code, 'Server', text)}\n`);
		const program = isMaria ? 'mariadbd' : '/usr/sbin/mysqld';
		const ready = isMaria
			? `\nVersion: '${version}-MariaDB-ubu2404'  socket: '/run/mysqld/mysqld.sock'  port: ${port}  mariadb.org binary distribution`
			: ` Version: '${version}'  socket: '/var/run/mysqld/mysqld.sock'  port: ${port}  MySQL Community Server - GPL.`;
		return {
			ports: isMaria || port === X_PORT ? [port] : [port, X_PORT],
			handler,
			ready: () => writeLog('010931', `${program}: ready for connections.${ready}`),
			stop: () =>
				writeLog(
					'010910',
					`${program}: Shutdown complete${isMaria ? '' : ` (mysqld ${version})  MySQL Community Server - GPL.`}`
				)
		};
	}

	secondServerError(): StartupError {
		return this.startup.sys.machine.files.user.uid === 0 ? this.rootError() : this.abortError([this.lockedLine()]);
	}

	/**
	 * Makes the checks that the server only fails without its entrypoint.
	 * @returns the file system, accessed as the server's user
	 */
	private startDirectly(options: ReadonlyMap<string, string>, directory: string): Files {
		const { sys, version, isDebian } = this.startup;
		const id = versionId(version);
		// The images that are based on Oracle Linux have `user=mysql` in /etc/my.cnf.
		const isOracle = !this.isMaria && !isDebian && id >= (id < 80000 ? 50739 : 80030);
		const user = options.get('user') ?? options.get('u') ?? (isOracle ? 'mysql' : undefined);
		const { files } = sys.machine;
		if (user === undefined && files.user.uid === 0) throw this.rootError();
		if (files.exists(`${directory}/ibdata1`)) return filesAsUser(files, user ?? 'mysql');
		if (this.isMaria || id < 80000)
			throw genericStartupError(
				`${this.name} finds no database in ${directory}, because its entrypoint hasn't created one.`
			);
		throw this.abortError([
			this.error('011011', 'Failed to find valid data directory.'),
			this.error('010020', 'Data Dictionary initialization failed.')
		]);
	}

	private rootError(): StartupError {
		return this.isMaria
			? this.abortError(['mariadbd: Please consult the MariaDB Documentation to find out how to run mariadbd as root!'])
			: this.abortError([
					this.error(
						'010123',
						'Fatal error: Please read "Security" section of the manual to find out how to run mysqld as root!'
					)
				]);
	}

	/** Returns a function that looks up an environment setting by name, without its MYSQL_ or MARIADB_ prefix. */
	private readSettings(): (name: string) => string | undefined {
		const { sys } = this.startup;
		const prefixes = this.isMaria ? ['MARIADB_', 'MYSQL_'] : ['MYSQL_'];
		const settings = readSettings(
			this.startup,
			sys.machine.files,
			prefixes.flatMap((prefix) => WITH_FILE_FORM.map((name) => prefix + name)),
			{
				line: this.isMaria ? 33 : 39,
				both: (name) => this.entrypointLine('ERROR', `Both ${name} and ${name}_FILE are set (but are exclusive)`)
			}
		);
		return (name) => prefixes.map((prefix) => settings.get(prefix + name) ?? sys.env.get(prefix + name)).find(Boolean);
	}

	private *initialAccounts(setting: (name: string) => string | undefined): Process<InitialAccounts> {
		const { sys, isOfficial } = this.startup;
		const ways = ['ROOT_PASSWORD', 'ALLOW_EMPTY_PASSWORD', 'RANDOM_ROOT_PASSWORD'];
		if (this.isMaria) ways.push('ALLOW_EMPTY_ROOT_PASSWORD', 'ROOT_PASSWORD_HASH', 'ROOT_PASSWORD_HASH_FILE');
		const failure = (text: string): StartupError => new StartupError([this.entrypointLine('ERROR', text)]);
		const variables = ['ROOT_PASSWORD', 'ALLOW_EMPTY_PASSWORD', 'RANDOM_ROOT_PASSWORD'].map(
			(name) => `\n    - MYSQL_${name}`
		);
		if (isOfficial && !ways.some(setting))
			throw failure(
				'Database is uninitialized and password option is not specified\n' +
					(this.isMaria
						? '\tYou need to specify one of MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_HASH, MARIADB_ALLOW_EMPTY_ROOT_PASSWORD and MARIADB_RANDOM_ROOT_PASSWORD'
						: `    You need to specify one of the following as an environment variable:${variables.join('')}`)
			);
		if (!this.isMaria && isOfficial && setting('USER') === 'root')
			throw failure(
				'MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user and cannot be used for the root user\n' +
					`    Remove MYSQL_USER="root" and use one of the following to control the root user password:${variables.join('')}`
			);
		if (!this.isMaria && setting('USER') && !setting('PASSWORD')) {
			const text = 'MYSQL_USER specified, but missing MYSQL_PASSWORD; MYSQL_USER will not be created';
			yield* sys.stderr.write(`${this.entrypointLine('Warn', text)}\n`);
		}
		const generated = setting('RANDOM_ROOT_PASSWORD') && sys.machine.rng.hex(32);
		if (generated) yield* sys.stdout.write(`${this.entrypointLine('Note', `GENERATED ROOT PASSWORD: ${generated}`)}\n`);
		return { rootPassword: generated ?? setting('ROOT_PASSWORD') ?? '', ...accountSettings(setting) };
	}

	private noteIgnoredSettings(options: ReadonlyMap<string, string>): void {
		const { sys, isOfficial } = this.startup;
		const ignored = [...options].filter(
			([name, value]) => !KNOWN_OPTIONS.test(name) && !(name === 'bind-address' && /^(0\.0\.0\.0|\*|::)$/.test(value))
		);
		noteIgnored(
			sys,
			`${this.name}'s option`,
			ignored.map(([name]) => name)
		);
		const own = isOfficial ? UNSIMULATED_VARIABLES : /^(MYSQL|MARIADB)_/;
		noteIgnored(sys, `${this.name}'s variable`, unknownVariables(sys, own, KNOWN_VARIABLES));
		noteReadOnly(sys, this.name, ['/run/mysqld', '/tmp']);
	}

	private rejectRemovedOptions(options: ReadonlyMap<string, string>): void {
		if (this.isMaria) return;
		const [name] = REMOVED.find(([name, since]) => options.has(name) && versionId(this.startup.version) >= since) ?? [];
		if (name !== undefined)
			throw this.abortError([this.error('000067', `unknown variable '${name}=${options.get(name)}'.`)]);
	}

	private checkEmpty(files: Files, directory: string): void {
		const isWritable = files.canAccess(directory, 'write');
		if (this.isMaria && !isWritable) throw genericStartupError(`MariaDB can't write to ${directory}.`);
		if (this.isMaria || !this.startup.isOfficial) return;
		if (isWritable && files.list(directory).every((name) => /^(\.|lost\+found$)/.test(name))) return;
		throw this.abortError([
			isWritable
				? this.error('010457', '--initialize specified but the data directory has files in it. Aborting.')
				: this.error('010460', '--initialize specified but the data directory exists and is not writable. Aborting.'),
			this.error(
				'013236',
				`The designated data directory ${directory}/ is unusable. You can remove all files that the server added to it.`
			)
		]);
	}

	private memoryMb(options: ReadonlyMap<string, string>): number {
		const major = Number.parseInt(this.startup.version);
		if (this.isMaria || major < 8) return this.isMaria ? MEMORY_MB.maria : MEMORY_MB.mysql5;
		const isLean =
			options.has('skip-performance-schema') || /^(0|off|false)$/i.test(options.get('performance-schema') ?? '');
		return (major === 8 ? MEMORY_MB.mysql8 : MEMORY_MB.mysql9) - (isLean ? PERFORMANCE_SCHEMA_MB : 0);
	}

	/** Records this server's version in the data directory, for upgrade checks on later starts. */
	private writeVersionMarker(files: Files, directory: string): void {
		files.write(`${directory}/ibdata1`, `${this.startup.version}${this.isMaria ? '-MariaDB' : ''}\n`, 0o640);
	}

	/** Locks the data directory. If another server holds the lock, retries every second until it times out. */
	private *lock(files: Files, directory: string): Process<void> {
		const seconds = this.isMaria ? 30 : 100;
		for (let second = 0; !(yield* tryLock(files, `${directory}/ibdata1`)); second++) {
			if (second === seconds) throw this.abortError([]);
			if (second === 0 || !this.isMaria) yield* this.startup.sys.stderr.write(`${this.lockedLine(directory)}\n`);
			yield* sleep(1000);
		}
	}

	private lockedLine(directory = this.startup.directory): string {
		return this.isMaria
			? this.error(
					'',
					`mariadbd: Can't lock aria control file '${directory}/aria_log_control' for exclusive use, error: 11. Will retry for 30 seconds`
				)
			: this.error('012574', 'Unable to lock ./ibdata1 error: 11', 'InnoDB');
	}

	private *upgrade(files: Files, directory: string): Process<void> {
		const mark = files.read(`${directory}/ibdata1`);
		const data = { isMaria: mark.includes('MariaDB'), version: /\d+(\.\d+)*/.exec(mark)?.[0] ?? this.startup.version };
		const failure = this.versionConflictError(data);
		if (failure) throw failure;
		this.writeVersionMarker(files, directory);
		const [from, to] = [versionId(data.version), versionId(this.startup.version)];
		if (this.isMaria || from >= to || to < 80000) return;
		const line = this.logLine('System', '013381', 'Server', `Server upgrade from '${from}' to '${to}' completed.`);
		yield* this.startup.sys.stderr.write(`${line}\n`);
	}

	private versionConflictError(data: Release): StartupError | undefined {
		const [from, to] = [versionId(data.version), versionId(this.startup.version)];
		const noDictionary = this.error('010020', 'Data Dictionary initialization failed.');
		const noEngine = (code: string, text: string): StartupError =>
			this.abortError([
				this.error(code, text, 'InnoDB'),
				"mysqld: Can't open file: 'mysql.ibd' (errno: 0 - )",
				this.error('010334', 'Failed to initialize DD Storage Engine'),
				noDictionary
			]);
		switch (conflictOf(data, this.release)) {
			case undefined:
				return undefined;
			case 'downgrade':
				return noEngine(
					'014061',
					`Invalid MySQL server downgrade: Cannot downgrade from ${from} to ${to}. Downgrade is only permitted between patch releases.`
				);
			case 'downgrade before 8.0.35':
				return noEngine(
					'013171',
					`Cannot boot server version ${to} on data directory built by version ${from}. Downgrade is not supported`
				);
			case 'downgrade to 5':
				return new StartupError(
					[
						this.error(
							'',
							'[FATAL] InnoDB: Table flags are 0 in the data dictionary but the flags in file ./ibdata1 are 0x4800!'
						)
					],
					2
				);
			case 'skipped version':
				return this.abortError([
					this.error(
						'014060',
						`Invalid MySQL server upgrade: Cannot upgrade from ${from} to ${to}. Upgrade to next major version is only allowed from the last LTS release, which version ${from} is not.`
					),
					noDictionary
				]);
			case 'redo log':
				return this.abortError([
					this.error('', `InnoDB: Unsupported redo log format. The redo log was created with MariaDB ${data.version}.`),
					this.error('', 'Unknown/unsupported storage engine: InnoDB')
				]);
			case 'other':
				return genericStartupError(
					`${this.name} ${this.startup.version} can't open the data of ${data.isMaria ? 'MariaDB' : 'MySQL'} ${data.version}.`
				);
		}
	}

	private abortError(lines: readonly string[]): StartupError {
		return new StartupError([...lines, this.error('010119', 'Aborting')]);
	}

	private error(code: string, text: string, subsystem = 'Server'): string {
		return this.logLine('ERROR', code, subsystem, text);
	}

	/** Formats a server log line. The error code and subsystem only appear in MySQL 8 and later. */
	private logLine(level: string, code: string, subsystem: string, text: string): string {
		const time = new Date(this.startup.sys.machine.sim.wallMs).toISOString();
		if (this.isMaria) return `${time.slice(0, 10)} ${time.slice(11, 19).replace(/^0/, ' ')} 0 [${level}] ${text}`;
		const head = `${time.replace('Z', '000Z')} 0`;
		if (versionId(this.startup.version) >= 80000) return `${head} [${level}] [MY-${code}] [${subsystem}] ${text}`;
		return `${head} [${level.replace('System', 'Note')}] ${subsystem === 'InnoDB' ? 'InnoDB: ' : ''}${text}`;
	}

	private entrypointLine(level: string, text: string): string {
		const time = new Date(this.startup.sys.machine.sim.wallMs).toISOString().slice(0, 19).replace('T', ' ');
		return `${time}+00:00 [${level}] [Entrypoint]: ${text}`;
	}
}

function accountSettings(setting: (name: string) => string | undefined): Omit<InitialAccounts, 'rootPassword'> {
	return {
		rootHost: setting('ROOT_HOST') ?? '%',
		database: setting('DATABASE'),
		user: setting('USER'),
		password: setting('PASSWORD')
	};
}
