// Tests how the Messages diagram and its text alternative show messages between managers.
import { expect, test } from 'vitest';
import { managerView } from '../../../src/core/view/perspectives/manager-view.ts';
import { messagesText, describeMessage } from '../../../src/languages/narration/messages-text.ts';
import { ALL_MESSAGES, messagesView, type MessagesViewModel } from '../../../src/core/view/raft/messages.ts';
import { Story } from './story.ts';

const view = ({ world }: Story, filter = ALL_MESSAGES): MessagesViewModel =>
	messagesView(world.view, () => 'manager', filter);
const only = (topic: 'votes' | 'entries' | 'heartbeats' | 'requests') => ({
	...ALL_MESSAGES,
	topics: new Set([topic])
});
const ways = ({ messages }: MessagesViewModel): string[] =>
	messages.map(({ from, to, kind, reply, fate }) => `${from} ${to} ${kind}${reply} ${fate}`);

test('an election shows each vote request and its result', () => {
	const story = Story.swarm(3, 1);
	expect(view(story).machines.map(({ name }) => name)).toEqual(['mgr1', 'mgr2', 'mgr3']);
	const since = story.world.sim.now;
	story.do('fault power off mgr1', 40);
	const model = view(story, only('votes'));
	const votes = ways({ ...model, messages: model.messages.filter(({ sentAt }) => sentAt > since) });
	const leader = model.machines.find(({ mark }) => mark.leader)!;
	const other = leader.name === 'mgr2' ? 'mgr3' : 'mgr2';
	expect(votes.slice(-3).sort()).toEqual(
		[`${leader.name} mgr1 V lost`, `${leader.name} ${other} V arrived`, `${other} ${leader.name} V+ arrived`].sort()
	);
	expect(leader.lives.at(-1)).toMatchObject({ state: 'leader' });
	expect(model.machines[0]!.lives.at(-1)).toMatchObject({ state: 'off', from: since });
	const lost = model.messages.findLast(({ fate }) => fate === 'lost')!;
	expect(describeMessage(lost, 'en')).toMatch(
		/^mgr\d asked mgr1 for its vote in term \d+\. It got lost because the other machine/
	);
	expect(describeMessage(lost, 'zh-CN')).toMatch(/mgr1 在任期 \d+ 投票.*。消息丢失了，因为对方机器没有运行。$/);
});

test('a split network loses messages, and a slow one delays them', () => {
	const story = Story.swarm(3, 0).do('fault partition mgr1 | mgr2 mgr3', 3);
	const { messages } = view(story, only('heartbeats'));
	expect(messages.findLast(({ to }) => to === 'mgr2')).toMatchObject({ from: 'mgr1', fate: 'lost', why: 'partition' });
	story.do('fault heal', 60).do('fault delay mgr1-mgr2 3s', 1.5);
	const delayed = view(story).messages.filter(({ latencyMs }) => latencyMs > 2900);
	expect(delayed.length).toBeGreaterThan(0);
	expect(delayed.at(-1)).toMatchObject({ fate: 'flying' });
	expect(delayed.at(-1)!.endsAt - delayed.at(-1)!.sentAt).toBeGreaterThan(2900);
});

test('a machine loses messages while Docker is stopped, but receives them late if it was paused', () => {
	const story = Story.swarm(3, 0).do('fault stop mgr3', 4);
	const last = (to: string) => view(story).messages.findLast((message) => message.to === to && message.reply === '');
	expect(last('mgr3')).toMatchObject({ fate: 'refused' });
	story.do('fault start mgr3', 20).do('fault pause mgr2', 2);
	expect(last('mgr2')).toMatchObject({ fate: 'flying' });
	expect(view(story).machines[1]!.lives.at(-1)).toMatchObject({ state: 'off', isPaused: true });
	story.do('fault resume mgr2', 1);
	expect(view(story).machines[1]!.lives.at(-1)).toMatchObject({ state: 'member' });
});

test('the filter selects by topic, responses and machine', () => {
	const story = Story.swarm(3, 0).do('mgr2$ docker service create -d --name web nginx', 5);
	const all = view(story);
	expect(all.filtered).toBe(0);
	const questions = view(story, { ...ALL_MESSAGES, answers: false });
	expect(questions.messages.filter(({ reply }) => reply !== '')).toEqual([]);
	expect(questions.messages.length + questions.filtered).toBe(all.messages.length);
	const mine = view(story, { ...ALL_MESSAGES, machine: 'mgr2' });
	expect(mine.messages.filter(({ from, to }) => from !== 'mgr2' && to !== 'mgr2')).toEqual([]);
	expect(ways(view(story, only('requests')))).toContain('mgr2 mgr1 C arrived');
	// A single manager's view only has the messages that it sent or received.
	const believed = messagesView(managerView(story.world.view, 'mgr2'), () => 'manager');
	expect(believed.messages).toHaveLength(mine.messages.length);
	expect(messagesText(believed, 'en').sentence).toContain('mgr2 sent and received');
});

test('the text alternative lists messages, newest first', () => {
	const story = Story.swarm(3, 0).do('docker service create -d --name web nginx', 5);
	const alternative = messagesText(view(story, only('entries')), 'en');
	expect(alternative.sentence).toMatch(
		/^mgr1 is the leader\. In the last ten seconds, the managers sent each other \d+ messages\.$/
	);
	const rows = alternative.tables[0]!.rows.map(({ cells }) => cells);
	expect(rows[0]![0]).toMatch(/^00:\d\d\.\d{3}$/);
	expect(rows.map(([time]) => time)).toEqual(
		rows
			.map(([time]) => time)
			.sort()
			.reverse()
	);
	expect(rows.at(-1)!.slice(1, 4)).toHaveLength(3);
	expect(messagesText(view(Story.swarm(1, 1)), 'en').sentence).toMatch(/^Managers send each other messages/);
	expect(messagesText(view(Story.swarm(1, 0, false)), 'zh-CN').sentence).toBe('还没有管理节点。');
});
