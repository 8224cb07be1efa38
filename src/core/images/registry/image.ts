import type { ImageSource } from '../../engine/images/source.ts';
import { lazyProgram } from '../../engine/runtime/lazy-program.ts';
import type { ContainerProgram } from '../../engine/runtime/program.ts';
import { LazyModule } from '../../sim/lazy.ts';
import type { Application } from '../application.ts';
import type * as Code from './registry-programs.ts';

const registryModule = new LazyModule<typeof Code>('the registry');

/** Returns the image's default config.yml. Version 3 enables deletion. */
const config = (isOld: boolean): string => `version: 0.1
log:
  fields:
    service: registry
storage:
${isOld ? '' : '  delete:\n    enabled: true\n'}  cache:
    blobdescriptor: inmemory
  filesystem:
    rootdirectory: /var/lib/registry
http:
  addr: :5000
  headers:
    X-Content-Type-Options: [nosniff]
`;

const entrypoint: ContainerProgram = {
	name: 'entrypoint.sh',
	handles: [],
	main(sys) {
		const words = sys.argv.slice(1);
		const first = words[0] ?? '';
		if (/\.ya?ml$/.test(first)) return sys.exec(['registry', 'serve', ...words]);
		return sys.exec(/^(serve$|garbage-collect$|help$|-)/.test(first) ? ['registry', ...words] : words);
	}
};

function equip(image: ImageSource): ImageSource {
	const version = image.content;
	const registry = lazyProgram({ name: 'registry', handles: ['SIGTERM', 'SIGINT'] }, registryModule, (code, sys) =>
		code.runRegistry(sys, version)
	);
	return {
		...image,
		programs: { 'entrypoint.sh': entrypoint, registry },
		files: { [image.config.cmd![0]!]: config(version.startsWith('2')) }
	};
}

export const REGISTRY: Application<typeof Code> = { code: registryModule, catalog: { names: ['registry'], equip } };
