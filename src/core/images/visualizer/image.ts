import { lazyProgram } from '../../engine/runtime/lazy-program.ts';
import { LazyModule } from '../../sim/lazy.ts';
import type { Application } from '../application.ts';
import type * as Code from './visualizer-programs.ts';

const code = new LazyModule<typeof Code>('the visualizer');

const node = lazyProgram({ name: 'node', handles: ['SIGTERM', 'SIGINT'] }, code, (app, sys) => app.runNode(sys));

export const VISUALIZER: Application<typeof Code> = {
	code,
	catalog: {
		names: ['dockersamples/visualizer'],
		equip: (image) => ({ ...image, programs: { ...image.programs, node } })
	}
};
