import type { ImageSource } from '../../engine/images/source.ts';
import { unsimulated } from '../common/unsimulated.ts';
import { lazyProgram } from '../../engine/runtime/lazy-program.ts';
import type { ContainerProgram } from '../../engine/runtime/program.ts';
import { LazyModule } from '../../sim/lazy.ts';
import type { Application } from '../application.ts';
import type * as Code from './wordpress-programs.ts';

const wordpressModule = new LazyModule<typeof Code>('WordPress');

/** The WordPress version assumed for tags without a version number. */
const LATEST = '7.1.0';

/** Adds the programs for the image's variant: Apache, `fpm` or `cli`. */
function equip(image: ImageSource): ImageSource {
	const version = /^\d+(\.\d+)*/.exec(image.content)?.[0] ?? LATEST;
	const entrypoint = lazyProgram({ name: 'docker-entrypoint.sh', handles: [] }, wordpressModule, (code, sys) =>
		code.runEntrypoint(sys, version)
	);
	const shared = { ...unsimulated('php docker-php-ext-install'), 'docker-entrypoint.sh': entrypoint };
	const { stopSignal: _, exposedPorts: __, ...config } = image.config;
	if (image.content.startsWith('cli'))
		return { ...image, config: { ...config, cmd: ['wp', 'shell'] }, programs: { ...shared, ...unsimulated('wp') } };
	const owned = { accounts: [image.userland === 'busybox' ? 'www-data:82' : 'www-data'], volumeMode: 0o1777 };
	if (image.content.includes('fpm')) {
		const fpm = lazyProgram(
			{ name: 'php-fpm', handles: ['SIGTERM', 'SIGINT', 'SIGQUIT'] },
			wordpressModule,
			(code, sys) => code.runFpm(sys)
		);
		return {
			...image,
			config: { ...config, cmd: ['php-fpm'], exposedPorts: ['9000/tcp'], stopSignal: 'SIGQUIT' },
			programs: { ...shared, 'php-fpm': fpm },
			...owned
		};
	}
	const apache: ContainerProgram = lazyProgram(
		{ name: 'apache2', handles: ['SIGTERM', 'SIGINT', 'SIGWINCH', 'SIGHUP', 'SIGUSR1'] },
		wordpressModule,
		(code, sys) => code.runApache(sys)
	);
	const control = unsimulated('apachectl apache2ctl a2enmod a2ensite');
	return { ...image, programs: { ...shared, ...control, 'apache2-foreground': apache, apache2: apache }, ...owned };
}

export const WORDPRESS: Application<typeof Code> = { code: wordpressModule, catalog: { names: ['wordpress'], equip } };
