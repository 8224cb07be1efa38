// Saves a screenshot of the diagram for each entry in situations.ts:
//   npx tsx test/browser/pictures/take.ts [BUILT_SITE [FOLDER [LESSON/STEP…]]]
// Show them to somebody who doesn't know the answers, and ask "What's going on, and why?"
// Pass INCIDENT/CAUSE for an incident's debrief. WINDOW=1366x768, LOCALE=zh-CN and THEME=dark change the page.
import { join, resolve } from 'node:path';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { holds } from '../../../src/core/lesson/expressions/evaluate.ts';
import { learnerStartIndex, MILESTONES } from '../../../src/core/lesson/incident/incident.ts';
import { variantOf } from '../../../src/core/lesson/incident/variant.ts';
import type { Recording } from '../../../src/core/world/recording.ts';
import { KEEP_NAMES, launchChromium, serveStatic } from '../../support/static-site.ts';
import { findLessons, readLesson } from '../../../src/site/find-lessons.ts';
import { SITUATIONS, type Situation } from './situations.ts';
import { openRecording } from '../support/recordings.ts';
import { waitForAnimations, waitForLayout } from '../support/waits.ts';

const SYMPTOM_MS = 30_000;
const READING_MS = 10_000;
/** Virtual time to wait after the goals are reached. */
const LOOKING_MS = 3000;

function recordingOf({ at, isUnsolved }: Omit<Situation, 'answer'>): Recording {
	const [id, name] = at.split('/');
	const { files, course } = findLessons([`lessons/${id}`]);
	const lesson = readLesson(files[0]!, course);
	if (lesson.incident) {
		const variants = lesson.incident.causes.map((_, seed) => variantOf(lesson, seed));
		const causes = variants.map(({ incident }) => incident!.causes[0]!.step.id);
		if (!causes.includes(name!)) throw new Error(`${id} has these causes: ${causes.join(', ')}`);
		const play = new LessonPlay(variants[causes.indexOf(name!)]!);
		play.begin();
		play.until(() => {
			const { now, before } = play.runner.snapshots();
			return holds(play.lesson.incident!.symptom, now, before);
		}, SYMPTOM_MS);
		play.until(() => false, READING_MS);
		const recording = play.world.recording();
		const { inputs, end } = recording;
		return {
			...recording,
			inputs: [...inputs, { t: end, type: 'step', step: MILESTONES.debrief }],
			end: end + LOOKING_MS
		};
	}
	const play = new LessonPlay(lesson);
	for (const [index, step] of lesson.steps.entries()) {
		play.enter(index);
		play.until(() => false, READING_MS);
		if (step.id === name && isUnsolved) break;
		play.attempt({ actions: step.solutions[0]?.actions ?? [] });
		play.untilDone();
		if (step.id === name) break;
	}
	play.until(() => false, LOOKING_MS);
	return play.world.recording();
}

const [dist = 'dist', folder = 'test/output/pictures', ...others] = process.argv.slice(2);
const [site, browser] = await Promise.all([serveStatic(resolve(dist)), launchChromium()]);
try {
	for (const [i, situation] of (others.length > 0 ? others.map((at) => ({ at })) : SITUATIONS).entries()) {
		const recording = recordingOf(situation);
		const [width = 1440, height = 900] = process.env['WINDOW']?.split('x').map(Number) ?? [];
		const page = await browser.newPage({
			viewport: { width, height },
			locale: process.env['LOCALE'] ?? 'en-US',
			colorScheme: process.env['THEME'] === 'dark' ? 'dark' : 'light',
			reducedMotion: 'reduce',
			serviceWorkers: 'block'
		});
		page.setDefaultTimeout(120_000);
		await page.addInitScript(KEEP_NAMES);
		await page.goto(`${site.origin}/#/contents`);
		await openRecording(page, recording);
		if (learnerStartIndex(recording.inputs) >= 0)
			await page.waitForSelector('#clues[aria-busy=false]', { state: 'attached' });
		// Wait until the outlines around changed marks have gone.
		await waitForLayout(page);
		await page.waitForSelector('#diagram [data-changed]', { state: 'detached' });
		await waitForAnimations(page);
		// Number the files, because a descriptive name would give the answer away.
		const path = join(folder, `${String(i + 1).padStart(2, '0')}.png`);
		await page.locator('#diagram').screenshot({ path });
		await page.close();
		console.log(`${path}: ${situation.at}`);
	}
} finally {
	await browser.close();
	site.close();
}
