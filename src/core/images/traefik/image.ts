import type { ImageSource } from '../../engine/images/source.ts';
import { lazyProgram } from '../../engine/runtime/lazy-program.ts';
import type { ContainerProgram } from '../../engine/runtime/program.ts';
import { LazyModule } from '../../sim/lazy.ts';
import type { Application } from '../application.ts';
import type * as Code from './traefik-programs.ts';

const traefikModule = new LazyModule<typeof Code>('Traefik');

function equip(image: ImageSource): ImageSource {
	const plain = image.programs.traefik;
	if (!plain) return image;
	// Assume version 3 for codename tags such as "mimolette".
	const version = /^v?(\d+(\.\d+)*)/.exec(image.content)?.[1] ?? '3';
	const traefik: ContainerProgram = version.startsWith('1')
		? {
				...plain,
				main(sys) {
					sys.machine.sim.notes.show(
						"Swarmlab simulates Traefik 2 and 3. Version 1 starts here, but it doesn't route anything."
					);
					return plain.main(sys);
				}
			}
		: lazyProgram({ name: 'traefik', handles: ['SIGTERM', 'SIGINT'] }, traefikModule, (code, sys) =>
				code.runTraefik(sys, version)
			);
	return { ...image, programs: { ...image.programs, traefik } };
}

export const TRAEFIK: Application<typeof Code> = { code: traefikModule, catalog: { names: ['traefik'], equip } };
