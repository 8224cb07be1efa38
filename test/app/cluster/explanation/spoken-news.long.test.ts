import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { EventExplainer } from '../../../../src/app/cluster/explanation/event-explainer.ts';
import { NewsSpeaker } from '../../../../src/app/cluster/explanation/news-speaker.ts';
import { milestoneOf, spokenNews } from '../../../../src/app/cluster/explanation/spoken-news.ts';
import { Story } from '../../../core/view/story.ts';
import { watchNews } from './news.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const FRAME_MS = 200;
const WEB = 'docker service create -d --name web --replicas 6 -p 8080:80 nginx';

/** Returns a function that does something, and returns what's read out in the following seconds. */
function listenTo(story: Story): (action: string, seconds: number) => string[] {
	const { sim, view } = story.world;
	const news = watchNews(story.world);
	const past = new EventExplainer(sim.trace.retained);
	const heard: string[] = [];
	const speaker = new NewsSpeaker((text) => heard.push(...text.split('\n')), '');
	sim.trace.listen((event) => {
		const milestone = milestoneOf(event, view);
		if (milestone) speaker.add({ ...milestone, text: past.explain(event, 'en').text });
	});
	return (action, seconds) => {
		story.do(action, 0);
		speaker.noteAction();
		for (let ms = 0; ms < seconds * 1000; ms += FRAME_MS) {
			sim.runUntil(sim.now + FRAME_MS);
			const now = news.read();
			speaker.show(now ? spokenNews(now, news.headline(), view, past) : '');
			vi.advanceTimersByTime(FRAME_MS);
		}
		return heard.splice(0);
	};
}

it('reads out results, failures and their reasons, but not the steps on the way or the fault itself', () => {
	const hear = listenTo(Story.swarm(3, 1));
	expect(hear(WEB, 20).at(-1)).toBe('All 6 new web tasks are running');
	hear('visitors 8080 --timeout 2s', 5);
	expect(hear('curl -m 2 mgr2:81', 4)).toEqual(['Your request to mgr2:81 failed because port 81 was closed on mgr2']);
	expect(hear('fault power off wrk1', 30)).toEqual([
		"A visitor's request to port 8080 failed because wrk1 couldn't be reached",
		'wrk1 was marked Down after its heartbeats stopped',
		"The visitors' requests to port 8080 succeed now",
		'wrk1 is Down, and its task has been replaced on another node'
	]);
});

it('says once who won an election, and once that the quorum is lost', () => {
	const hear = listenTo(Story.swarm(3, 0).do('true', 10));
	const winners = hear('fault power off mgr1', 60).filter((text) => text.includes('became leader'));
	expect(winners).toEqual([expect.stringMatching(/^mgr[23] became leader/)]);
	const rounds = hear(`fault power off ${winners[0]!.slice(0, 4)}`, 120);
	expect(rounds.filter((text) => /lost its quorum|couldn't win/.test(text))).toEqual([
		expect.stringContaining('lost its quorum')
	]);
});

it("doesn't read out every round of a crash loop", () => {
	const hear = listenTo(Story.swarm(1, 2));
	const heard = hear('docker service create -d --name bad --replicas 3 alpine false', 40);
	expect(heard).toEqual([expect.stringMatching(/^bad\.\d is waiting to start/)]);
});

it("keeps a milestone until a command's result has been read, but only the last of the other sentences", () => {
	const heard: string[] = [];
	const speaker = new NewsSpeaker((text) => heard.push(text), { topic: 'leader', id: 1, text: 'old news' });
	speaker.show({ topic: 'leader', id: 1, text: 'old news' });
	vi.advanceTimersByTime(5000);
	speaker.hold(true);
	for (const news of ['pulling', { topic: 'leader', id: 2, text: 'elected' }, 'starting', 'running']) {
		speaker.show(news);
		vi.advanceTimersByTime(5000);
	}
	expect(heard).toEqual([]);
	speaker.hold(false);
	vi.advanceTimersByTime(1);
	expect(heard).toEqual(['elected\nrunning']);
});

it("drops a sentence that the command's end has outdated", () => {
	const heard: string[] = [];
	const speaker = new NewsSpeaker((text) => heard.push(text), '');
	speaker.hold(true);
	speaker.show('starting');
	vi.advanceTimersByTime(5000);
	speaker.hold(false);
	speaker.show('started');
	vi.advanceTimersByTime(5000);
	expect(heard).toEqual(['started']);
});
