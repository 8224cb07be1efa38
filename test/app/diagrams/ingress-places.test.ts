import { expect, it } from 'vitest';
import { boxAround, overlap, type Box } from '../../../src/app/diagrams/layout/boxes.ts';
import { letteredWays } from '../../../src/app/diagrams/layout/flight-ways.ts';
import { ingressPlaces, taskBoxes, taskLines } from '../../../src/app/diagrams/layout/ingress-places.ts';
import { flightWays } from '../../../src/app/diagrams/layout/ingress-ways.ts';
import { ingressView, type IngressViewModel } from '../../../src/core/view/ingress.ts';
import { viewOf } from '../../cases/cases.ts';
import { Story } from '../../cases/story.ts';

const PANES = [
	{ size: 'focus', width: 775, height: 292 },
	{ size: 'focus', width: 701, height: 194 },
	{ size: 'focus', width: 500, height: 250 },
	{ size: 'phone', width: 390, height: 235 },
	{ size: 'phone', width: 320, height: 500 }
] as const;

/** Six nodes with one task each, and an answered request. */
function mesh(): IngressViewModel {
	const story = new Story(3, 3).at(1000).form('mgr1');
	story.service('web-server', {
		replicas: 6,
		ports: [{ protocol: 'tcp', target: 80, published: 8080, mode: 'ingress' }]
	});
	story.machines.forEach((machine, i) => story.task('web-server', i + 1, machine, 'running'));
	story.publish('web-server', 8080).at(9000).request(1, 'wrk1', 8080, 'web-server', 2);
	return ingressView(viewOf({ events: story.events, now: 9100 }), () => 'worker');
}

it('six nodes fit into every place', () => {
	for (const { size, width, height } of PANES) {
		const places = ingressPlaces(mesh(), size, { width, height });
		expect(places.width).toBe(width);
		expect(places.height, `${width} × ${height}`).toBeLessThanOrEqual(height);
	}
});

it("after any hop, a request's number and letters are clear of all labels and of each other", () => {
	const view = mesh();
	const names = view.rows.map(({ machine }) => machine);
	const inset = (box: Box, by: number): Box => ({ ...box, x: box.x + by, width: box.width - 2 * by });
	const faults: string[] = [];
	let stops = 0;
	for (const { size, width, height } of PANES) {
		const places = ingressPlaces(view, size, { width, height });
		const labels = [...places.rows.values()].flatMap(({ tab, server, task, node, nameX, nameEnd }) => [
			inset(tab, 3),
			inset(server, 3),
			inset(task, 10),
			{ ...node, x: nameX, width: nameEnd - nameX - 5 }
		]);
		for (const [to, node] of names.flatMap((to) => names.map((node) => [to, node] as const))) {
			const all = flightWays(places, { ...view.flight!, to, node, overlay: to !== node, hops: ['a', 'b', 'c', 'd'] });
			for (const [i, { letter, ballAt }] of all.entries()) {
				const marks = [
					boxAround(ballAt, { width: 20, height: 20 }),
					...letteredWays(all.slice(0, i + 1)).map(({ letterAt }) => boxAround(letterAt, { width: 14, height: 14 }))
				];
				const others = (n: number): Box[] => [...labels, inset(places.client, 3), ...marks.slice(n + 1)];
				if (marks.some((mark, n) => others(n).some((other) => overlap(mark, other))))
					faults.push(`${to} to ${node}, hop ${letter}, ${width} × ${height}`);
				stops++;
			}
		}
	}
	console.log(`${stops} stops`);
	expect(stops).toBe(PANES.length * 36 * 4);
	expect(faults).toEqual([]);
});

it('a row shows fewer tasks before it shortens their names', () => {
	const tasks = mesh().rows.flatMap((row) => row.tasks);
	const shown = (width: number) => {
		const { boxes, more } = taskBoxes(tasks.slice(0, 2), undefined, { x: 0, y: 0, width, height: 30 }, false);
		return [...boxes.map((box) => taskLines(box.task, box)), more];
	};
	expect(shown(220)).toEqual([['web-server.1'], ['web-server.2'], 0]);
	expect(shown(150)).toEqual([['web-server.1'], 1]);
	expect(shown(95)).toEqual([['web-', 'server.1'], 1]);
	expect(shown(60)).toEqual([['#1'], 1]);
});
