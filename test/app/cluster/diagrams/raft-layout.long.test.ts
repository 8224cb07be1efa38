import { expect, it } from 'vitest';
import { isStrip } from '../../../../src/app/cluster/diagrams/diagram-props.ts';
import { boxAround, overlap, type Box } from '../../../../src/app/cluster/diagrams/layout/boxes.ts';
import { messagePath, raftLinks, stationaryPosition } from '../../../../src/app/cluster/diagrams/raft/raft-links.ts';
import { entryLines } from '../../../../src/app/cluster/diagrams/raft/raft-log.ts';
import { raftLayout, type RaftLayout } from '../../../../src/app/cluster/diagrams/raft/raft-layout.ts';
import { textWidth } from '../../../../src/app/cluster/diagrams/layout/text.ts';
import { raftView, type RaftViewModel } from '../../../../src/core/view/raft/raft.ts';
import { CLUSTER_TEXTS } from '../../../../src/languages/narration/cluster-texts.ts';
import { LANGUAGES } from '../../../../src/core/locale/languages.ts';
import { viewOf } from '../../../cases/cases.ts';
import { Story } from '../../../cases/story.ts';

const PANES = [
	{ size: 'focus', width: 1400, height: 700 },
	{ size: 'focus', width: 973, height: 244 },
	{ size: 'focus', width: 683, height: 316, isStage: true },
	{ size: 'phone', width: 390, height: 600 },
	{ size: 'phone', width: 320, height: 260 },
	{ size: 'phone', width: 320, height: 235 },
	{ size: 'phone', width: 320, height: 150 },
	{ size: 'peek', width: 244, height: 130 }
] as const;
const texts = CLUSTER_TEXTS.en;

/**
 * Builds the Raft diagram's view model for a new swarm.
 * @param first the number of managers on one side of a partition, or 0 for no partition
 */
function swarm(managers: number, workers: number, first = 0): RaftViewModel {
	const { events } = new Story(managers, workers).at(1000).form('mgr1');
	const view = raftView(viewOf({ events, now: 2000 }), () => 'worker');
	if (first === 0) return view;
	const names = view.managers.map(({ machine }) => machine);
	const sides = [names.slice(0, first), names.slice(first)].map((side, i) => ({
		letter: 'AB'[i]!,
		managers: side,
		machines: [...side, ...view.workers.filter((_, n) => n % 2 === i).map(({ mark }) => mark.machine)],
		isMajority: side.length > managers / 2,
		running: side.length
	}));
	return { ...view, partition: { at: 1, sides, seq: undefined } };
}

/** Returns the bounding boxes of the machines and their labels. */
function boxesOf({ managers, workers, sides, radius, log }: RaftLayout): Box[] {
	return [
		...[...managers.values()].flatMap((place) => [
			boxAround(place, { width: 1.73 * radius, height: 1.5 * radius }),
			...(place.label.height > 0 ? [place.label] : [])
		]),
		...[...workers].map(([name, { x, y, hasName }]) => {
			return { x: x - 7, y: y - 7, width: hasName ? 21 + textWidth(name, 12, 'mono') : 14, height: 14 };
		}),
		...sides.flatMap(({ lines }) =>
			lines.map(({ x, y, text }) => ({ x, y: y - 10, width: textWidth(text, 12), height: 13 }))
		),
		...(log ? [log] : [])
	];
}

it('nothing overlaps or sticks out, from one manager to the largest sandbox, however the network is split', () => {
	let pictures = 0;
	const faults: string[] = [];
	for (const managers of [1, 2, 3, 4, 5, 6, 7]) {
		for (const workers of [0, 5, 25]) {
			for (let first = 0; first < managers; first++) {
				const view = swarm(managers, workers, first);
				for (const { size, ...pane } of PANES) {
					const { width, height } = pane;
					for (const hasLog of [false, true]) {
						const where = `${first} of ${managers} managers, ${workers} workers, ${width} × ${height}, log ${hasLog}`;
						const places = raftLayout(view, size, { ...pane, texts, hasLog });
						const boxes = boxesOf(places);
						expect(places.managers.size, where).toBe(managers);
						// A strip leaves out the workers rather than scroll.
						if (isStrip(size, height) && !hasLog) expect(places.height, where).toBeLessThanOrEqual(height);
						else expect(places.workers.size, where).toBe(size === 'peek' ? 0 : workers);
						if (boxes.some((a, i) => boxes.slice(i + 1).some((b) => overlap(a, b)))) faults.push(`overlap: ${where}`);
						if (
							boxes.some(
								(box) => box.x < 0 || box.y < 0 || box.x + box.width > width || box.y + box.height > places.height
							)
						)
							faults.push(`outside: ${where}`);
						pictures++;
					}
				}
			}
		}
	}
	console.log(`${pictures} pictures`);
	expect(faults).toEqual([]);
});

it("the lessons' swarms fit the panel's height, and take no more than they need", () => {
	const places = [
		{ width: 1047, height: 376, hasLog: true },
		{ width: 973, height: 316, hasLog: true },
		{ width: 1047, height: 304, hasLog: false },
		{ width: 973, height: 243, hasLog: false }
	];
	const swarms = [swarm(1, 2), swarm(3, 3), swarm(4, 2), swarm(4, 2, 2), swarm(4, 2, 3), swarm(5, 1)];
	for (const language of LANGUAGES) {
		for (const [i, view] of swarms.entries()) {
			for (const place of places) {
				const { height } = raftLayout(view, 'focus', { ...place, texts: CLUSTER_TEXTS[language] });
				expect(height, `swarm ${i} in ${place.width} × ${place.height}`).toBeLessThanOrEqual(place.height);
			}
		}
	}
	const heightOf = (view: RaftViewModel): number =>
		raftLayout(view, 'focus', { width: 1047, height: 500, texts, hasLog: false }).height;
	expect(heightOf(swarm(1, 2))).toBeLessThan(170);
	expect(heightOf(swarm(3, 3))).toBeLessThan(260);
});

it("messages don't stop on top of a name, a link's delay label or each other", () => {
	const view = swarm(4, 0);
	const slow = { delayMs: 200, loss: 0, isCut: false };
	view.troubles = [
		{ a: 'mgr1', b: 'mgr3', ...slow },
		{ a: 'mgr2', b: 'mgr4', ...slow }
	];
	const places = raftLayout(view, 'focus', { width: 1047, height: 376, texts, hasLog: false });
	const { links, taken } = raftLinks(view, places, false);
	const tags = links.flatMap(({ trouble }) => (trouble ? [trouble] : []));
	expect(tags.map(({ text }) => text)).toEqual(['+200 ms', '+200 ms']);
	const way = messagePath(places.managers.get('mgr1')!, places.managers.get('mgr3')!, places.radius + 12);
	const messages = [0.5, 0.5, 0.5].map((share) => stationaryPosition(way, share, taken)!);
	const boxes = [
		...boxesOf(places),
		...tags.map((tag) => boxAround(tag, { width: tag.width, height: 18 })),
		...messages.map((message) => boxAround(message, { width: 16, height: 12 }))
	];
	expect(boxes.filter((a, i) => boxes.slice(i + 1).some((b) => overlap(a, b)))).toEqual([]);
});

it.each([
	['4 states', ['', '4 states']],
	['web.3 preparing', ['web.3', 'preparing']],
	['start shop_wordpress.3', ['start', 'wordpress.3']],
	['attach container to backend', ['', 'attach']],
	['a-service-with-a-long-name.3 running', ['', '']]
])('the cell of the log entry "%s" only has whole words', (label, lines) => {
	expect(entryLines({ term: 8, label }, 90)).toEqual(lines);
});
