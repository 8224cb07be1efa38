import { lazyProgram } from '../../engine/runtime/lazy-program.ts';
import type { ContainerProgram } from '../../engine/runtime/program.ts';
import { PATH } from '../../engine/images/source.ts';
import { LazyModule } from '../../sim/lazy.ts';
import type { Application } from '../application.ts';
import { DEBIAN, layers, PLATFORMS } from '../common/layers.ts';
import type * as Code from './haproxy-programs.ts';

const haproxyModule = new LazyModule<typeof Code>('HAProxy');

const HAPROXY_PROGRAMS: Readonly<Record<string, ContainerProgram>> = {
	'docker-entrypoint.sh': {
		name: 'docker-entrypoint.sh',
		handles: [],
		*main(sys) {
			const argv = sys.argv.slice(1);
			if (argv[0]?.startsWith('-')) argv.unshift('haproxy');
			return yield* sys.exec(argv[0] === 'haproxy' ? ['haproxy', '-W', '-db', ...argv.slice(1)] : argv);
		}
	},
	haproxy: lazyProgram(
		{ name: 'haproxy', handles: ['SIGTERM', 'SIGINT', 'SIGUSR1', 'SIGUSR2', 'SIGHUP'] },
		haproxyModule,
		(code, sys) => code.runHaproxy(sys)
	)
};

export const HAPROXY: Application<typeof Code> = {
	code: haproxyModule,
	images: [
		{
			name: 'haproxy',
			tags: ['latest', '3', '3.1'],
			content: '3.1.7',
			createdMs: Date.UTC(2025, 3, 22, 1, 40, 12),
			// The image ran as root before version 2.4. Source: docker-library/haproxy#160.
			formerLatest: [
				{
					untilMs: Date.UTC(2021, 4, 14),
					content: '2.2.4',
					config: { env: [PATH, 'HAPROXY_VERSION=2.2.4'], user: '', workingDir: '' }
				}
			],
			platforms: PLATFORMS,
			layers: layers([...DEBIAN], [13.6, 34.2, 'RUN /bin/sh -c build haproxy # buildkit']),
			config: {
				entrypoint: ['docker-entrypoint.sh'],
				cmd: ['haproxy', '-f', '/usr/local/etc/haproxy/haproxy.cfg'],
				env: [PATH, 'HAPROXY_VERSION=3.1.7'],
				user: 'haproxy',
				stopSignal: 'SIGUSR1',
				workingDir: '/var/lib/haproxy'
			},
			programs: HAPROXY_PROGRAMS,
			userland: 'debian'
		}
	]
};
