import type { ContainerWorld } from '../../engine/runtime/program.ts';
import type { Process } from '../../sim/process.ts';
import { noteVariables } from './config.ts';
import { runRedis, switchToAccount } from './server.ts';

export { runRedisCli } from './client.ts';
export { runRedis };

/** docker-entrypoint.sh of the official image: options alone are for redis-server. */
export function* runEntrypoint(world: ContainerWorld): Process<number> {
	const argv = world.argv.slice(1);
	const isArgument = argv[0]?.startsWith('-') || argv[0]?.endsWith('.conf');
	const command = isArgument ? ['redis-server', ...argv] : argv;
	if (command[0] === 'redis-server') switchToAccount(world);
	return yield* world.exec(command);
}

/** The server in other vendors' images. */
export function runVendorRedis(world: ContainerWorld): Process<number> {
	noteVariables(world);
	return runRedis(world);
}
