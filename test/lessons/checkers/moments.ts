// Checks the step-by-step replays ("moments") that the page offers after each action. They must be in order, have complete
// sentences in both languages, and only refer to objects that existed at the time.
import { afterAll, expect } from 'vitest';
import { LANGUAGES } from '../../../src/core/locale/languages.ts';
import { MAX_MOMENTS, MIN_MOMENTS, type Story } from '../../../src/core/view/moments/story.ts';
import { watchNews, type NewsReader } from '../../app/cluster/explanation/news.ts';
import type { World } from '../../../src/core/world/world.ts';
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
		const named = [...machines, ...arrows.flatMap(({ from, to }) => [from, to])];
		if (named.some((name) => !world.view.machines.has(name))) problems.push(`moment ${i + 1} names no machine`);
	}
	const sentences = LANGUAGES.flatMap((language) => news.sentences(story, language));
	return [
		...problems,
		...sentences.filter((one) => /undefined|NaN|^\s| {2}| [,，]/.test(one.replace(/(ran|执行了) .*/s, '')))
	];
}

/** Returns the checker for one test file, which prints its counts at the end. */
export function momentChecks(): Checker {
	const kinds = new Map<string, number>();
	afterAll(() => console.log(`Stories on offer: ${[...kinds].map(([kind, n]) => `${kind} ${n}`).join(', ')}.`));
	return ({ world }) => {
		const news = watchNews(world);
		function check(): void {
			const story = news.read()?.story;
			if (!story) return;
			kinds.set(story.kind, (kinds.get(story.kind) ?? 0) + 1);
			expect.soft(problemsOf(story, news, world), news.sentences(story).join(' | ')).toEqual([]);
		}
		return { afterAction: check, afterStep: check };
	};
}
