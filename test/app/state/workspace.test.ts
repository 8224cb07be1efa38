import { beforeEach, expect, it } from 'vitest';
import { DiagramChoice } from '../../../src/app/state/diagram-choice.svelte.ts';
import { Workspace, type ShownStep } from '../../../src/app/state/workspace.svelte.ts';
import { saveValue } from '../../../src/app/storage/storage.ts';

let step: ShownStep | undefined;
const open = (): Workspace =>
	new Workspace(() => step, new DiagramChoice(() => ({ scene: '', available: ['replicas', 'raft'] })));

beforeEach(() => {
	saveValue('extras', []);
	step = undefined;
});

it('opens an optional view only for the step that requests it', () => {
	const workspace = open();
	step = { key: 'one', show: ['log'] };
	expect([workspace.isOpen('log'), workspace.isOpen('timeline')]).toEqual([true, false]);
	step = { key: 'two', show: [] };
	expect(workspace.isOpen('log')).toBe(false);
});

it('keeps a view closed after the learner closes it, until another step requests it', () => {
	const workspace = open();
	step = { key: 'one', show: ['timeline'] };
	workspace.setOpen('timeline', false);
	expect(workspace.isOpen('timeline')).toBe(false);
	step = { key: 'two', show: ['timeline'] };
	expect(workspace.isOpen('timeline')).toBe(true);
});

it("remembers the learner's choice, and ignores anything else that's stored", () => {
	open().setOpen('log', true);
	expect(open().isOpen('log')).toBe(true);
	open().setOpen('log', false);
	expect(open().isOpen('log')).toBe(false);
	saveValue('extras', 'log');
	expect(open().isOpen('log')).toBe(false);
});

it('marks a hidden diagram with news until it has been seen, or the cluster is replaced', () => {
	const { diagram } = open();
	for (const name of ['replicas', 'raft', 'raft'] as const) diagram.markUnseen(name);
	expect(diagram.unseen).toEqual(['raft']);
	diagram.markSeen('raft');
	expect(diagram.unseen).toEqual([]);
	diagram.markUnseen('raft');
	diagram.reset();
	expect(diagram.unseen).toEqual([]);
});

it("shows a diagram without hiding the lesson's text", () => {
	const workspace = open();
	workspace.enlarged = 'terminal';
	workspace.showDiagram('raft');
	expect(workspace).toMatchObject({ area: 'lesson', companion: 'diagram', focus: 'raft', enlarged: undefined });
});
