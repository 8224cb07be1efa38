import { type ImageSource, PATH } from '../../engine/images/source.ts';
import { lazyProgram } from '../../engine/runtime/lazy-program.ts';
import { LazyModule } from '../../sim/lazy.ts';
import type { Application } from '../application.ts';
import { ALPINE, DEBIAN, layers, PLATFORMS } from '../common/layers.ts';
import type * as Code from './httpd-programs.ts';
import { HTTPD_FILES } from './files.ts';

const httpdModule = new LazyModule<typeof Code>('Apache httpd');

const httpd = lazyProgram(
	{ name: 'httpd-foreground', handles: ['SIGTERM', 'SIGINT', 'SIGWINCH', 'SIGHUP', 'SIGUSR1'] },
	httpdModule,
	(code, sys) => code.runHttpd(sys)
);

function httpdImages(): ImageSource[] {
	const image = (version: string, tags: string[], createdMs: number, userland: 'debian' | 'busybox'): ImageSource => ({
		name: 'httpd',
		tags,
		content: `${version} ${userland}`,
		createdMs,
		platforms: PLATFORMS,
		layers:
			userland === 'debian'
				? layers([...DEBIAN], [28.6, 73.2, 'RUN /bin/sh -c build httpd # buildkit'])
				: layers([...ALPINE], [18.4, 54.7, 'RUN /bin/sh -c build httpd # buildkit']),
		config: {
			cmd: ['httpd-foreground'],
			env: [
				`${PATH.replace('PATH=', 'PATH=/usr/local/apache2/bin:')}`,
				`HTTPD_VERSION=${version}`,
				'HTTPD_PREFIX=/usr/local/apache2'
			],
			exposedPorts: ['80/tcp'],
			workingDir: '/usr/local/apache2',
			stopSignal: 'SIGWINCH'
		},
		programs: { 'httpd-foreground': httpd, httpd, apachectl: httpd },
		userland,
		files: HTTPD_FILES
	});
	return [
		image('2.4.63', ['latest', '2', '2.4', '2.4.63'], Date.UTC(2025, 0, 23, 23, 31, 2), 'debian'),
		image('2.4.63', ['alpine', '2.4-alpine', '2-alpine'], Date.UTC(2025, 0, 23, 23, 32, 40), 'busybox'),
		image('2.4.16', ['2.4.16'], Date.UTC(2015, 6, 20, 18, 4, 31), 'debian'),
		image('2.2.31', ['2.2.31'], Date.UTC(2016, 10, 1, 19, 12, 44), 'debian'),
		image('2.2.32', ['2.2.32', '2.2'], Date.UTC(2017, 0, 17, 4, 20, 8), 'debian')
	];
}

export const HTTPD: Application<typeof Code> = { code: httpdModule, images: httpdImages() };
