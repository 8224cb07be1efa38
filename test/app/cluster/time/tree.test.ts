import { expect, it } from 'vitest';
import type { Branch } from '../../../../src/app/simulation/session/branches.svelte.ts';
import { nameLines, treeOf } from '../../../../src/app/cluster/time/branches/tree.ts';
import type { TimelineEntry } from '../../../../src/app/simulation/session/timeline.ts';
import type { Recording } from '../../../../src/core/world/recording.ts';

const created: TimelineEntry = { t: 100, seq: 10, kind: 'command', text: 'mgr1$ docker service create nginx' };
const branch = (id: number, from: Branch['from'], ...moments: TimelineEntry[]): Branch => ({
	id,
	name: '',
	from,
	moments: [created, ...moments],
	recording: { end: 900, inputs: [] as Recording['inputs'] } as Recording,
	clicks: {}
});

it('names branches that fork within one millisecond after their distinct actions, ignoring `undo`', () => {
	const lines = treeOf([
		branch(
			1,
			undefined,
			{ t: 100, seq: 20, kind: 'fault', text: 'power off wrk1' },
			{ t: 500, seq: 30, kind: 'command', text: 'mgr1$ undo' }
		),
		branch(2, { id: 1, t: 100, seq: 19 }, { t: 100, seq: 20, kind: 'fault', text: 'power off wrk2' })
	]);
	expect(lines.map(({ name, commands, marks }) => [name, commands, marks.length])).toEqual([
		['power off wrk1', 1, 2],
		['power off wrk2', 1, 1]
	]);
});

it('names a branch in which only a file was edited after that file', () => {
	const edited = branch(2, { id: 1, t: 100, seq: 19 });
	edited.recording.inputs.push({ t: 200, type: 'file', machine: 'mgr1', path: '/root/stack.yml', text: '' });
	expect(treeOf([branch(1, undefined), edited]).at(-1)?.name).toBe('stack.yml');
});

it.each([
	['stop mgr1', ['stop mgr1']],
	['power off wrk1', ['power off', 'wrk1']],
	['service update --image nginx:alpine web', ['service', 'update --', 'image nginx:', 'alpine web']],
	['第一个分支还没有做任何事情', ['第一个分支还没', '有做任何事情']]
])('fits "%s" below its branch', (name, lines) => {
	expect(nameLines(name, 86, 11)).toEqual(lines);
});
