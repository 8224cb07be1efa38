import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { causeChain, isExplanatory } from '../../../src/core/view/diagnosis/cause-chain.ts';
import { explain } from '../../../src/languages/narration/explain.ts';
import { events as EXPLAIN_EN } from '../../../src/languages/en/cluster/events.ts';
import { events as EXPLAIN_ZH_CN } from '../../../src/languages/zh-CN/cluster/events.ts';
import { CASES } from '../../support/cases/cases.ts';
import { Story } from '../../support/cases/story.ts';
import { ONE_OF_EACH } from './one-of-each.ts';

/** Read the event types from their source file, so that the test also finds a type that's missing from every table. */
const source = readFileSync(resolve(import.meta.dirname, '../../../src/core/trace-events.ts'), 'utf8');
const TYPES = [...source.slice(source.indexOf('export type TraceEvent')).matchAll(/\|\s*\(?\{\s*type: '([^']+)'/g)].map(
	(m) => m[1]!
);

describe('explain', () => {
	it('has a sentence in both languages for every type of event', () => {
		console.log(`${TYPES.length} types of events`);
		expect(TYPES.length).toBeGreaterThan(40);
		expect(Object.keys(EXPLAIN_EN).sort()).toEqual([...TYPES].sort());
		expect(Object.keys(EXPLAIN_ZH_CN).sort()).toEqual([...TYPES].sort());
		expect([...new Set(ONE_OF_EACH.map(({ type }) => type))].sort()).toEqual([...TYPES].sort());
	});

	it('gives complete sentences in the right language, without gaps, "undefined" or a final full stop', () => {
		const events = [...ONE_OF_EACH, ...CASES.flatMap((one) => one.build().events)];
		console.log(`${events.length} events explained`);
		expect(events.length).toBeGreaterThan(500);
		for (const event of events) {
			const seen = { seq: 2, t: 0, cause: 1, ...event };
			const en = explain(seen, 'en');
			const zh = explain(seen, 'zh-CN');
			for (const text of [en, zh]) {
				expect(text, event.type).not.toBe('');
				expect(text, event.type).not.toMatch(/undefined|null|NaN|\[object|  |\.$|。$/);
			}
			expect(en, event.type).not.toMatch(/[\u4e00-\u9fff]/);
			expect(zh, event.type).toMatch(/[\u4e00-\u9fff]/);
			expect(en, event.type).not.toMatch(/\b(simply|just|please|oops|wrong)\b|!/i);
		}
	});

	it('does not call a node by its ID while its name is unknown', () => {
		const joined = ONE_OF_EACH.find((event) => event.type === 'node.state' && event.was === 'none');
		if (joined?.type !== 'node.state') throw new Error('no node joins');
		const event = { ...joined, node: { ...joined.node, hostname: '' }, seq: 1, t: 0, cause: 0 };
		expect(explain(event, 'en')).toBe('A new node joined the swarm');
		expect(explain(event, 'zh-CN')).toBe('新节点加入了集群');
	});

	it('says that only one node had room, however many passed the filters', () => {
		const schedule = ONE_OF_EACH.find(({ type }) => type === 'classic.schedule');
		if (schedule?.type !== 'classic.schedule') throw new Error('nothing is scheduled');
		const pass = {
			soft: true,
			filters: [{ name: 'health', left: ['a', 'b', 'c'] }],
			ranking: [{ node: 'b', weight: 9 }],
			error: ''
		};
		const event = {
			...schedule,
			container: 'm3',
			strategy: 'binpacking',
			node: 'b',
			passes: [pass],
			seq: 1,
			t: 0,
			cause: 0
		};
		expect(explain(event, 'en')).toBe('Swarm put m3 on b, the only node that had enough resources');
		expect(explain(event, 'zh-CN')).toContain('只有这个节点有足够的资源');
	});

	it("describes the learner's actions", () => {
		const say = (text: string): string => explain({ type: 'fault', text, seq: 1, t: 0, cause: 0 }, 'en');
		expect(say('stop mgr1')).toBe('You stopped Docker on mgr1');
		expect(say('partition mgr1 | mgr2 mgr3')).toBe('You split the network');
		expect(say('power off wrk2')).toBe('You cut the power to wrk2');
		expect(say('block mgr3 4789')).toBe('You blocked port 4789 on mgr3');
		expect(say('unblock mgr3 4789')).toBe('You unblocked port 4789 on mgr3');
	});
});

describe('chain', () => {
	const story = new Story(1, 0);
	const command = story.emit({ type: 'command', where: 'mgr1', id: 1, line: 'docker service scale web=1' }, 0);
	const request = story.emit({
		type: 'api.request',
		where: 'mgr1',
		id: 1,
		method: 'POST',
		path: '/services/web/update'
	});
	const waits = story.emit(
		{
			type: 'scheduler.wait',
			where: 'mgr1',
			taskId: 'a',
			task: 'web.1',
			err: 'no suitable node',
			nodes: { value: [] }
		},
		request
	);
	const finding = { nodeId: 'n1', refusal: undefined, ofService: 0, inAll: 0, failures: 0, group: '' };
	const assigned = story.emit(
		{
			type: 'scheduler.assign',
			where: 'mgr1',
			taskId: 'a',
			task: 'web.1',
			node: 'mgr1',
			why: 'fewest tasks',
			choice: { value: { kind: 'only', service: 'web', nodeId: 'n1', equal: 1, nodes: [finding] } }
		},
		waits
	);
	story.emit({ type: 'net.heal' }, 0);
	const started = story.emit(
		{
			type: 'container',
			where: 'mgr1',
			id: 'c',
			name: 'web.1',
			image: 'nginx',
			state: 'running',
			exitCode: 0,
			taskId: 'a'
		},
		assigned
	);

	it('runs from the command through the event to its last consequence, and omits internal steps', () => {
		expect(causeChain(story.events, waits)).toEqual([command, waits, assigned, started]);
		expect(causeChain(story.events, started)).toEqual([command, waits, assigned, started]);
		expect(causeChain(story.events, command)).toEqual([command, waits, assigned, started]);
	});

	it("keeps the requested event even if it's an internal step", () => {
		expect(isExplanatory(story.events[request - 1]!)).toBe(false);
		expect(causeChain(story.events, request)).toContain(request);
	});

	it('is empty if no retained event has that sequence number', () => {
		expect(causeChain(story.events, 999)).toEqual([]);
	});
});
