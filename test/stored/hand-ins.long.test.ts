import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { unpackAttempts } from '../../src/classroom/progress/attempts.ts';
import { World } from '../../src/common/eager-world.ts';
import { seededLesson } from '../../src/core/grading/attempt.ts';
import { replayAttempts } from '../../src/core/grading/replay.ts';
import { attachRunner } from '../../src/core/lesson/run/attach-runner.ts';
import { playNow } from '../../src/core/lesson/run/player.ts';
import { savedEditions } from '../../src/site/editions.ts';
import { swarmlab } from '../cli/swarmlab.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { expectTexts, type Texts } from './expectations.ts';
import { copyClass, grade, likeRows, type Row } from './grading.ts';
import { casesOf, type Release } from './releases.ts';
import { todaysLesson } from './sessions.ts';

/** `shows` and `hides` apply to what `swarmlab grade` prints. */
interface Marks extends Texts {
	/** Files or folders to grade. `./class` is the release's live class. */
	files?: string[];
	/** The part of the live class to delete first. */
	without?: 'hand-ins' | 'decisions';
	/** The group of progress codes in links.json to grade as a chat's log. */
	chat?: string;
	/** The name of the assignment's link. */
	assignment?: string;
	/** The title of the live class's homework. */
	homework?: string;
	rows: Row[];
}

function classWithout(release: Release, part: Marks['without']): string {
	const path = copyClass(release);
	if (part === 'hand-ins') rmSync(`${path}.hand-ins`, { recursive: true });
	if (part === 'decisions') writeFileSync(path, readFileSync(path, 'utf8').replace(/^\{"key":"decision .*\n/gm, ''));
	return path;
}

function chatWith(codes: Record<string, string>): string {
	const path = join(temporaryFolder(), 'chat.txt');
	const messages = Object.values(codes).map((code, i) => `10:3${i}\nHere's mine: ${code} Thanks!`);
	writeFileSync(path, messages.join('\n'));
	return path;
}

const addressOf = (release: Release, link: string): string => `https://example.org/lab/${release.link(link)}`;

describe('grade gives the same marks', () => {
	it.each(casesOf<Marks>('marks'))('%s', async (_, { release, expected }) => {
		const { files = [], without, chat, assignment, homework, rows, ...texts } = expected;
		const paths = files.map((file) => (file === './class' ? classWithout(release, without) : release.path(file)));
		if (chat) paths.push(chatWith(release.link(chat)));
		const chosen = assignment ? addressOf(release, assignment) : homework;
		const graded = await grade(...paths, ...(chosen ? ['--assignment', chosen] : []));
		expect(graded.rows).toMatchObject(likeRows(rows));
		expectTexts(graded.stdout, texts);
	});
});

describe('Gradescope gets the same scores', () => {
	it.each(casesOf<{ assignment: string; results: object }>('gradescope'))(
		'%s',
		async (_, { release, name, expected }) => {
			const path = join(temporaryFolder(), 'results.json');
			const argv = ['--gradescope', path, '--assignment', addressOf(release, expected.assignment), release.path(name)];
			expect(await swarmlab('grade', ...argv)).toMatchObject({ code: 0 });
			expect(JSON.parse(readFileSync(path, 'utf8'))).toMatchObject(expected.results);
		}
	);
});

interface Attempts {
	lesson: string;
	count: number;
	/** The steps that each attempt completes. */
	done: string[];
	/** The indexes of the attempts that don't need an earlier edition. */
	fitTodaysLesson: number[];
}

describe.each(casesOf<Attempts>('attempts'))('%s', (_, { release, name, expected }) => {
	const lesson = todaysLesson(expected.lesson);
	const attempts = unpackAttempts(release.json(name))!;

	it.each([...Array(expected.count).keys()])('a replay confirms all steps of attempt %i', (index) => {
		const attempt = attempts[index]!;
		const replayed = playNow(
			replayAttempts(lesson, attempt.recording.seed, [attempt], {
				createWorld: (beginning) => new World(beginning),
				editions: savedEditions(lesson.id)
			})
		);
		expect(replayed).toMatchObject({ done: expected.done, doubts: [] });
	});

	it.each(expected.fitTodaysLesson)("attempt %i still reaches its goals in today's lesson", (index) => {
		const { recording } = attempts[index]!;
		const world = new World(recording);
		const runner = attachRunner(world, seededLesson(lesson, recording.seed));
		world.sim.runUntil(recording.end);
		expect(runner.state.steps.flatMap(({ id, done }) => (done ? id : []))).toEqual(expected.done);
	});
});
