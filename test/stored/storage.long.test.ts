// Reads dumps of localStorage with the page's own classes. browser/saved-work/stored-work puts some into a real browser.
import { expect, it } from 'vitest';
import { chooseReview } from '../../src/app/page/contents/review.ts';
import { learnerIn } from '../../src/app/storage/progress/learner.ts';
import type { PracticeLog } from '../../src/app/storage/progress/practice-log.ts';
import { isText, PageStorage, parseStored } from '../../src/app/storage/storage.ts';
import { WorldStore } from '../../src/app/storage/world-store.ts';
import { readUiState } from '../../src/app/work/saving/ui-state.ts';
import { readPlan, writePlan } from '../../src/classroom/class-plan.ts';
import { loadSavedRecording } from '../../src/classroom/progress/unpack.ts';
import { DAY_MS } from '../../src/core/world/recording.ts';
import { courseEntries } from '../../src/site/lesson-files.ts';
import { TestBox } from '../app/storage/box.ts';
import { COURSE } from '../course/course.ts';
import { handIn, progressIn } from './browser-data.ts';
import { likeRows, type Row } from './grading.ts';
import { casesOf } from './releases.ts';
import { expectSession, todaysLesson } from './sessions.ts';
import type { Session } from './summary.ts';

interface Learner {
	/** All saved sessions, the most recent first. `name` is a sandbox's, and `otherTabs` counts the concurrent sessions. */
	sessions: (Session & { name?: string; otherTabs?: number })[];
	/** The marks that the learner's assignment earns. */
	handsIn?: Row[];
	/** The lesson that's offered for practice, and how long after the last round. */
	practice?: { lesson: string; afterDays: number };
}

it.each(casesOf<{ learners?: Learner[] }>('storage'))('%s', async (_, { release, name, expected }) => {
	const { learners = [], ...parts } = expected;
	const box = new TestBox(release.localStorage(name));
	const storage = new PageStorage(() => box);
	const plan = readPlan(parseStored(storage.read('class'), isText) ?? '');
	expect({ current: learnerIn(storage)?.name, classLink: plan && writePlan(plan) }).toMatchObject(parts);
	expect(storage.learners()).toHaveLength(learners.length);
	for (const [i, id] of storage.learners().entries()) await expectLearner(storage.of(id), learners[i]!);
});

async function expectLearner(storage: PageStorage, { sessions, handsIn, practice, ...parts }: Learner): Promise<void> {
	expect({
		name: learnerIn(storage)?.name,
		lastLesson: parseStored(storage.read('lesson'), isText),
		progress: progressIn(storage).all()
	}).toMatchObject(parts);

	const worlds = new WorldStore(storage);
	expect(worlds.all()).toHaveLength(sessions.length);
	for (const [i, saved] of worlds.all().entries()) {
		const { name = '', otherTabs = 0, ...session } = sessions[i]!;
		expect([saved.name, worlds.concurrentWith(saved.id).length]).toEqual([name, otherTabs]);
		const { branches } = readUiState(worlds.uiState(saved.id));
		expectSession({ recording: loadSavedRecording(worlds, saved.id)!, branches }, session);
	}
	if (handsIn) expect(await handIn(storage)).toMatchObject(likeRows(handsIn));
	if (practice) expectPractice(storage, practice.lesson, practice.afterDays);
}

function expectPractice(storage: PageStorage, lesson: string, afterDays: number): void {
	const course = courseEntries([lesson], [todaysLesson(lesson)], COURSE.course);
	const log = JSON.parse(storage.read(`practice.${lesson}`)!) as PracticeLog;
	const savedAt = new WorldStore(storage).of(lesson)[0]?.at;
	const work = { entry: course[0]!, progress: progressIn(storage).of(lesson)!, log, savedAt };
	const offerAfter = (days: number): string | undefined =>
		chooseReview(course, [work], log.at! + days * DAY_MS)?.entry.id;
	expect([offerAfter(afterDays - 1), offerAfter(afterDays)]).toEqual([undefined, lesson]);
}
