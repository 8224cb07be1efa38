import type { ContainerSys } from '../../engine/runtime/program.ts';
import type { Process } from '../../sim/process.ts';
import { noteVariables } from './config.ts';
import { runRedis, switchToAccount } from './server.ts';

export { runRedisCli } from './client.ts';
export { runRedis };

/**
 * Runs the official image's docker-entrypoint.sh. If the first argument is an option or a .conf file, it prepends
 * `redis-server`.
 */
export function* runEntrypoint(sys: ContainerSys): Process<number> {
	const argv = sys.argv.slice(1);
	const isArgument = argv[0]?.startsWith('-') || argv[0]?.endsWith('.conf');
	const command = isArgument ? ['redis-server', ...argv] : argv;
	if (command[0] === 'redis-server') switchToAccount(sys);
	return yield* sys.exec(command);
}

/** Runs the Redis server in a third-party image. */
export function runVendorRedis(sys: ContainerSys): Process<number> {
	noteVariables(sys);
	return runRedis(sys);
}
