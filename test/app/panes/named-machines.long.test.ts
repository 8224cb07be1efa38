import { expect, it } from 'vitest';
import { visibleBlocks } from '../../../src/app/catalog/visible-blocks.ts';
import { machinesFor } from '../../../src/app/panes/terminal/named-machines.ts';
import { COURSE, courseLesson } from '../../course/course.ts';

it.each([
	['deep-dive-lock', 'rotate', 'mgr1 mgr2 mgr3'],
	['deep-dive-lock', 'worker', 'mgr1 mgr2 mgr3 wrk1'],
	// The text names the workers, but the commands need a manager.
	['deep-dive-scale', 'down', 'mgr1 wrk2 wrk3'],
	['deep-dive-backup', 'whole', 'mgr1 mgr2 mgr3 wrk1 wrk2'],
	['live-project', 'servers', 'laptop srv1 srv2 srv3']
])('%s/%s begins with tabs for %s', (id, stepId, tabs) => {
	for (const file of COURSE.files.filter((one) => one.id === id)) {
		const { steps, cluster } = courseLesson(file);
		const step = steps.find((one) => one.id === stepId)!;
		const machines = cluster.machines.map(({ name }) => name);
		expect(machinesFor(step, visibleBlocks(step, {}), machines).join(' '), file.language).toBe(tabs);
	}
});
