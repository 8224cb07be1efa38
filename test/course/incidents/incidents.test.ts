// Tests the incidents' definitions without running them. incidents.long.test.ts plays them.
import { expect, test } from 'vitest';
import { actionRowsOf } from '../../../src/app/course/lesson/incident/debrief-data.ts';
import { eventsOf } from '../../../src/core/lesson/incident/events.ts';
import { mistakeOf } from '../../../src/core/lesson/incident/mistake.ts';
import { seedOfOtherCause, variantOf } from '../../../src/core/lesson/incident/variant.ts';
import { checksOf, formatAction, solutionOf } from '../../../src/core/lesson/lesson-types.ts';
import { COMPLETE_LANGUAGES } from '../../../src/core/locale/languages.ts';
import { readErrors } from '../../../src/site/errors/read-errors.ts';
import { guidedLessons } from '../guided.ts';
import { incidents } from './incidents.ts';
import { courseLesson } from '../course.ts';

const all = incidents();
const { files, course } = guidedLessons();
const errors = readErrors('lessons', 'en').map(({ id }) => id);

test('the course lists its incidents in every language, from the easiest to the hardest', () => {
	const listed = course.chapters.find(({ id }) => id === 'on-call')!.lessons;
	expect(listed.toSorted()).toEqual(all.map(({ id }) => id).sort());
	const difficulties = listed.map((id) => all.find((one) => one.id === id)!.languages[0]!.incident!.difficulty);
	const causes = all.flatMap(({ languages }) => languages[0]!.incident!.causes);
	console.log(`${all.length} incidents with ${causes.length} causes; difficulties ${difficulties.join('')}`);
	expect(difficulties).toEqual(difficulties.toSorted());
	for (const { languages } of all)
		expect(languages.map(({ language }) => language)).toEqual(expect.arrayContaining(COMPLETE_LANGUAGES));
});

test.each(all)('$id names none of its causes in its summary, which the contents show', ({ languages }) => {
	for (const { summary, incident } of languages) {
		const spoilers = incident!.causes.flatMap((cause) => cause.spoilers);
		expect(spoilers.filter((word) => summary.toLowerCase().includes(word.toLowerCase()))).toEqual([]);
	}
});

test.each(all)('$id has variants, and links to lessons and errors that exist', ({ languages }) => {
	const [written] = languages;
	const variants = Array.from({ length: 16 }, (_, seed) => variantOf(written!, seed + 1));
	expect(new Set(variants.map(({ steps }) => JSON.stringify(steps))).size).toBeGreaterThan(3);
	for (const { lesson, error } of written!.incident!.causes) {
		if (error) expect(errors).toContain(error);
		if (error && !lesson) continue;
		const [id, step] = lesson.split('/');
		const file = files.find((one) => one.id === id);
		expect(file, lesson).toBeDefined();
		if (step) expect(courseLesson(file!).steps.map((one) => one.id)).toContain(step);
	}
});

test.each(all)("$id says what has to survive, reboots, and isn't in the ingress network's range", ({ languages }) => {
	const { steps, cluster } = languages[0]!;
	const checks = checksOf(steps[0]!);
	const keep = checks.findIndex((check) => check.keep);
	expect(keep).toBeGreaterThanOrEqual(0);
	const later = checks.slice(keep).flatMap((check) => check.test?.map(formatAction) ?? []);
	expect(later).toContain(`# fault power on ${cluster.machines[0]!.name}`);
	expect(cluster.network).toMatch(/^192\.168\./);
});

test.each(all)('$id has no placeholders in its debriefs, and offers each cause in turn', ({ languages }) => {
	const written = languages[0]!;
	const { causes } = written.incident!;
	const seen: number[] = [];
	for (const { step, history, turn } of causes) {
		for (const { line = '' } of actionRowsOf([...history.slice(turn), ...solutionOf(step)], written))
			expect(line).not.toMatch(/\{\{(?!json)[a-z]|\|\| true/);
		seen.push(seedOfOtherCause(variantOf(written, 1), 5829, seen));
	}
	expect(new Set(seen.map((seed) => variantOf(written, seed).incident!.causes[0]!.step.id)).size).toBe(causes.length);
});

test.each(all)("$id doesn't present the staging of a wrong clock or a damaged disk as the mistake", ({ languages }) => {
	for (const { history, turn } of languages[0]!.incident!.causes.filter(({ isStaged }) => !isStaged))
		expect(history.slice(turn).map(formatAction).join()).not.toMatch(/timedatectl|\/var\/lib\/docker/);
});

test.each([
	['incident-no-votes', 'constraints: [node.role == worker]'],
	['incident-three-of-five', '--subnet 10.20.0.0/28']
])('the debrief of %s names the mistake, and not only what revealed it', (id, text) => {
	const mistake = mistakeOf(variantOf(all.find((one) => one.id === id)!.languages[0]!, 0));
	expect(mistake).toHaveProperty('text', expect.stringContaining(text));
});

test.each([
	['incident-half-moved', /swarm leave.*swarm leave/],
	['incident-missing-worker', /ca --rotate.*setup.sh/],
	['incident-nothing-changed', /deploy.sh.*registry off.*deploy.sh.*deploy.sh/]
])("the second cause of %s lists the events that the cluster doesn't show any more", (id, order) => {
	const variant = variantOf(all.find((one) => one.id === id)!.languages[0]!, 1);
	expect(eventsOf(variant).map(formatAction).join()).toMatch(order);
});
