// Tests the Replicas diagram's grid layout, which large clusters get instead of one column per node.
import { describe, expect, it } from 'vitest';
import { reuseUnchanged } from '../../../../src/app/cluster/diagrams/frame/reuse-unchanged.ts';
import { needsGrid } from '../../../../src/app/cluster/diagrams/replicas/needs-grid.ts';
import { nodeGrid, oldestFirst, cellPosition } from '../../../../src/app/cluster/diagrams/replicas/node-grid.ts';
import { tallyTasks } from '../../../../src/app/cluster/diagrams/replicas/task-tally.ts';
import { replicasView, type ReplicasViewModel } from '../../../../src/core/view/replicas/replicas.ts';
import { replicasText } from '../../../../src/languages/narration/text-alternative.ts';
import { viewOf } from '../../../cases/cases.ts';
import { LARGE_CASES } from '../../../cases/large.ts';
import { Story } from '../../../cases/story.ts';

const viewFrom = (story: Story, now = 60_000): ReplicasViewModel =>
	replicasView(viewOf({ events: story.events, now }), () => 'worker');

/** Builds a swarm with one service whose tasks are spread over all nodes. */
function spread(managers: number, workers: number, replicas: number, existing = replicas): Story {
	const story = new Story(managers, workers).at(1000).form('mgr1');
	story.service('web', { replicas }, ['mgr1']);
	for (let n = 1; n <= existing; n++)
		story.task('web', n, story.machines[n % story.machines.length]!, 'running', {}, ['mgr1']);
	return story;
}

const PANES = [
	{ size: 'focus', width: 1195, height: 330 },
	{ size: 'focus', width: 800, height: 330 },
	{ size: 'focus', width: 640, height: 500 },
	{ size: 'phone', width: 390, height: 450 },
	{ size: 'peek', width: 244, height: 170 }
] as const;

interface Box {
	x: number;
	y: number;
	width: number;
	height: number;
}
const isWithin = (a: Box, b: Box): boolean =>
	a.x >= b.x && a.y >= b.y && a.x + a.width <= b.x + b.width + 0.01 && a.y + a.height <= b.y + b.height + 0.01;
const overlap = (a: Box, b: Box): boolean =>
	a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

describe('the grid', () => {
	it('is chosen by the number of nodes and of desired tasks, not of existing tasks', () => {
		const chosen = (managers: number, workers: number, replicas: number, existing?: number): boolean =>
			needsGrid(viewFrom(spread(managers, workers, replicas, existing)));
		expect(chosen(5, 7, 12)).toBe(false);
		expect(chosen(5, 8, 13)).toBe(true);
		expect(chosen(3, 0, 48)).toBe(false);
		expect(chosen(3, 0, 49)).toBe(true);
		expect(chosen(3, 0, 49, 5)).toBe(true);
	});

	it('has room for every task in its node, and for every node in the picture', () => {
		let tasks = 0;
		for (const { name, build } of LARGE_CASES) {
			const view = replicasView(viewOf(build()), () => 'worker');
			for (const { size, width, height } of PANES) {
				const where = `${name}, ${size}, ${width} × ${height}`;
				const grid = nodeGrid(view, size, { width, height });
				const nodes = view.columns.map(({ key }) => ({ ...grid.nodes.get(key)!, width: grid.nodeWidth }));
				for (const node of nodes) expect(isWithin(node, { x: 0, y: 0, ...grid }), where).toBe(true);
				nodes.slice(1).forEach((node, i) => expect(overlap(nodes[i]!, node), where).toBe(false));
				view.columns.forEach(({ tasks: own }, i) => {
					const inner = { x: 0, y: 0, width: grid.nodeWidth, height: nodes[i]!.height };
					const boxes = own.map((_, n) => {
						const { x, y } = cellPosition(n, grid.task);
						return { x: x + grid.pad, y: y + grid.head + grid.pad, width: grid.task.width, height: grid.task.height };
					});
					for (const box of boxes) expect(isWithin(box, inner), where).toBe(true);
					boxes.slice(1).forEach((box, n) => expect(overlap(boxes[n]!, box), where).toBe(false));
					tasks += own.length;
				});
				// Cells must be large enough to click, and larger on touch screens.
				if (size !== 'peek') expect(grid.task.height, where).toBeGreaterThanOrEqual(size === 'phone' ? 14 : 10);
			}
		}
		console.log(`${tasks} tasks in ${LARGE_CASES.length * PANES.length} grids`);
		expect(tasks).toBeGreaterThan(10_000);
	});

	it('shows 1,000 tasks on 25 nodes without scrolling, and names where there is room for them', () => {
		const pane = { width: 1195, height: 330 };
		const crowded = nodeGrid(viewFrom(spread(3, 22, 1000)), 'focus', pane);
		expect(crowded.height).toBeLessThanOrEqual(pane.height);
		expect(crowded.task.kind).toBe('cell');
		expect(nodeGrid(viewFrom(spread(7, 25, 90)), 'focus', pane).task.kind).toBe('number');
		expect(nodeGrid(viewFrom(spread(7, 25, 32)), 'focus', pane).task.kind).toBe('name');
	});

	it('keeps nodes where they are while tasks come and go', () => {
		const places = (existing: number) => {
			const { nodes, task } = nodeGrid(viewFrom(spread(7, 25, 320, existing)), 'focus', { width: 1195, height: 330 });
			return { nodes: [...nodes], task };
		};
		expect(places(0)).toEqual(places(320));
		expect(places(150)).toEqual(places(320));
	});
});

