// Checks the step-by-step replays ("moments") that the page offers after each action. They must be in order, have complete
// sentences in both languages, and only refer to objects that existed at the time. stills.ts and replicas-layout.ts check their pictures.
import { afterAll, expect } from 'vitest';
import { LANGUAGES } from '../../../src/core/locale/languages.ts';
import { MAX_MOMENTS, MIN_MOMENTS, type Story } from '../../../src/core/view/moments/story.ts';
import { watchNews, type NewsReader } from '../../app/cluster/explanation/news.ts';
import type { World } from '../../../src/core/world/world.ts';
import { watchFrames } from '../../app/cluster/explanation/frames.ts';
import { checkReplicasStills } from './replicas-layout.ts';
import { checkStills } from './stills.ts';
import type { Checker } from './checked-play.ts';

function problemsOf(story: Story, news: NewsReader, world: World): string[] {
	const { moments } = story;
	const problems: string[] = [];
	if (moments.length < MIN_MOMENTS || moments.length > MAX_MOMENTS) problems.push(`has ${moments.length} moments`);
	const born = new Map<string, number>();
	for (const event of world.sim.trace.retained)
		if (event.type === 'task.state' && !born.has(event.task.id)) born.set(event.task.id, event.seq);
	for (const [i, { at, machines = [], tasks = [], arrows = [] }] of moments.entries()) {
		if (at.seq < (moments[i - 1]?.at.seq ?? 0)) problems.push(`moment ${i + 1} is out of order`);
		if (tasks.some((id) => (born.get(id) ?? 0) > at.seq)) problems.push(`moment ${i + 1} shows a later task`);
		const names = [...machines, ...arrows.flatMap(({ from, to }) => [from, to])];
		if (names.some((name) => !world.view.machines.has(name))) problems.push(`moment ${i + 1} names no machine`);
	}
	const sentences = LANGUAGES.flatMap((language) => news.sentences(story, language));
	return [
		...problems,
		...sentences.filter((one) => /undefined|NaN|^\s| {2}| [,，]/.test(one.replace(/(ran|执行了) .*/s, '')))
	];
}

/** Returns the checker for one test file, which prints its counts at the end. */
export function momentChecks(isWholeCourse: boolean): Checker {
	const kinds = new Map<string, number>();
	const pictures = { stories: 0, replicas: 0, raft: 0, ingress: 0 };
	/** The stories that have been laid out, by their sentences. */
	const seen = new Set<string>();
	afterAll(() => {
		console.log(`Stories on offer: ${[...kinds].map(([kind, n]) => `${kind} ${n}`).join(', ')}.`);
		console.log(
			`${pictures.stories} stories laid out: ${pictures.replicas} Replicas moments, ${pictures.raft} Raft and ${pictures.ingress} Ingress stills.`
		);
		// A single lesson may have no such story.
		if (isWholeCourse) expect(Math.min(pictures.replicas, pictures.raft, pictures.ingress)).toBeGreaterThan(0);
	});
	return ({ world }) => {
		const news = watchNews(world);
		const framesOf = watchFrames(world);
		function check(): void {
			const story = news.read()?.story;
			if (!story) return;
			kinds.set(story.kind, (kinds.get(story.kind) ?? 0) + 1);
			const sentences = news.sentences(story).join(' | ');
			expect.soft(problemsOf(story, news, world), sentences).toEqual([]);
			if (seen.has(sentences)) return;
			seen.add(sentences);
			const frames = framesOf(story);
			const { problems, raft, ingress } = checkStills(story.moments, frames);
			expect.soft([...problems, ...checkReplicasStills(story.moments, frames)], sentences).toEqual([]);
			pictures.replicas += story.moments.filter(({ diagram }) => diagram === 'replicas').length;
			pictures.stories++;
			pictures.raft += raft;
			pictures.ingress += ingress;
		}
		return { afterAction: check, afterStep: check };
	};
}
