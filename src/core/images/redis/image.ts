import type { Program } from '../../sim/sys.ts';
import { type ImageSource, PATH } from '../../engine/images/source.ts';
import { lazyProgram } from '../../engine/runtime/lazy-program.ts';
import { LazyModule } from '../../sim/lazy.ts';
import type { Application } from '../application.ts';
import { ALPINE, DEBIAN, layers, PLATFORMS } from '../common/layers.ts';
import type * as Code from './redis-programs.ts';

const redisModule = new LazyModule<typeof Code>('Redis');

const redisServer = lazyProgram({ name: 'redis-server', handles: ['SIGTERM', 'SIGINT'] }, redisModule, (code, sys) =>
	code.runRedis(sys)
);
const redisEntrypoint = lazyProgram({ name: 'docker-entrypoint.sh', handles: [] }, redisModule, (code, sys) =>
	code.runEntrypoint(sys)
);
export const redisCli = lazyProgram({ name: 'redis-cli', handles: [] }, redisModule, (code, sys) =>
	code.runRedisCli(sys)
);
export const vendorServer = lazyProgram(redisServer, redisModule, (code, sys) => code.runVendorRedis(sys));

/** The `redis-cli` command that is installed on every simulated machine. */
export const redisCliProgram: Program = {
	name: 'redis-cli',
	*run(sys) {
		return yield* (yield* redisModule.load()).runRedisCli(sys);
	}
};

function redisConfig(version: string): ImageSource['config'] {
	return {
		entrypoint: ['docker-entrypoint.sh'],
		cmd: ['redis-server'],
		env: [PATH, `REDIS_VERSION=${version}`],
		exposedPorts: ['6379/tcp'],
		workingDir: '/data',
		volumes: ['/data']
	};
}

export const REDIS: Application<typeof Code> = {
	code: redisModule,
	images: [
		{
			name: 'redis',
			tags: ['latest', '8', '8.0', '8.0.2'],
			content: '8.0.2',
			createdMs: Date.UTC(2025, 4, 28, 1, 19, 4),
			// Redis logs its version next to the date, so `latest` has to match the simulated date.
			formerLatest: [
				{ untilMs: Date.UTC(2016, 6, 1), content: '3.2.0', config: redisConfig('3.2.0') },
				{ untilMs: Date.UTC(2017, 0, 1), content: '3.2.5', config: redisConfig('3.2.5') },
				{ untilMs: Date.UTC(2020, 10, 1), content: '6.0.8', config: redisConfig('6.0.8') }
			],
			platforms: PLATFORMS,
			layers: layers(
				[...DEBIAN],
				[0.9, 2.3, 'RUN /bin/sh -c apt-get install -y tini # buildkit'],
				[18.1, 50.9, 'RUN /bin/sh -c build redis # buildkit']
			),
			config: redisConfig('8.0.2'),
			programs: { 'docker-entrypoint.sh': redisEntrypoint, 'redis-server': redisServer, 'redis-cli': redisCli },
			accounts: ['redis'],
			userland: 'debian'
		},
		{
			name: 'redis',
			tags: ['alpine', '8-alpine'],
			content: '8.0.2-alpine',
			createdMs: Date.UTC(2025, 4, 28, 1, 20, 37),
			platforms: PLATFORMS,
			layers: layers([...ALPINE], [12.8, 37.1, 'RUN /bin/sh -c build redis # buildkit']),
			config: redisConfig('8.0.2'),
			programs: { 'docker-entrypoint.sh': redisEntrypoint, 'redis-server': redisServer, 'redis-cli': redisCli },
			accounts: ['redis'],
			userland: 'busybox'
		},
		{
			// Easemob's private Redis image from 2016, which has a custom entrypoint.
			registry: 'docker-registry-cn.easemob.com',
			name: 'redis',
			tags: ['latest', '3.2'],
			content: '3.2.5 of easemob',
			createdMs: Date.UTC(2016, 9, 27, 8, 12, 40),
			platforms: PLATFORMS,
			layers: layers(
				[51.3, 125.1, 'ADD file:jessie in /'],
				[8.9, 22.6, 'RUN /bin/sh -c build redis 3.2.5'],
				[0.001, 0.002, 'COPY file:entrypoint.sh in /']
			),
			config: { ...redisConfig('3.2.5'), entrypoint: ['/entrypoint.sh'] },
			programs: { 'entrypoint.sh': redisEntrypoint, 'redis-server': redisServer, 'redis-cli': redisCli },
			userland: 'debian',
			also: ['ping', 'telnet']
		}
	]
};
