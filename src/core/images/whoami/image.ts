import { PATH } from '../../engine/images/source.ts';
import { lazyProgram } from '../../engine/runtime/lazy-program.ts';
import { LazyModule } from '../../sim/lazy.ts';
import type { Application } from '../application.ts';
import { layers, PLATFORMS } from '../common/layers.ts';
import type * as Code from './whoami-programs.ts';

const whoamiModule = new LazyModule<typeof Code>('whoami');

const SIGNALS = ['SIGTERM', 'SIGINT', 'SIGHUP', 'SIGQUIT'] as const;
const rpiWhoami = lazyProgram({ name: 'http', handles: SIGNALS }, whoamiModule, (code, sys) => code.runRpiWhoami(sys));
const traefikWhoami = lazyProgram({ name: 'whoami', handles: SIGNALS }, whoamiModule, (code, sys) =>
	code.runTraefikWhoami(sys)
);

export const WHOAMI: Application<typeof Code> = {
	code: whoamiModule,
	images: [
		{
			name: 'hypriot/rpi-whoami',
			tags: ['latest'],
			content: '2016-02',
			createdMs: Date.UTC(2016, 1, 25, 9, 31, 17),
			platforms: PLATFORMS,
			layers: layers([2.6, 6.8, 'COPY file:http in /http']),
			config: { cmd: ['/http'], env: ['PORT=8000'], exposedPorts: ['8000/tcp'] },
			programs: { http: rpiWhoami },
			userland: 'none'
		},
		{
			name: 'traefik/whoami',
			tags: ['latest', 'v1.11.0', 'v1.11'],
			content: 'v1.11.0',
			createdMs: Date.UTC(2025, 3, 28, 14, 20, 11),
			platforms: PLATFORMS,
			layers: layers(
				[0.3, 0.6, 'COPY /usr/share/zoneinfo /usr/share/zoneinfo # buildkit'],
				[2.6, 5.9, 'COPY whoami / # buildkit']
			),
			config: { entrypoint: ['/whoami'], env: [PATH], exposedPorts: ['80/tcp'] },
			programs: { whoami: traefikWhoami },
			userland: 'none'
		}
	]
};
