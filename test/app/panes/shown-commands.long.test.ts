import { expect, it } from 'vitest';
import { visibleBlocks } from '../../../src/app/catalog/visible-blocks.ts';
import { shownCommands } from '../../../src/app/panes/terminal/shown-commands.ts';
import type { Step } from '../../../src/core/lesson/lesson-types.ts';
import { COURSE, courseLesson } from '../../course/course.ts';

const stepOf = (id: string, step: string): Step =>
	courseLesson(COURSE.files.find((file) => file.id === id)!).steps.find((one) => one.id === step)!;

it('has the cards and the options in the text, once they are in view', () => {
	const stop = stepOf('swarm-replicas', 'stop');
	expect(shownCommands(visibleBlocks(stop, {})).join()).not.toContain('docker stop');
	expect(shownCommands(stop.blocks).join()).toContain('docker stop');
	expect(shownCommands(stepOf('swarm-replicas', 'constraints').blocks)).toContain('--constraint-rm');
});

it("has neither a solution, a hint nor a turn's answer", () => {
	expect(shownCommands(stepOf('swarm-replicas', 'stop').blocks).join()).not.toContain('scale');
	expect(shownCommands(stepOf('swarm-mesh', 'private').blocks).join()).not.toContain('--publish-rm');
	const lines = shownCommands(stepOf('deep-dive-lock', 'seen').blocks);
	// One card has this command, and the turn asks for it on another machine.
	expect(lines.filter((line) => line === 'docker node ls')).toHaveLength(1);
});