describe('the legend', () => {
	it('counts every task once, with the state that the text version gives it', () => {
		let counted = 0;
		for (const { name, build } of LARGE_CASES) {
			const view = replicasView(viewOf(build()), () => 'worker');
			const states = new Map<string, number>();
			for (const { cells } of replicasText(view, 'en').tables[0]!.rows)
				states.set(cells[2]!, (states.get(cells[2]!) ?? 0) + 1);
			const tallies = tallyTasks(view);
			expect(tallies.length, name).toBe(states.size);
			for (const { key, count } of tallies) {
				expect(count, `${name}, ${key}`).toBe(states.get(key.charAt(0).toUpperCase() + key.slice(1)));
				counted += count;
			}
		}
		expect(counted).toBe(90 + 1000 + 1000);
	});
});

describe('a rebuilt view model', () => {
	it('appends new tasks, so that existing ones keep their positions', () => {
		const story = spread(3, 22, 100);
		const before = oldestFirst(viewFrom(story)).columns[0]!.tasks.map(({ id }) => id);
		story.at(70_000).service('web', { replicas: 101 }, ['mgr1']);
		story.task('web', 1, 'mgr1', 'running', { key: 'again' }, ['mgr1']);
		const after = oldestFirst(viewFrom(story, 70_000)).columns[0]!.tasks.map(({ id }) => id);
		expect(after.slice(0, -1)).toEqual(before);
		expect(after).toHaveLength(before.length + 1);
	});

	it('reuses the objects of unchanged tasks and nodes', () => {
		const story = spread(3, 22, 1000);
		const before = viewFrom(story);
		story.at(70_000).task('web', 500, story.machines[0]!, 'failed', { desired: 'shutdown' }, ['mgr1']);
		const after = reuseUnchanged(before, viewFrom(story, 70_000));
		const changedNodes = after.columns.filter((column) => !before.columns.includes(column));
		expect(changedNodes.map(({ mark }) => mark.machine)).toEqual(['mgr1']);
		const known = new Set(before.columns.flatMap(({ tasks }) => tasks));
		const changed = after.columns.flatMap(({ tasks }) => tasks).filter((task) => !known.has(task));
		expect(changed.map(({ name, state }) => `${name} ${state}`)).toEqual(['web.500 failed']);
	});

	it('has the same content after objects have been reused', () => {
		const story = spread(3, 22, 200);
		const before = viewFrom(story);
		story.at(70_000).setNode('wrk3', { availability: 'drain' }, ['mgr1']);
		const after = viewFrom(story, 70_000);
		expect(reuseUnchanged(before, structuredClone(after))).toEqual(after);
	});
});
