import { beforeAll, expect, it } from 'vitest';
import type { Film, Shot } from '../../../../src/app/cluster/film/film.ts';
import { Reel } from '../../../../src/app/cluster/film/reel.ts';
import { FILM_MS } from '../../../../src/app/course/watch/edit-list.ts';
import { lessonFilm } from '../../../../src/app/course/watch/lesson-film.ts';
import { isOptional } from '../../../../src/core/lesson/guide/learner-actions.ts';
import { predictionsOf, type Lesson } from '../../../../src/core/lesson/lesson-types.ts';
import { takeSnapshot } from '../../../../src/core/lesson/snapshot/snapshot.ts';
import { LANGUAGES } from '../../../../src/core/locale/languages.ts';
import { loadLanguages } from '../../../../src/languages/all.ts';
import { chosen } from '../../../lessons/chosen.ts';
import { COURSE, courseLesson } from '../../../lessons/course.ts';
import { guidedLessons } from '../../../lessons/guided.ts';
import { SAMPLES } from '../../../tiers.ts';
import { filmOf, footageOf, longestStill } from './films.ts';

const lessonOf = (id: string, language = 'en'): Lesson =>
	courseLesson(COURSE.files.find((file) => file.id === id && file.language === language)!);
const ids = chosen(guidedLessons().files, SAMPLES.watched)
	.filter((file) => file.language === 'en' && !courseLesson(file).steps[0]!.challenge)
	.map(({ id }) => id);

/** Returns the virtual times at which a shot begins and ends. */
function timesOf({ picture }: Shot, { stories }: Film): number[] {
	return 'story' in picture ? [stories[picture.story]!.moments[picture.moment]!.at.t] : [picture.from.t, picture.to.t];
}

beforeAll(loadLanguages);

it.each(ids)('the film of %s reaches its goals, runs forwards, and is short and lively', (id) => {
	const footage = footageOf(lessonOf(id));
	expect(footage.steps.filter(({ isDone }) => !isDone)).toEqual([]);
	for (const language of LANGUAGES) {
		const lesson = lessonOf(id, language);
		const film = lessonFilm(lesson, footage);
		const { ms } = new Reel(film);
		const still = longestStill(film);
		console.log(`${id} (${language}): ${Math.round(ms / 1000)} s, still for at most ${still / 1000} s`);
		expect(ms).toBeLessThanOrEqual(FILM_MS.most);
		expect(still).toBeLessThanOrEqual(15_000);
		const times = film.shots.flatMap((shot) => timesOf(shot, film));
		expect(times).toEqual(times.toSorted((a, b) => a - b));

		for (const [chapter, { index, takes }] of footage.steps.entries()) {
			const step = lesson.steps[index]!;
			const shots = film.shots.filter((shot) => shot.chapter === chapter);
			const told = shots.filter(({ picture }) => 'story' in picture);
			expect(shots.filter(({ hold }) => hold)).toHaveLength(predictionsOf(step).length);
			if (step.caption) expect(shots.slice(-2).map(({ caption }) => caption)).toContain(step.caption);
			if (step.story) expect(told.length > 0, `${step.id}: story`).toBe(step.story !== 'none');
			for (const { caption } of told) expect(caption).not.toMatch(/\byour?\b|你/i);
			const needed = takes.flatMap(({ action, text }) => (isOptional(step, action) ? [] : text));
			for (const { command } of step.story ? [] : shots)
				if (command?.machine) expect(needed.join('\n')).toContain(command.text);
			// A wait that's left out says how long it was.
			for (const [i, shot] of shots.entries())
				if (i > 0 && timesOf(shot, film)[0]! - timesOf(shots[i - 1]!, film).at(-1)! >= 2000)
					expect(shot.skipped, shot.caption).toMatch(/\d/);
		}
	}
});

it('a lesson without captions tells each kind of story once', () => {
	const lesson = lessonOf('access-mesh');
	for (const step of lesson.steps) {
		delete step.caption;
		delete step.story;
	}
	const { shots, stories } = filmOf(lesson);
	const told = new Set(shots.flatMap(({ picture }) => ('story' in picture ? picture.story : [])));
	const kinds = [...told].map((index) => (stories[index] as { kind?: string }).kind);
	expect(kinds).toEqual(['task', 'request', 'update', 'lost node']);
});

it("a challenge's film shows its cards, but not its solution", () => {
	const lesson = lessonOf('first-swarm');
	const commandsOf = ({ shots }: Film): unknown[] => [
		...new Set(shots.flatMap(({ chapter, command }) => (chapter === 5 && command ? command.text : [])))
	];
	expect(commandsOf(filmOf(lesson))).toEqual(['fault power on wrk2']);
	delete lesson.steps[5]!.caption;
	expect(filmOf(lesson).chapters).toHaveLength(5);
});

it('going back in a film shows the same cluster as playing it', () => {
	const film = filmOf(lessonOf('first-swarm'));
	const reel = new Reel(film);
	const stateAt = (shot: number): string => JSON.stringify(takeSnapshot(reel.sceneAt(reel.endOf(shot)).cluster));
	const forwards = film.shots.map((_, shot) => stateAt(shot));
	expect(new Set(forwards).size).toBeGreaterThan(10);
	for (const shot of [...film.shots.keys()].reverse()) expect(stateAt(shot)).toBe(forwards[shot]);
});
