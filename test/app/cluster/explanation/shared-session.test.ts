// Tests that a shared session doesn't say "you" about its sender.
import { expect, test } from 'vitest';
import { EventExplainer } from '../../../../src/app/cluster/explanation/event-explainer.ts';
import { actionTimes, ownSince } from '../../../../src/app/simulation/session/shared-actions.ts';
import { ingressView } from '../../../../src/core/view/ingress/ingress.ts';
import { lastActionIn } from '../../../../src/core/view/last-action.ts';
import { Storyteller } from '../../../../src/core/view/moments/storyteller.ts';
import { raftView } from '../../../../src/core/view/raft/raft.ts';
import type { Input } from '../../../../src/core/world/recording.ts';
import { diagnosis as en } from '../../../../src/languages/en/diagnosis.ts';
import { actionWordings } from '../../../../src/languages/narration/action-text.ts';
import { ingressText } from '../../../../src/languages/narration/ingress-text.ts';
import { problemText } from '../../../../src/languages/narration/problem-text.ts';
import { requestSentence } from '../../../../src/languages/narration/request-sentence.ts';
import { raftText } from '../../../../src/languages/narration/text-alternative.ts';
import { diagnosis as zh } from '../../../../src/languages/zh-CN/diagnosis.ts';
import { Story } from '../../../core/view/story.ts';

const YOU = /\b(you (ran|cut|sent|did|drained)|your (request|command|browser))|你/i;

test("the user's own actions begin with the first one that wasn't shared, also after an undo", () => {
	const run = (t: number): Input => ({ t, type: 'fault', text: 'heal' });
	const shared = actionTimes([run(10), run(20)]);
	expect(ownSince([run(10), run(20), { t: 25, type: 'key', machine: 'mgr1', data: 'l' }], shared)).toBe(Infinity);
	expect(ownSince([run(10), run(20), run(30)], shared)).toBe(30);
	expect(ownSince([run(10), run(19)], shared)).toBe(19);
	expect(ownSince([run(10)], undefined)).toBe(0);
});

test.each(['en', 'zh-CN'] as const)('no text in %s says "you" until the receiver acts', (language) => {
	const story = Story.swarm(3, 1);
	const { view, sim } = story.world;
	function textsAfter(line: string): string[] {
		const from = sim.trace.retained.length;
		story.do(line, 9);
		const past = new EventExplainer(sim.trace.retained, view.ownSince);
		const explained = past.events.slice(from).map((event) => past.explain(event, language));
		const request = view.journeys.recent.at(-1);
		const told = request && new Storyteller(past).storyOf({ cause: 0, ...request, type: 'journey' }, view);
		return [
			...explained.flatMap(({ text, causes }) => [text, ...causes.map((cause) => cause.text)]),
			...(told?.moments.map(({ statement }) => past.word(statement, told, language).join('')) ?? []),
			...actionWordings(lastActionIn(view, sim.now)!, sim.now, language, false, true),
			requestSentence(view, language),
			JSON.stringify(
				ingressText(
					ingressView(view, () => 'worker'),
					language
				)
			),
			JSON.stringify(
				raftText(
					raftView(view, () => 'worker'),
					language
				)
			)
		].filter((text) => YOU.test(text));
	}
	view.ownSince = Infinity;
	for (const line of [
		'mgr2$ docker service create -d --name web -p 80:80 nginx',
		'curl mgr1',
		'curl mgr1:81; curl mgr1:81',
		'fault power off wrk1'
	])
		expect(textsAfter(line), line).toEqual([]);
	view.ownSince = sim.now;
	expect(textsAfter('curl mgr1:81').length).toBeGreaterThan(3);
});

test.each([en, zh])('"Why?" only blames the user for their own input', (t) => {
	const problem = {
		chain: [{ kind: 'drained', name: 'wrk1' }],
		input: { seq: 1, t: 10, text: 'drain', isFault: false }
	} as const;
	expect(problemText(problem, t, undefined, 11)).not.toMatch(YOU);
	expect(problemText(problem, t, undefined, 10)).toMatch(YOU);
});
