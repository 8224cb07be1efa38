// Tests the Replicas diagram's layout with made-up clusters. lessons/checkers/replicas-layout.ts does it for the course.
import { describe, expect, it } from 'vitest';
import { serviceStyle } from '../../../../src/app/cluster/diagrams/glyphs/service-style.ts';
import { replicasLayout, type ReplicasLayout } from '../../../../src/app/cluster/diagrams/replicas/replicas-layout.ts';
import { sceneOf } from '../../../../src/app/cluster/diagrams/replicas/scene.ts';
import { LANGUAGES, type Language } from '../../../../src/core/locale/languages.ts';
import { replicasView, type ReplicasViewModel } from '../../../../src/core/view/replicas/replicas.ts';
import { CLUSTER_TEXTS } from '../../../../src/languages/narration/cluster-texts.ts';
import { CASES, viewOf } from '../../../support/cases/cases.ts';
import { LARGE_CASES } from '../../../support/cases/large.ts';
import { Story } from '../../../support/cases/story.ts';
import { layoutProblems, tasksIn } from './replicas-problems.ts';

/** Returns a swarm with the given numbers of replicas, spread evenly. */
function spread(nodes: number, services: Record<string, number>): ReplicasViewModel {
	const story = new Story(1, nodes - 1).at(1000).form('mgr1');
	let next = 0;
	for (const [name, replicas] of Object.entries(services)) {
		story.service(name, { replicas }, ['mgr1']);
		for (let n = 1; n <= replicas; n++) story.task(name, n, story.machines[next++ % nodes]!, 'running', {}, ['mgr1']);
	}
	return replicasView(viewOf({ events: story.events, now: 60_000 }), () => 'worker');
}

function withVolumes(view: ReplicasViewModel): ReplicasViewModel {
	const volume = { kind: 'named', hasData: true, isNew: false, lastUser: '', order: 0, seq: 1 } as const;
	const nodeRows = view.nodeRows.map((nodeRow, i) => ({
		...nodeRow,
		volumes: Array.from({ length: i * 3 }, (_, n) => ({
			...volume,
			machine: nodeRow.mark.machine,
			name: n === 0 ? 'data' : `monitoring_prometheus-data-of-the-year-${n}`,
			content: { unit: 'tables' as const, count: 12, rows: 1234 },
			users: []
		}))
	}));
	return { ...view, nodeRows };
}

function layoutOf(view: ReplicasViewModel, width: number, height: number, language: Language = 'en'): ReplicasLayout {
	const texts = CLUSTER_TEXTS[language];
	const scene = sceneOf(view, { now: view.now, texts });
	return replicasLayout([scene], { width, height, texts })(scene);
}

const namesIn = (layout: ReplicasLayout): string[] =>
	tasksIn(layout).flatMap(({ labels }) => labels.map(({ text }) => text));

it('keeps each label inside its box and clear of the others, at every size and in both languages', () => {
	const examples = [...CASES.filter(({ diagrams }) => diagrams.includes('replicas')), LARGE_CASES[0]!];
	const views = [
		...examples.map(({ build }) => replicasView(viewOf(build()), () => 'worker')),
		spread(6, { 'uber-svc': 12 }),
		spread(13, { web: 100 }),
		spread(5, Object.fromEntries(Array.from({ length: 10 }, (_, i) => [`service-${i}`, 2]))),
		withVolumes(spread(3, { ['x'.repeat(63)]: 4 }))
	];
	const sizes = [
		[974, 316],
		[800, 200],
		[574, 316],
		[390, 170],
		[320, 300],
		[220, 130]
	] as const;
	let tasks = 0;
	for (const [i, view] of views.entries())
		for (const [width, height] of sizes)
			for (const language of LANGUAGES) {
				const layout = layoutOf(view, width, height, language);
				expect
					.soft(layoutProblems(layout).slice(0, 5), `${examples[i]?.name ?? i}, ${width} × ${height}, ${language}`)
					.toEqual([]);
				expect(layout.rows).toHaveLength(view.nodeRows.length);
				tasks += tasksIn(layout).length;
			}
	console.log(`${tasks} tasks in ${views.length} clusters`);
	expect(tasks).toBeGreaterThan(3000);
});

describe.each(LANGUAGES)('in %s', (language) => {
	it.each([
		['six machines and three services, beside the editor', spread(6, { web: 6, api: 4, db: 1 }), 574, 316],
		['the same in a low panel', spread(6, { web: 6, api: 4, db: 1 }), 700, 180],
		['three machines on a phone', spread(3, { web: 6 }), 390, 170]
	])('fits %s, with their names', (_, view, width, height) => {
		const layout = layoutOf(view, width, height, language);
		expect(layout.height).toBeLessThanOrEqual(height);
		expect(namesIn(layout)).toContain('web.6');
	});

	it('fits 32 machines with 300 tasks', () => {
		const layout = layoutOf(spread(32, { web: 200, api: 100 }), 973, 316, language);
		expect(layout.height).toBeLessThanOrEqual(316);
		expect(tasksIn(layout)).toHaveLength(300);
	});
});

it('has no words for what is usual, and is only as high as its content', () => {
	const layout = layoutOf(spread(3, { web: 3 }), 880, 600);
	expect(namesIn(layout)).toEqual(['web.1', 'web.2', 'web.3']);
	expect(layout.rows.flatMap(({ labels }) => labels)).toEqual([]);
	// Three rows of 46 px, with their gaps, margins and the lines for headings and the last action.
	expect(layout.height).toBeLessThanOrEqual(194);
});

it('puts new tasks after those that a node already has', () => {
	const [few, more] = [6, 9].map((replicas) => tasksIn(layoutOf(spread(3, { web: replicas }), 880, 300)));
	for (const { task, x, y } of few!) expect(more!.find((one) => one.task.name === task.name)).toMatchObject({ x, y });
});

it('tells five services apart by their patterns alone', () => {
	expect(new Set([0, 1, 2, 3, 4].map((order) => serviceStyle(order).pattern)).size).toBe(5);
});
