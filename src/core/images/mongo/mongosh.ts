import { FileError } from '../../sim/fs/files.ts';
import { joinPath } from '../../sim/fs/paths.ts';
import type { Process } from '../../sim/process.ts';
import { lineBuffered } from '../../sim/stream.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import { DatabaseConnection } from '../common/databases/wire.ts';
import { getopt, type Options, type OptionTable } from '../../formats/getopt.ts';
import type { MongoRequest, Reply } from './server.ts';
import { MongoShell, Quit, ShellError } from './shell.ts';

const PORT = 27017;
const OPTIONS: OptionTable = {
	short: 'h:P:u:p:e:f:A:qnV',
	long: {
		host: 'h', port: 'P', username: 'u', password: 'p', eval: 'e', file: 'f', authenticationDatabase: 'A', authenticationMechanism: 'A',
		quiet: 'q', norc: 'n', version: 'V'
	}
}; // prettier-ignore

/**
 * Runs the MongoDB shell.
 * @param version the image's MongoDB version
 * @param options.isOld true to imitate the legacy `mongo` shell instead of `mongosh`
 */
export function* runMongosh(sys: ContainerSys, version: string, { isOld = false } = {}): Process<number> {
	const options = getopt(sys.argv.slice(1), OPTIONS);
	if (options.unknown !== undefined) {
		const what = /^--(json|tls|ssl|shell|nodb|retryWrites|api\w*|aws\w*|build-info|help|deep-inspect)/.test(
			options.unknown
		);
		yield* sys.stderr.write(
			what
				? `mongosh: swarmlab does not simulate ${options.unknown}\n`
				: `MongoshUnimplementedError: [COMMON-10001] Error parsing command line: unrecognized option: ${options.unknown}\n`
		);
		return 1;
	}
	const { host, port, database, scripts, ...credentials } = addressOf(options);
	const connection = yield* DatabaseConnection.open(sys, host, port);
	if (typeof connection === 'string') {
		if (isOld) yield* sys.stdout.write(`Error: couldn't connect to server ${host}:${port}\n`);
		else if (connection === 'unknown host')
			yield* sys.stderr.write(`MongoServerSelectionError: getaddrinfo ENOTFOUND ${host}\n`);
		else yield* sys.stderr.write(`MongoNetworkError: connect ECONNREFUSED ${host}:${port}\n`);
		return 1;
	}
	const login = yield* connection.request<Reply>({ ...credentials, database, command: 'login' } satisfies MongoRequest);
	if (login?.error !== undefined) {
		yield* sys.stderr.write(`MongoServerError: ${login.error}\n`);
		return 1;
	}
	const shell = new MongoShell(connection, credentials, database, { version, isOld });
	const given = options.given
		.filter(({ letter }) => letter === 'e' || letter === 'f')
		.map(({ letter, value }) => ({ isFile: letter === 'f', value }));
	const all = [...given, ...scripts.map((value) => ({ isFile: true, value }))];
	const code = all.length > 0 ? yield* runAll(sys, shell, all) : yield* runRepl(sys, shell, options.has('q'), isOld);
	connection.close();
	return code;
}

interface Target {
	host: string;
	port: number;
	database: string;
	user?: string;
	password?: string;
	/** The .js files named on the command line. */
	scripts: string[];
}

/**
 * Reads the connection target from the command line. Accepts forms such as 'mongodb://root:secret@db:27017/shop',
 * 'db:27017/shop' and 'shop'.
 */
function addressOf(options: Options): Target {
	const scripts = options.operands.filter((word) => word.endsWith('.js'));
	const given = options.operands.find((word) => !word.endsWith('.js')) ?? '';
	const isAddress = /^mongodb(\+srv)?:\/\/|[:/]|^[\d.]+$/.test(given);
	const [, name, secret, host, port, database] =
		/^(?:mongodb:\/\/)?(?:([^:@/]+):([^@/]*)@)?([^:/,]*)(?::(\d+))?[^/]*(?:\/([^?]*))?/.exec(isAddress ? given : '') ??
		[];
	const user = options.value('u') ?? name;
	const password = options.value('p') ?? (secret === undefined ? undefined : decodeURIComponent(secret));
	return {
		host: options.value('h') ?? (host === 'localhost' || !host ? '127.0.0.1' : host),
		port: Number(options.value('P') ?? port ?? PORT),
		database: (isAddress ? database : given) || 'test',
		...(user === undefined ? {} : { user }),
		...(password === undefined ? {} : { password }),
		scripts
	};
}

function* runAll(
	sys: ContainerSys,
	shell: MongoShell,
	all: readonly { isFile: boolean; value: string }[]
): Process<number> {
	for (const [i, { isFile, value }] of all.entries()) {
		try {
			const text = isFile ? sys.machine.files.read(joinPath(sys.cwd, value)) : value;
			const printed = yield* shell.run(text, (line) => sys.stdout.write(`${line}\n`));
			// Like mongosh, only print the result of the last `--eval`.
			if (printed !== undefined && i === all.length - 1 && !isFile) yield* sys.stdout.write(`${printed}\n`);
		} catch (error) {
			if (error instanceof Quit) return error.code;
			if (!(error instanceof ShellError || error instanceof FileError)) throw error;
			yield* sys.stderr.write(
				`${error instanceof FileError ? `Error: ENOENT: no such file or directory, open '${value}'` : error.message}\n`
			);
			return 1;
		}
	}
	return 0;
}

/** Reads and runs commands from stdin, one line at a time. mongosh prints its prompt even without a terminal. */
function* runRepl(sys: ContainerSys, shell: MongoShell, isQuiet: boolean, isOld: boolean): Process<number> {
	if (!isQuiet && sys.terminal(0)) yield* sys.stdout.write("Type 'exit' to leave.\n\n");
	let rest = '';
	let hitUnsimulated = false;
	const input = lineBuffered(sys.stdin);
	for (;;) {
		if (sys.terminal(0) || !isOld) yield* sys.stdout.write(isOld ? '> ' : `${shell.database}> `);
		while (!rest.includes('\n')) {
			const chunk = yield* input.read();
			if (chunk === undefined) return hitUnsimulated ? 1 : 0;
			rest += chunk;
		}
		const line = rest.slice(0, rest.indexOf('\n')).trim();
		rest = rest.slice(rest.indexOf('\n') + 1);
		if (/^(exit|quit)(\(\))?;?$/.test(line)) return hitUnsimulated ? 1 : 0;
		if (line === '') continue;
		try {
			const printed = yield* shell.run(line, (text) => sys.stdout.write(`${text}\n`));
			if (printed !== undefined) yield* sys.stdout.write(`${printed}\n`);
		} catch (error) {
			if (error instanceof Quit) return error.code;
			if (!(error instanceof ShellError)) throw error;
			hitUnsimulated ||= error.isUnsimulated;
			yield* sys.stderr.write(`${error.message}\n`);
		}
	}
}
