// The courses of earlier versions, as they were: `git archive --format=zip COMMIT:lessons`. Never make them again.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { unzipSync } from 'fflate';
import { afterAll, describe, expect, test } from 'vitest';
import { LessonPlay } from '../../src/cli/lessons/play.ts';
import { newReport } from '../../src/cli/lessons/report.ts';
import { lintLanguages, playSeed } from '../../src/cli/lessons/test.ts';
import { solutionOf, type Lesson } from '../../src/core/lesson/lesson-types.ts';
import { findLessons, readLesson } from '../../src/site/find-lessons.ts';
import { isChosen } from '../lessons/chosen.ts';

/** A command in a lesson that fails on real Docker, too. An earlier Swarmlab wrongly let it succeed. */
interface Mistake {
	/** What Docker prints. */
	says: string;
	/** By step: a machine, and what a learner can run there to reach the goals anyway. */
	repairs: Readonly<Record<string, readonly string[]>>;
	/** What the author has to change. */
	corrected(text: string): string;
}

const MISTAKES: Readonly<Record<string, Mistake>> = {
	// A failed `--force-new-cluster` leaves the manager stopped until Docker restarts (testdata/world/backup.txt).
	'0.1.0/deep-dive-backup': {
		says: 'This node is not a swarm manager',
		repairs: {
			force: ['mgr2', 'service docker restart', 'docker swarm init --force-new-cluster --advertise-addr 10.0.0.2'],
			address: [
				'mgr2',
				'service docker restart',
				'docker swarm init --force-new-cluster --advertise-addr 10.0.0.9 --listen-addr 10.0.0.2',
				'docker swarm init --force-new-cluster --advertise-addr 10.0.0.2'
			]
		},
		corrected: (text) =>
			text
				.replaceAll(
					/^mgr2\$ docker swarm init --force-new-cluster --advertise-addr 10\.0\.0\.9$/gm,
					'$& --listen-addr 10.0.0.2'
				)
				.replace(/^mgr2\$ docker swarm init --force-new-cluster$/m, '$&\nmgr2$ service docker restart')
	}
};

const place = mkdtempSync(join(tmpdir(), 'swarmlab-courses-'));
afterAll(() => rmSync(place, { recursive: true }));

describe.each([
	['0.1.0', 19],
	['0.2.0', 20],
	['0.3.0', 55]
])('the course of %s', (version, count) => {
	const { files, course } = findLessons([unpacked(version)]);
	const ids = [...new Set(files.map(({ id }) => id))];
	const total = { steps: 0, goals: 0 };

	// The oldest course is always played as a whole. Later ones have most of its lessons.
	const played = ids.filter((id) => version === '0.1.0' || isChosen(id));

	test.each(played)('%s can be finished', (id) => {
		const own = files.filter((file) => file.id === id);
		const lessons = own.map((file) => readLesson(file, course));
		expect(lintLanguages(lessons).flatMap(({ problems }) => problems)).toEqual([]);
		const mistake = MISTAKES[`${version}/${id}`];
		if (mistake) {
			expect(finishWithRepairs(lessons[0]!, mistake.repairs)).toContain(mistake.says);
			writeFileSync(own[0]!.path, mistake.corrected(readFileSync(own[0]!.path, 'utf8')));
		}
		const lesson = readLesson(own[0]!, course);
		const report = newReport(lesson);
		playSeed(lesson, lesson.seed, report);
		expect(report.problems).toEqual([]);
		total.steps += report.tally['CI-7'];
		total.goals += report.tally['CI-2'];
	});

	test('all of it is there, and goals were reached', () => {
		console.log(`${version}: ${played.length} of ${ids.length} lessons, ${total.steps} steps, ${total.goals} goals`);
		expect(ids).toHaveLength(count);
		expect(total.goals).toBeGreaterThan(0);
	});
});

function unpacked(version: string): string {
	const folder = join(place, version);
	const zip = readFileSync(join(import.meta.dirname, version, 'course.zip'));
	for (const [name, bytes] of Object.entries(unzipSync(new Uint8Array(zip)))) {
		if (name.endsWith('/')) continue;
		mkdirSync(dirname(join(folder, name)), { recursive: true });
		writeFileSync(join(folder, name), bytes);
	}
	return folder;
}

/** Plays the lesson as it is, with the learner's own commands where its commands fail. @returns the errors in those steps */
function finishWithRepairs(lesson: Lesson, repairs: Mistake['repairs']): string {
	const play = new LessonPlay(lesson);
	const errors = lesson.steps.flatMap((step, index) => {
		play.enter(index);
		const played = play.attempt({ actions: [...solutionOf(step)] });
		const [node, ...lines] = repairs[step.id] ?? [];
		expect(play.untilDone(), step.id).toBe(node === undefined);
		if (node === undefined) return [];
		played.push(...play.attempt({ actions: lines.map((text) => ({ type: 'command', node, text })) }));
		expect(play.untilDone(), `${step.id}, repaired`).toBe(true);
		return played.map(({ result }) => result.stderr);
	});
	return errors.join('');
}
