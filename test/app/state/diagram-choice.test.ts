import { beforeEach, expect, it } from 'vitest';
import { DiagramChoice, type DiagramSetting } from '../../../src/app/state/diagram-choice.svelte.ts';
import { diagramsOf } from '../../../src/core/lesson/lesson-types.ts';

let setting: DiagramSetting;
let choice: DiagramChoice;

function enter(scene: string, asked: Partial<DiagramSetting> = {}): void {
	setting = { scene, available: diagramsOf(undefined), ...asked };
	choice.enterStep(asked.ofStep !== undefined);
}

beforeEach(() => {
	choice = new DiagramChoice(() => setting);
	enter('one');
});

it('shows what "Show me" points at until the step ends, and never saves it', () => {
	choice.bring('raft');
	expect([choice.current, choice.saved]).toEqual(['raft', undefined]);
	enter('two');
	expect(choice.current).toBe('replicas');
	enter('one');
	expect(choice.current).toBe('replicas');
});

it('follows events, and returns to the displaced diagram', () => {
	choice.reset('raft');
	choice.follow('ingress');
	expect(choice.current).toBe('ingress');
	choice.follow('back');
	expect(choice.current).toBe('raft');
});

it("holds the learner's choice against events for a step, and keeps it until a step names a diagram", () => {
	choice.choose('raft');
	choice.follow('ingress');
	expect([choice.current, choice.saved]).toEqual(['raft', 'raft']);
	enter('two');
	expect(choice.current).toBe('raft');
	choice.follow('ingress');
	expect(choice.current).toBe('ingress');
	enter('three', { ofStep: 'networks' });
	expect(choice.current).toBe('networks');
	enter('four');
	expect(choice.current).toBe('replicas');
});

it.each<Partial<DiagramSetting>>([{ ofStep: 'replicas' }, { isHeld: true }])(
	"holds the author's choice against events, but not against the learner: %o",
	(asked) => {
		enter('two', asked);
		choice.follow('ingress');
		expect(choice.current).toBe('replicas');
		choice.bring('raft');
		choice.follow('raft');
		expect(choice.current).toBe('raft');
		choice.follow('ingress');
		expect(choice.current).toBe('replicas');
		choice.choose('app');
		expect(choice.current).toBe('app');
	}
);

it("shows a step's second diagram, unless the learner has chosen one in that step", () => {
	enter('two', { ofStep: 'replicas' });
	choice.bring('raft');
	setting.ofStep = 'networks';
	expect(choice.current).toBe('networks');
	enter('three', { ofStep: 'replicas' });
	choice.choose('raft');
	setting.ofStep = 'networks';
	expect(choice.current).toBe('raft');
});

it("keeps the first of an embed's panels, whatever happens", () => {
	enter('two', { available: ['raft', 'replicas', 'ingress'], ofStep: 'replicas', isFixed: true });
	choice.bring('raft');
	for (const subject of ['ingress', 'back'] as const) choice.follow(subject);
	expect(choice.current).toBe('raft');
});

it("skips diagrams that the cluster doesn't have", () => {
	choice.reset('raft');
	enter('two', { available: diagramsOf({ classic: {} }) });
	expect(choice.current).toBe('classic');
});
