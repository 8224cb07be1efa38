import { beforeEach, expect, it } from 'vitest';
import { Workspace, type ShownStep } from '../../../../src/app/page/state/workspace.svelte.ts';
import { saveValue } from '../../../../src/app/work/storage/storage.ts';

let step: ShownStep | undefined;
const open = (): Workspace => new Workspace(() => step);

beforeEach(() => {
	saveValue('extras', []);
	step = undefined;
});

it('opens an extra for the step that asks for it, and for no other', () => {
	const workspace = open();
	step = { key: 'one', show: ['log'] };
	expect([workspace.isOpen('log'), workspace.isOpen('timeline')]).toEqual([true, false]);
	step = { key: 'two', show: [] };
	expect(workspace.isOpen('log')).toBe(false);
});

it('keeps closed what the learner has closed, until another step asks for it', () => {
	const workspace = open();
	step = { key: 'one', show: ['timeline'] };
	workspace.setOpen('timeline', false);
	expect(workspace.isOpen('timeline')).toBe(false);
	step = { key: 'two', show: ['timeline'] };
	expect(workspace.isOpen('timeline')).toBe(true);
});

it("remembers the learner's choice, and ignores anything else that's stored", () => {
	open().setOpen('peeks', true);
	expect(open().isOpen('peeks')).toBe(true);
	open().setOpen('peeks', false);
	expect(open().isOpen('peeks')).toBe(false);
	saveValue('extras', 'peeks');
	expect(open().isOpen('peeks')).toBe(false);
});

it("shows a diagram without hiding the lesson's text", () => {
	const workspace = open();
	workspace.enlarged = 'terminal';
	workspace.showDiagram('raft');
	expect(workspace).toMatchObject({ area: 'lesson', companion: 'diagram', focus: 'raft', enlarged: undefined });
});
