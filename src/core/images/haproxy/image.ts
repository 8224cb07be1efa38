import { lateProgram } from '../../engine/runtime/late-program.ts';
import type { ContainerProgram } from '../../engine/runtime/program.ts';
import { haproxyCode } from './late.ts';

export const HAPROXY_PROGRAMS: Readonly<Record<string, ContainerProgram>> = {
	'docker-entrypoint.sh': {
		name: 'docker-entrypoint.sh',
		handles: [],
		*main(world) {
			const argv = world.argv.slice(1);
			if (argv[0]?.startsWith('-')) argv.unshift('haproxy');
			return yield* world.exec(argv[0] === 'haproxy' ? ['haproxy', '-W', '-db', ...argv.slice(1)] : argv);
		}
	},
	haproxy: lateProgram(
		{ name: 'haproxy', handles: ['SIGTERM', 'SIGINT', 'SIGUSR1', 'SIGUSR2', 'SIGHUP'] },
		haproxyCode,
		(code, world) => code.runHaproxy(world)
	)
};
