// Tests that the folder exported from each project solution sets up the app on fresh machines, which then
// pass the project's final tests.
import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import type { FolderFile } from '../../../src/core/lesson/export/folder/setup.ts';
import { variantOf } from '../../../src/core/lesson/incident/variant.ts';
import { checksOf, type Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { seemsDone } from '../../../src/core/lesson/run/step-state.ts';
import { byTier } from '../../support/tiers.ts';
import { COURSE, courseLesson } from '../course.ts';
import { folderOf, NEW_PASSWORD, run, runFolder } from './run-folder.ts';
import { StubServers } from './stub-servers.ts';

const project = (id: string): Lesson =>
	courseLesson(COURSE.files.find((file) => file.id === id && file.language === 'en')!);
/** Each project has three solutions. */
const DESIGNS = byTier([0], [0, 1, 2]);
const PRACTICE_KEYS =
	/PRIVATE KEY|SWMTKN|\$2y\$|"auths"|\b[0-9a-f]{32}\b|popcorn-|balcony-|matinee-|letmein|plum-kayak/;

/** Plays the nth solution of each step. A step with fewer solutions uses its last one. */
function playDesign(lesson: Lesson, nth: number): LessonPlay {
	const play = new LessonPlay(lesson);
	for (const [index, step] of lesson.steps.entries()) {
		if (checksOf(step).length === 0) continue;
		play.enter(index);
		play.attempt(step.solutions[Math.min(nth, step.solutions.length - 1)]!);
		expect(
			play.until(() => seemsDone(play.runner.state.steps[index]), 180_000),
			step.id
		).toBe(true);
	}
	return play;
}

/** Exports and checks the project's folder, and saves a copy in test/output for trying it by hand. */
function checkedFolder(play: LessonPlay, nth: number): FolderFile[] {
	const folder = folderOf(play);
	const top = `test/output/folders/${play.lesson.id}-${nth + 1}`;
	rmSync(top, { recursive: true, force: true });
	for (const { path, text } of folder) {
		mkdirSync(dirname(`${top}/${path}`), { recursive: true });
		writeFileSync(`${top}/${path}`, text);
		expect(text, path).not.toMatch(PRACTICE_KEYS);
		if (path.endsWith('.sh')) execFileSync('bash', ['-n', `${top}/${path}`]);
	}
	console.log(`${top}: ${folder.length} files`);
	expect(new StubServers(folder).unnoticedFailures(byTier(4, Infinity))).toEqual([]);
	return folder;
}

function expectToPass(play: LessonPlay): void {
	const passed = play.untilDone('here');
	expect(
		passed,
		play.failure ? `${play.failure.say}\n${play.failure.test?.output ?? ''}` : JSON.stringify(play.goals)
	).toBe(true);
}

test.each(DESIGNS)("live-project's design %i works with another domain, network and MTU", (nth) => {
	const lesson = project('live-project');
	const traits = ({ cluster: { network, machines } }: Lesson): unknown[] => [
		network,
		machines[3]!.public,
		machines[3]!.names![0],
		machines[3]!.mtu
	];
	let seed = 2;
	while (traits(variantOf(lesson, seed)).some((one) => traits(lesson).includes(one)) && seed < 99) seed++;
	expect(seed).toBeLessThan(99);
	const other = variantOf(lesson, seed);
	const practice = playDesign(lesson, nth);
	const folder = checkedFolder(practice, nth);
	expectToPass(practice);
	const real = runFolder(folder, other);
	expect(run(real, 'laptop', `sleep 30; curl -sL ${other.cluster.machines[1]!.names![0]!}/seats`).stdout).toContain(
		'Row 24'
	);
	real.enter(2);
	run(real, 'laptop', `nc -z ${other.cluster.machines[1]!.public!} 22`);
	expectToPass(real);
});

test.each(DESIGNS)(
	"ship-project's design %i works on fresh machines",
	(nth) => {
		const lesson = project('ship-project');
		const withNewPassword = JSON.parse(JSON.stringify(lesson).replaceAll('plum-kayak-71', NEW_PASSWORD)) as Lesson;
		const real = runFolder(checkedFolder(playDesign(lesson, nth), nth), withNewPassword);
		expect(
			run(real, 'mgr3', 'curl -s -d item=umbrella 127.0.0.1:8410/cgi-bin/add; curl -s 127.0.0.1:8410').stdout
		).toContain('umbrella');
		real.enter(lesson.steps.findLastIndex((step) => checksOf(step).length > 0));
		run(real, 'mgr1', 'cd ~/lostfound; TAG=v9 bash deploy.sh');
		expectToPass(real);
	},
	300_000
);
