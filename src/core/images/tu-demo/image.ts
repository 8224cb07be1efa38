import { type ImageSource, PATH } from '../../engine/images/source.ts';
import { lazyProgram } from '../../engine/runtime/lazy-program.ts';
import type { ContainerProgram } from '../../engine/runtime/program.ts';
import { LazyModule } from '../../sim/lazy.ts';
import type { Application } from '../application.ts';
import { layers, PLATFORMS } from '../common/layers.ts';
import type * as Code from './tu-demo-programs.ts';

const tuDemoModule = new LazyModule<typeof Code>('tu-demo');

const tuDemo = (version: 'v1' | 'v2'): ContainerProgram =>
	lazyProgram({ name: 'tu-demo', handles: ['SIGTERM', 'SIGINT', 'SIGWINCH'] }, tuDemoModule, (code, sys) =>
		code.runTuDemo(sys, version)
	);

export const TU_DEMO: Application<typeof Code> = {
	code: tuDemoModule,
	images: (['v1', 'v2'] as const).map((version): ImageSource => ({
		name: 'nigelpoulton/tu-demo',
		tags: version === 'v1' ? ['v1', 'latest'] : ['v2'],
		content: version,
		createdMs: Date.UTC(2016, 6, version === 'v1' ? 20 : 21, 10, 4, 9),
		platforms: PLATFORMS,
		layers: layers([18.2, 44.6, 'ADD rootfs.tar / '], [1.6, 3.7, 'COPY dir:app in /app ']),
		config: { cmd: ['tu-demo'], env: [PATH], exposedPorts: ['80/tcp'] },
		programs: { 'tu-demo': tuDemo(version) },
		userland: 'busybox'
	}))
};
