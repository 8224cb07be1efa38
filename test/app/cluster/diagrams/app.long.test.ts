import * as fc from 'fast-check';
import { render } from 'svelte/server';
import { expect, it } from 'vitest';
import AppDiagram from '../../../../src/app/cluster/diagrams/app/AppDiagram.svelte';
import { arrange } from '../../../../src/app/cluster/diagrams/app/arrange.ts';
import { overlap, type Box } from '../../../../src/app/cluster/diagrams/layout/boxes.ts';
import { emptyBox, emptyLink, OUTSIDE, type AppViewModel } from '../../../../src/core/view/app/app.ts';
import { CLUSTER_TEXTS } from '../../../../src/languages/narration/cluster-texts.ts';

const service = fc.record({
	stack: fc.constantFrom('', 'shop', 'poll', 'a-stack-with-a-very-long-name'),
	ports: fc.subarray(['80', '443']),
	networks: fc.subarray(['front', 'back', 'a_network_with_a_name_that_needs_two_lines']),
	uses: fc.array(fc.nat(), { maxLength: 2 })
});
const application = fc.array(service, { minLength: 1, maxLength: 20, size: 'max' }).map((all): AppViewModel => {
	const boxes = all.map((one, i) => ({ ...emptyBox(`service s${i}`, 'service', `s${i}`), ...one }));
	const links = boxes.flatMap(({ key, ports, uses }) => [
		...(ports.length > 0 ? [emptyLink(OUTSIDE, key, '')] : []),
		...[...new Set(uses.map((n) => boxes[n % boxes.length]!.key))].flatMap((to) =>
			to === key ? [] : emptyLink(key, to, '')
		)
	]);
	const stacks = [...new Set(all.flatMap(({ stack }) => stack || []))];
	return {
		inSwarm: true,
		hasVisitors: true,
		boxes: [emptyBox(OUTSIDE, 'outside', ''), ...boxes],
		links,
		stacks,
		unused: [],
		idleNetworks: [],
		trips: []
	};
});
const overlapping = (all: Box[]): Box[] => all.filter((a) => all.some((b) => a !== b && overlap(a, b)));
const numRuns = 15;

it(`lays out ${numRuns} random applications without overlaps, including ones with cyclic links`, async () => {
	await fc.assert(
		fc.property(application, (view) => {
			for (const width of [360, 1200]) {
				const {
					boxes,
					stacks,
					paths: ways
				} = arrange(view, { width, height: 2000, isPhone: width < 480 }, new Map(), CLUSTER_TEXTS.en);
				const loose = [...boxes].flatMap(([key, box]) => (view.boxes.find((one) => one.key === key)?.stack ? [] : box));
				expect(overlapping([...boxes.values()])).toEqual([]);
				expect(overlapping([...stacks, ...loose])).toEqual([]);
				expect([...ways.values()].map(({ d }) => d).join()).not.toContain('NaN');
			}
		}),
		{ seed: 43, numRuns, endOnFailure: true }
	);
});

it.each(['focus', 'phone', 'peek'] as const)('is drawn in the size %s', async (size) => {
	const [view] = (await fc.sample(application, { seed: 1, numRuns: 1 })) as [AppViewModel];
	for (const language of ['en', 'zh-CN'] as const) {
		const props = { view, size, language, now: 0, speed: 1, playing: false, onfocus() {}, onmenu() {} };
		const { body } = render(AppDiagram, { props });
		expect(body).toMatch(/>s\d+</);
		expect(body).not.toMatch(/NaN|undefined/);
	}
});
