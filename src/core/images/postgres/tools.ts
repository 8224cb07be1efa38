import type { Process } from '../../sim/process.ts';
import type { ContainerProgram, ContainerSys } from '../../engine/runtime/program.ts';
import { canConnect } from '../catalog/dependencies.ts';
import { getopt, type OptionTable } from '../../formats/getopt.ts';
import { formatAddress, PostgresConnection, targetOf } from './connection.ts';
import { askPassword } from './psql.ts';

const CONNECT_MS = 3_000;
const CONNECTION: OptionTable['long'] = { host: 'h', port: 'p', username: 'U', dbname: 'd', 'no-password': 'w' };

/** Runs `pg_isready`. Exits with 0 if the server accepts connections, and 2 if it doesn't respond. */
export function* runIsReady(sys: ContainerSys): Process<number> {
	const options = getopt(sys.argv.slice(1), {
		short: 'd:h:p:U:t:q',
		long: { ...CONNECTION, quiet: 'q', timeout: 't' }
	});
	const target = targetOf(sys, options, []);
	const isUp = yield* canConnect(sys, target.host ?? 'localhost', target.port, CONNECT_MS);
	if (!options.has('q'))
		yield* sys.stdout.write(`${formatAddress(target)} - ${isUp ? 'accepting connections' : 'no response'}\n`);
	return isUp ? 0 : 2;
}

export const runCreatedb = statementTool('createdb', 'create', 'creation');
export const runDropdb = statementTool('dropdb', 'drop', 'removal');

function statementTool(program: string, verb: string, noun: string): ContainerProgram['main'] {
	return function* (sys) {
		const options = getopt(sys.argv.slice(1), { short: 'h:p:U:we', long: { ...CONNECTION, 'if-exists': 'i' } });
		const [name] = options.operands;
		const fail = function* (text: string): Process<number> {
			yield* sys.stderr.write(`${program}: error: ${text}\n`);
			return 1;
		};
		const target = { ...targetOf(sys, options, []), database: 'postgres' };
		const link = yield* PostgresConnection.open(sys, target, () => askPassword(sys, target.user));
		if (typeof link === 'string') return yield* fail(link);
		const reply = yield* link.request({ query: `${verb} database "${name ?? target.user}"` });
		link.close();
		if (!reply?.error) return 0;
		return yield* fail(`database ${noun} failed: ERROR:  ${reply.error.message}`);
	};
}
