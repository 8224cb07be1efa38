import type { Program } from '../../sim/sys.ts';
import type { ContainerProgram } from '../../engine/runtime/program.ts';
import { runRedisCli } from './client.ts';
import { runRedis, switchToAccount } from './server.ts';

/** Keeps strings, lists, hashes and sets, and speaks RESP. */
export const redisServer: ContainerProgram = {
	name: 'redis-server',
	handles: ['SIGTERM', 'SIGINT'],
	main: runRedis
};

/** On every machine, and in the containers of the image. */
export const redisCli: ContainerProgram = {
	name: 'redis-cli',
	handles: [],
	main: runRedisCli
};

export const redisCliProgram: Program = { name: 'redis-cli', run: runRedisCli };

/** docker-entrypoint.sh of the official image: options alone are for redis-server. */
export const redisEntrypoint: ContainerProgram = {
	name: 'docker-entrypoint.sh',
	handles: [],
	*main(world) {
		const argv = world.argv.slice(1);
		const isArgument = argv[0]?.startsWith('-') || argv[0]?.endsWith('.conf');
		const command = isArgument ? ['redis-server', ...argv] : argv;
		if (command[0] === 'redis-server') switchToAccount(world);
		return yield* world.exec(command);
	}
};
