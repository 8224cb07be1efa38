// Tests that the diagrams only show what one manager knows when a view such as "Seen by mgr1" is selected.
import { describe, expect, it } from 'vitest';
import { managerView } from '../../../src/core/view/perspectives/manager-view.ts';
import { ingressView } from '../../../src/core/view/ingress/ingress.ts';
import { raftView } from '../../../src/core/view/raft/raft.ts';
import { replicasView } from '../../../src/core/view/replicas/replicas.ts';
import { raftText } from '../../../src/languages/narration/text-alternative.ts';
import { CASES, viewOf } from '../../support/cases/cases.ts';

const facts = (name: string) => viewOf(CASES.find((one) => one.name === name)!.build());
const shape = (): 'manager' => 'manager';

describe('a partition in which mgr1 is isolated and mgr3 leads the majority in term 5', () => {
	const view = facts('partition');

	it('the isolated manager sees no partition and no leader, only silent peers', () => {
		const { managers, partition, quorum, leader } = raftView(managerView(view, 'mgr1'), shape);
		expect(partition).toBeUndefined();
		expect(leader).toBe('');
		expect(managers.map(({ machine, role }) => [machine, role])).toEqual([
			['mgr1', 'candidate'],
			['mgr2', 'unknown'],
			['mgr3', 'unknown']
		]);
		expect(quorum).toMatchObject({ needed: 2, reachable: 1, holds: false });
	});

	it('a follower on the majority side sees its leader', () => {
		const { managers, leader } = raftView(managerView(view, 'mgr2'), shape);
		expect(leader).toBe('mgr3');
		expect(managers.find(({ machine }) => machine === 'mgr3')).toMatchObject({ role: 'leader', term: 5 });
	});

	it('each manager only knows its own log and the messages that it sent or received', () => {
		for (const name of ['mgr1', 'mgr2', 'mgr3']) {
			const { log, messages } = raftView(managerView(view, name), shape);
			expect(log.rows.map(({ machine }) => machine)).toEqual([name]);
			for (const { from, to } of messages) expect([from, to]).toContain(name);
		}
	});

	it("node states come from each manager's own store: all Ready on one side, two Down on the other", () => {
		const states = (name: string) =>
			replicasView(managerView(view, name), shape).nodeRows.map(({ mark }) => `${mark.machine} ${mark.state}`);
		expect(states('mgr1').filter((text) => text.endsWith('down'))).toEqual([]);
		expect(states('mgr3').filter((text) => text.endsWith('down'))).toEqual(['mgr1 down', 'wrk1 down']);
	});

	it('a port is shown as open on every node that the manager considers Ready', () => {
		const open = (name: string) =>
			ingressView(managerView(view, name), shape)
				.ports[0]!.nodes.filter(({ state }) => state === 'open')
				.map(({ machine }) => machine);
		expect(open('mgr1')).toContain('mgr3');
		expect(open('mgr3')).not.toContain('mgr1');
	});

	it('the text alternative names the manager whose view it shows, in both languages', () => {
		const seen = raftView(managerView(view, 'mgr1'), shape);
		expect(raftText(seen, 'en').sentence).toMatch(/^As far as mgr1 knows, there's no leader at the moment\./);
		expect(raftText(seen, 'zh-CN').sentence).toMatch(/^据 mgr1 所知，目前没有领导者。/);
		expect(raftText(seen, 'en').tables[0]!.rows.map(({ cells }) => cells.slice(1, 5))).toEqual([
			['Candidate', '7', expect.stringMatching(/^\d+$/), expect.stringMatching(/^\d+$/)],
			['Unknown', '', '', ''],
			['Unknown', '', '', '']
		]);
	});

	it("a manager's view doesn't modify the underlying facts", () => {
		const before = JSON.stringify(raftView(view, shape));
		managerView(view, 'mgr1');
		expect(JSON.stringify(raftView(view, shape))).toBe(before);
		expect(managerView(view, 'wrk1')).toBe(view);
	});
});

it('every case can be shown from each of its managers', () => {
	let seen = 0;
	for (const one of CASES) {
		const view = viewOf(one.build());
		for (const name of view.managers()) {
			const believed = managerView(view, name);
			const text = JSON.stringify(
				[raftView(believed, shape), replicasView(believed, shape), ingressView(believed, shape)].map((model) => ({
					...model
				}))
			);
			expect(text, `${one.name}, ${name}`).not.toContain('NaN');
			expect(raftView(believed, shape).seenBy, one.name).toBe(name);
			seen++;
		}
	}
	console.log(`${seen} views of managers in ${CASES.length} cases`);
	expect(seen).toBeGreaterThan(20);
});

describe('older entries of the logs', () => {
	it('can be scrolled back to the first known entry, and forward to the newest', () => {
		const view = facts('partition');
		const whole = raftView(view, shape).log;
		expect(whole.indices).toEqual([whole.last - 4, whole.last - 3, whole.last - 2, whole.last - 1, whole.last]);
		const older = raftView(view, shape, { count: 5, to: whole.last - 2 }).log;
		expect(older.indices.at(-1)).toBe(whole.last - 2);
		const oldest = raftView(view, shape, { count: 5, to: 0 }).log;
		expect(oldest.indices[0]).toBe(whole.first);
		expect(raftView(view, shape, { count: 5, to: 9999 }).log.indices).toEqual(whole.indices);
	});
});
