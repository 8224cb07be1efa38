import { expect, it } from 'vitest';
import { seenDebriefs } from '../../../src/app/course/search/debriefs.ts';
import { Search } from '../../../src/app/course/search/search.ts';
import type { AppState } from '../../../src/app/state/app-state.svelte.ts';
import { mayOfferErrors } from '../../../src/app/panes/terminal/notes/may-offer-errors.ts';
import { PageStorage } from '../../../src/app/storage/storage.ts';
import { WorldStore } from '../../../src/app/storage/world-store.ts';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { MILESTONES } from '../../../src/core/lesson/incident/incident.ts';
import { lessonRecording } from '../../../src/core/lesson/run/lesson-recording.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { Guided } from '../../app/state/guided.ts';
import { TestBox } from '../../app/storage/box.ts';
import { COURSE, courseLesson } from '../course.ts';

const LESSON = `---
format: 1
title: Ask a worker
summary: Only managers list nodes.
source: https://example.org/post
cluster: { managers: 1, workers: 1 }
---

## Ask {#ask}

~~~predict
ask: Can a worker list the nodes?
choices: ["Yes", "[x] No => Only managers can."]
~~~

~~~console fails
wrk1$ docker node ls
~~~
`.replaceAll('~~~', '```');

it("offers no entry before a prediction's result is known, in an unsolved incident, or in an assignment", () => {
	const lesson = parseLesson(LESSON, 'ask', 'en', 'en.md', { chapter: '' });
	const learner = new Guided(new LessonPlay(lesson));
	learner.play.enter(0);
	const mayOffer = ({
		isCauseHidden,
		assignedSeed
	}: { isCauseHidden?: boolean; assignedSeed?: number } = {}): boolean => {
		const session = Object.assign(learner.session, { isCauseHidden });
		const lessonNav = { session, lesson, guide: learner.guide, isSimulated: true };
		return mayOfferErrors({ lessonNav, course: { seedOf: () => assignedSeed } } as unknown as AppState, session);
	};
	expect(mayOffer()).toBe(false);
	learner.answer();
	expect(mayOffer()).toBe(false);
	learner.type('wrk1', 'docker node ls');
	expect(mayOffer()).toBe(true);
	expect(mayOffer({ isCauseHidden: true })).toBe(false);
	expect(mayOffer({ assignedSeed: 0 })).toBe(false);
});

it.each([
	['incident-three-of-five', 'resize a network', 5468],
	['incident-after-patch-night', 'docker.socket', 9063]
])('only finds the debrief of %s by "%s" once it has been solved', async (id, typed, seed) => {
	const lesson = courseLesson(COURSE.files.find((file) => file.id === id && file.language === 'en')!);
	const foundAfter = async (step: string): Promise<string[]> => {
		const box = new TestBox();
		const worlds = new WorldStore(new PageStorage(() => box));
		worlds.save(
			{ id: 'a', by: 'tab', at: 1 },
			{ ...lessonRecording(lesson, seed), inputs: [{ t: 0, type: 'step', step }] },
			'{}'
		);
		const search = new Search(await seenDebriefs([id], worlds, () => Promise.resolve(lesson)));
		return search.find(typed).steps.map((found) => found.step);
	};
	expect(await foundAfter(MILESTONES.cause)).toEqual([]);
	expect(await foundAfter(MILESTONES.fixed)).toEqual([String(seed)]);
});
