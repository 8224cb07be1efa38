// Imports progress files and codes into a new browser, as a learner would. hand-ins.long gives them to a teacher.
import { expect, it } from 'vitest';
import { PageStorage } from '../../src/app/storage/storage.ts';
import { WorldStore } from '../../src/app/storage/world-store.ts';
import { loadProgress, loadProgressFile } from '../../src/app/work/saving/load-progress.ts';
import { integrityOf } from '../../src/classroom/progress/checksum.ts';
import { readCode, writeCode } from '../../src/classroom/progress/code.ts';
import { signatureIn } from '../../src/classroom/progress/progress-file.ts';
import { answerKey } from '../../src/classroom/progress/progress.ts';
import { questionsIn } from '../../src/core/lesson/lesson-types.ts';
import { earlierSteps } from '../../src/site/editions.ts';
import { TestBox } from '../app/storage/box.ts';
import { handIn, LESSON_IDS, progressIn } from './browser-data.ts';
import { likeRows, type Row } from './grading.ts';
import { casesOf } from './releases.ts';
import { todaysLesson } from './sessions.ts';

const STEPS = new Map(
	LESSON_IDS.map(todaysLesson).map((one) => [one.id, [one.steps.map(({ id }) => id), ...earlierSteps(one)]])
);

function importFile(text: string, storage: PageStorage): object {
	const file = JSON.parse(text) as Record<string, unknown>;
	const { learner, assignment } = signatureIn(file);
	const owner = learner && { ...learner, plan: assignment ?? '' };
	if (owner) storage.write('learner', JSON.stringify(owner));
	loadProgressFile(text, { allProgress: progressIn(storage), worlds: new WorldStore(storage) }, owner, storage);
	return { name: learner?.name, integrity: integrityOf(file) };
}

function importCode(code: string, storage: PageStorage): object {
	const read = readCode(code, STEPS);
	expect(read.unknown).toBe(0);
	const asWritten = new Map(
		[...STEPS].map(([id, lists]) => [id, lists.filter((ids) => readCode(code, new Map([[id, [ids]]])).lessons[id])])
	);
	expect(readCode(writeCode(read.lessons, read.signature, asWritten), STEPS)).toEqual(read);
	loadProgress(read.lessons, undefined, progressIn(storage), undefined);
	return { name: read.signature.learner?.name };
}

it.each(casesOf<{ handedInAgain?: Row[]; droppedQuestions?: string[] }>('progress'))(
	'%s',
	async (_, { release, name, expected }) => {
		const { handedInAgain, droppedQuestions = [], ...parts } = expected;
		const box = new TestBox();
		const storage = new PageStorage(() => box);
		const owner = name.startsWith('./')
			? importFile(release.read(name), storage)
			: importCode(release.link(name), storage);
		const progress = progressIn(storage).all();
		const steps = Object.values(progress).flatMap(({ done }) => done).length;
		const finished = Object.keys(progress).filter((id) =>
			todaysLesson(id).steps.every((step) => progress[id]!.done.includes(step.id))
		);
		expect({ ...owner, progress, steps, finished }).toMatchObject(parts);

		// Today's lessons still have every step that the progress mentions, and every question but those dropped on purpose.
		const unasked: string[] = [];
		for (const [id, { step, done, answers }] of Object.entries(progress)) {
			expect(STEPS.get(id)![0], id).toContain(step);
			expect(
				todaysLesson(id).steps.flatMap((one) => [one.id, ...one.was]),
				id
			).toEqual(expect.arrayContaining(done));
			const asked = todaysLesson(id).steps.flatMap((one) =>
				questionsIn(one).map((question) => answerKey(one, question))
			);
			unasked.push(...Object.keys(answers).flatMap((key) => (asked.includes(key) ? [] : `${id}/${key}`)));
		}
		expect(unasked.sort()).toEqual(droppedQuestions);
		if (handedInAgain) expect(await handIn(storage)).toMatchObject(likeRows(handedInAgain));
	}
);
