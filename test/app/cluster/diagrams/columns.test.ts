// Tests the Replicas diagram's layout: nothing is truncated, leaves its node or overlaps.
import { expect, it } from 'vitest';
import { columnLayout, type Box, type ColumnForm } from '../../../../src/app/cluster/diagrams/replicas/columns.ts';
import { smallLayout } from '../../../../src/app/cluster/diagrams/replicas/small-columns.ts';
import { BOX, tagWidth } from '../../../../src/app/cluster/diagrams/replicas/task-boxes.ts';
import { textWidth } from '../../../../src/app/cluster/diagrams/layout/text.ts';
import { replicasView, type ReplicasViewModel } from '../../../../src/core/view/replicas/replicas.ts';
import { CLUSTER_TEXTS } from '../../../../src/languages/narration/cluster-texts.ts';
import { CASES, viewOf } from '../../../cases/cases.ts';
import { Story } from '../../../cases/story.ts';

function spread(nodes: number, name: string, replicas: number, stack?: string): ReplicasViewModel {
	const story = new Story(1, nodes - 1).at(1000).form('mgr1');
	story.service(name, { replicas, ...(stack && { stack }) }, ['mgr1']);
	for (let n = 1; n <= replicas; n++) story.task(name, n, story.machines[n % nodes]!, 'running', {}, ['mgr1']);
	return replicasView(viewOf({ events: story.events, now: 60_000 }), () => 'worker');
}

function withVolumes(view: ReplicasViewModel): ReplicasViewModel {
	const volume = { kind: 'named', hasData: true, isNew: false, lastUser: '', order: 0, seq: 1 } as const;
	const columns = view.columns.map((column, i) => ({
		...column,
		volumes: Array.from({ length: i * 3 }, (_, n) => ({
			...volume,
			machine: column.mark.machine,
			name: n === 0 ? 'data' : `monitoring_prometheus-data-of-the-year-${n}`,
			content: { unit: 'tables' as const, count: 12, rows: 1234 },
			users: []
		}))
	}));
	return { ...view, columns };
}

const placesOf = (view: ReplicasViewModel, width: number, height: number, form: ColumnForm = 'columns') =>
	columnLayout(view, { form, width, height, open: new Set(), texts: CLUSTER_TEXTS.en });
const boxesOf = (places: ReturnType<typeof columnLayout>) => [...places.columns.values()].flatMap(({ tasks }) => tasks);
const isWithin = (a: Box, b: Box): boolean =>
	a.x >= b.x && a.y >= b.y && a.x + a.width <= b.x + b.width + 0.01 && a.y + a.height <= b.y + b.height + 0.01;
const overlaps = (boxes: Box[]): boolean =>
	boxes.some((a, i) =>
		boxes
			.slice(i + 1)
			.some((b) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height)
	);

it("shows full names, in boxes that stay inside their nodes and don't overlap", () => {
	const views = [
		...CASES.filter(({ diagrams }) => diagrams.includes('replicas')).map(({ build }) =>
			replicasView(viewOf(build()), () => 'worker')
		),
		spread(6, 'uber-svc', 12),
		spread(12, 'web', 100),
		withVolumes(spread(3, 'x'.repeat(63), 4))
	];
	const panes = [
		['columns', 1048],
		['columns', 800],
		['columns', 540],
		['rows', 390],
		['rows', 320],
		['low', 440]
	] as const;
	let checked = 0;
	for (const [i, view] of views.entries())
		for (const [form, width] of panes)
			for (const [language, texts] of Object.entries(CLUSTER_TEXTS)) {
				const where = `view ${i}, ${form}, ${width} px, ${language}`;
				const open = new Set(view.columns.map(({ key }) => key));
				const places = columnLayout(view, { form, width, height: 300, open, texts });
				const sheets = [...places.columns.values(), ...places.waiting.values()];
				expect(overlaps(sheets), where).toBe(false);
				for (const sheet of sheets) {
					expect(isWithin(sheet, { x: 0, y: 0, width, height: places.height }), where).toBe(true);
					const inside = [
						...sheet.tasks,
						...(sheet.fold ? [sheet.fold] : []),
						...(sheet.foot.rows.length > 0 ? [sheet.foot] : [])
					];
					const labels = sheet.head.labels.map(({ kind, text, x, y }) => {
						const wide =
							kind === 'name'
								? textWidth(text, 13, 'mono')
								: kind === 'address'
									? textWidth(text, 11, 'mono')
									: textWidth(text, 12);
						return { x: sheet.x + x, y: sheet.y + y - 9, width: wide, height: 11 };
					});
					expect(
						[...inside, ...labels].every((box) => isWithin(box, sheet)),
						where
					).toBe(true);
					expect(overlaps([...inside, ...labels]), where).toBe(false);
					for (const { task, name, state, width: room } of sheet.tasks) {
						expect([task.name, task.shortName], where).toContain(name.join(''));
						const longest = Math.max(...name.map((line) => textWidth(line, BOX.namePx, 'mono')));
						expect(BOX.name + longest + (state === 'below' ? 0 : tagWidth(task)), where).toBeLessThan(room);
						checked++;
					}
				}
			}
	console.log(`${checked} tasks in ${views.length * panes.length * 2} pictures`);
	expect(checked).toBeGreaterThan(1500);
});

it('uses the width, and is only as high as its content', () => {
	const places = placesOf(spread(3, 'web', 6), 1048, 340);
	const last = [...places.columns.values()].at(-1)!;
	expect(last.x + last.width).toBeGreaterThan(1030);
	expect(places.height).toBeLessThan(120);
	expect(boxesOf(places).map(({ state }) => state)).toEqual(Array(6).fill('beside'));
});

it('saves height by putting tasks side by side, and then by omitting their states', () => {
	const view = spread(3, 'web', 45);
	const states = [400, 260, 200].map((height) => {
		const places = placesOf(view, 1048, height);
		expect(places.height).toBeLessThanOrEqual(height);
		return boxesOf(places)[0]!.state;
	});
	expect([states[0], states.at(-1)]).toEqual(['beside', 'none']);
});

it("omits the stack prefix and uses fewer columns before it wraps a task's name", () => {
	const names = (view: ReplicasViewModel, width: number): string[] => boxesOf(placesOf(view, width, 340))[0]!.name;
	expect(names(spread(3, 'monitoring_grafana', 3, 'monitoring'), 1048)).toEqual(['monitoring_grafana.3']);
	expect(names(spread(3, 'monitoring_grafana', 3, 'monitoring'), 560)).toEqual(['grafana.3']);
	expect(names(spread(6, 'monitoring_grafana', 6), 800)).toEqual(['monitoring_grafana.6']);
});

it('labels either all nodes or none in a thumbnail', () => {
	const named = (nodes: number): boolean[] => {
		const places = smallLayout(spread(nodes, 'web', nodes * 2), { width: 244, height: 90 });
		expect(places.height).toBeLessThanOrEqual(90);
		return [...new Set([...places.columns.values()].map(({ name }) => name !== 'none'))];
	};
	expect([named(6), named(12)]).toEqual([[true], [false]]);
});
