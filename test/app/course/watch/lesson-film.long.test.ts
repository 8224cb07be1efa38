import { range } from 'd3';
import { beforeAll, expect, it } from 'vitest';
import type { Film, Shot } from '../../../../src/app/cluster/film/film.ts';
import { loadFilm } from '../../../../src/app/cluster/film/load-film.ts';
import { Reel } from '../../../../src/app/cluster/film/reel.ts';
import { FILM_MS } from '../../../../src/app/course/watch/edit-list.ts';
import { lessonFilm } from '../../../../src/app/course/watch/lesson-film.ts';
import { isCardOf } from '../../../../src/app/course/watch/questions.ts';
import { BUDGET_MS } from '../../../../src/app/simulation/worker/slow-motion.ts';
import type { Take } from '../../../../src/core/lesson/film/footage.ts';
import { isOptional } from '../../../../src/core/lesson/guide/learner-actions.ts';
import { predictionsOf, type Lesson, type Step } from '../../../../src/core/lesson/lesson-types.ts';
import { takeSnapshot } from '../../../../src/core/lesson/snapshot/snapshot.ts';
import { COMPLETE_LANGUAGES } from '../../../../src/core/locale/languages.ts';
import { loadLanguages } from '../../../../src/languages/all.ts';
import { chosen } from '../../../course/chosen.ts';
import { COURSE, courseLesson } from '../../../course/course.ts';
import { guidedLessons } from '../../../course/guided.ts';
import { SAMPLES } from '../../../support/tiers.ts';
import { filmOf, footageOf, longestStill } from './films.ts';
import { namesIn, screenText, shows } from './screen-text.ts';

const lessonOf = (id: string, language = 'en'): Lesson =>
	courseLesson(COURSE.files.find((file) => file.id === id && file.language === language)!);
const ids = chosen(guidedLessons().files, SAMPLES.watched)
	.filter((file) => file.language === 'en' && !courseLesson(file).steps[0]!.challenge)
	.map(({ id }) => id);

/** Returns the virtual times at which a shot begins and ends. */
function timesOf({ picture }: Shot, { stories }: Film): number[] {
	return 'story' in picture ? [stories[picture.story]!.moments[picture.moment]!.at.t] : [picture.from.t, picture.to.t];
}

/** Returns true for a lesson of the core or the articles, whose author has chosen each shot. */
const isWrittenFor = (id: string): boolean =>
	!COURSE.course.electives!.includes(id) || /^(pi-swarm-mode|classic-swarm|quick-start-|deep-dive-|access-)/.test(id);
/** The lessons in which each step ends with a puzzle. */
const PUZZLES = /^(first-swarm|swarm-|ship-compose|ship-finale)/;
const MAX_WRITTEN_MS = 135_000;

/** Returns true for a change that learners have to come up with, because no card shows it. A deploy only applies one. */
function isSolution({ action, effect, text }: Take, { blocks }: Step): boolean {
	return effect === 'change' && !text.startsWith('docker stack deploy') && !blocks.some((one) => isCardOf(one, action));
}

beforeAll(loadLanguages);

it.each(ids)('the film of %s is short and lively, runs forwards, and shows what its captions name', async (id) => {
	const footage = footageOf(lessonOf(id));
	const isWritten = isWrittenFor(id);
	expect(footage.steps.filter(({ isDone }) => !isDone).map(({ index }) => index)).toEqual([]);
	for (const language of COMPLETE_LANGUAGES) {
		const lesson = lessonOf(id, language);
		const film = lessonFilm(lesson, footage);
		const reel = new Reel(film);
		const still = longestStill(film);
		await loadFilm(film, language);
		// Other films' captions are written for the lesson's text, or by the narrator.
		const named = (isWritten ? film.shots : []).map(({ caption }) => namesIn(caption, film));
		const missing = named.flatMap((names, shot) => {
			const text = screenText(reel.sceneAt(reel.endOf(shot)), language);
			return names.filter((name) => !shows(text, name)).map((name) => `${name}: ${film.shots[shot]!.caption}`);
		});
		console.log(
			`${id} (${language}): ${Math.round(reel.ms / 1000)} s, still for at most ${still / 1000} s, ` +
				`${film.shots.length} shots, ${named.flat().length} names`
		);
		expect.soft(missing).toEqual([]);
		// Slow motion has a budget of its own, as it does in the lesson.
		const beats = film.shots.flatMap(({ picture }) => ('story' in picture ? [] : (picture.beats ?? [])));
		const slowMs = isWritten ? beats.reduce((sum, { beat }) => sum + beat.ms, 0) : 0;
		expect.soft(slowMs).toBeLessThanOrEqual(BUDGET_MS.lesson);
		expect.soft(reel.ms - slowMs).toBeLessThanOrEqual(isWritten ? MAX_WRITTEN_MS : FILM_MS.most);
		expect.soft(still).toBeLessThanOrEqual(15_000);
		for (const [i, { picture, command, caption, diagram }] of film.shots.entries()) {
			if (command?.isTyped) expect(reel.sceneAt(reel.starts[i]!).pending?.what, caption).toBe('caption');
			expect(reel.sceneAt(reel.endOf(i)).pending, caption).toBeUndefined();
			if (!isWritten || language !== 'en' || diagram !== 'raft' || 'story' in picture) continue;
			const isShown = ({ seq, t }: { seq: number; t: number }): boolean =>
				seq > picture.from.seq && seq <= picture.to.seq && t <= picture.to.t;
			if (film.events.some((event) => event.type === 'raft.role' && event.role === 'leader' && isShown(event)))
				expect.soft(caption, 'an election').toMatch(/elect|leader/);
		}
		const times = film.shots.flatMap((shot) => timesOf(shot, film));
		expect(times).toEqual(times.toSorted((a, b) => a - b));

		for (const [chapter, { index, takes }] of footage.steps.entries()) {
			const step = lesson.steps[index]!;
			const shots = film.shots.filter((shot) => shot.chapter === chapter);
			const told = shots.filter(({ picture }) => 'story' in picture);
			if (step.story) expect.soft(told.length > 0, `${step.id}: story`).toBe(step.story !== 'none');
			for (const { caption } of told) expect(caption).not.toMatch(/\byour?\b|你/i);
			// A wait that's left out says how long it was, or how many commands it had.
			for (const [i, shot] of shots.entries())
				if (i > 0 && timesOf(shot, film)[0]! - timesOf(shots[i - 1]!, film).at(-1)! >= 2000)
					expect(shot.skipped, shot.caption).toMatch(/\d/);
			if (!isWritten) {
				expect(shots.filter(({ hold }) => hold)).toHaveLength(predictionsOf(step).length);
				const optional = takes.flatMap(({ action, text }) => (isOptional(step, action) ? text : []));
				const needed = takes.flatMap(({ action, text }) => (isOptional(step, action) ? [] : text));
				for (const { command } of step.story ? [] : shots)
					if (command && !needed.includes(command.text)) expect(optional).not.toContain(command.text);
				continue;
			}
			const { story = 0, moment } = (told.at(-1)?.picture ?? {}) as { story?: number; moment?: number };
			if (moment !== undefined) expect(moment + 1, `${step.id}: last moment`).toBe(film.stories[story]!.moments.length);
			const captions = step.actionCaptions ?? [];
			const own = shots.filter((shot) => !told.includes(shot));
			expect(own.map(({ caption }) => caption)).toEqual(captions.map(({ text }) => text));
			for (const { caption, command, hold } of shots) {
				expect(/\p{sc=Han}/u.test(caption), caption).toBe(language === 'zh-CN');
				expect(command ?? hold, `a command or a question: ${caption}`).toBeDefined();
				expect(command?.output.at(-1)?.lines.join() ?? '').not.toMatch(/usage:/i);
			}
			const shown = captions.flatMap(({ on }) => on.map((take) => takes[take]!));
			if (PUZZLES.test(id))
				expect.soft(shown.filter((take) => isSolution(take, step)).map(({ text }) => text)).toEqual([]);
		}
	}
});

it('a lesson without captions tells each kind of story once', () => {
	const lesson = lessonOf('access-mesh');
	for (const step of lesson.steps) {
		delete step.actionCaptions;
		delete step.story;
	}
	const { shots, stories } = filmOf(lesson);
	const told = new Set(shots.flatMap(({ picture }) => ('story' in picture ? picture.story : [])));
	const kinds = [...told].map((index) => (stories[index] as { kind?: string }).kind);
	expect(kinds).toEqual(['task', 'request', 'update', 'lost node']);
});

it('a caption says that the data was found once the picture shows it', () => {
	const reel = new Reel(filmOf(lessonOf('ship-data')));
	const shot = reel.film.shots.findIndex(({ caption }) => caption.includes('finds its data'));
	const at = (position: number): unknown[] => {
		const { cluster, pending } = reel.sceneAt(position);
		return [cluster.machine('wrk1').volumes.get('shop_db-data')?.content, pending?.what];
	};
	const { caption, leadLength } = reel.film.shots[shot]!;
	expect(caption.slice(0, leadLength)).toBe('`shop_db` gets a new task again.');
	expect(at(reel.endOf(shot - 1))).toEqual([{ unit: 'posts', count: 1 }, undefined]);
	expect(at(reel.starts[shot]! + 3000)).toEqual([{ unit: 'posts', count: 1 }, 'result']);
});

it("a request's output and caption wait until it has come back, also after a jump back", () => {
	const reel = new Reel(filmOf(lessonOf('swarm-mesh')));
	const shot = reel.film.shots.findIndex(({ caption }) => caption.startsWith('The database answers'));
	const at = (position: number): string => {
		const { cluster, beat, command, pending } = reel.sceneAt(position);
		const counted = cluster.journeys.recent.map(({ count }) => count).join();
		return `${beat?.is} [${counted}] [${command!.lines.join()}] ${pending?.what}`;
	};
	const positions = range(reel.starts[shot]!, reel.endOf(shot), 100);
	const forwards = positions.map(at);
	expect([...new Set(forwards)]).toEqual([
		'undefined [] [] caption',
		'trip [0] [] caption',
		'undefined [1] [PONG] undefined'
	]);
	expect(positions.toReversed().map(at)).toEqual(forwards.toReversed());
});

it('a story only tells a result once its message has arrived', () => {
	const reel = new Reel(filmOf(lessonOf('deep-dive-managers')));
	const shot = reel.film.shots.findIndex(({ caption }) => caption.includes('voted for mgr2'));
	const [early, late] = [reel.starts[shot]! + 500, reel.endOf(shot)].map((position) => reel.sceneAt(position));
	expect([early!.caption, late!.caption]).toEqual(
		reel.film.shots.slice(shot - 1, shot + 1).map(({ caption }) => caption)
	);
	expect([early!, late!].map((scene) => /3 votes/.test(screenText(scene, 'en')))).toEqual([false, true]);
});

it("a challenge's film shows its cards, but not its solution", () => {
	const lesson = lessonOf('first-swarm');
	const commandsOf = ({ shots }: Film): unknown[] => [
		...new Set(shots.flatMap(({ chapter, command }) => (chapter === 5 && command ? command.text : [])))
	];
	expect(commandsOf(filmOf(lesson))).toEqual(['fault power on wrk2']);
	delete lesson.steps[5]!.actionCaptions;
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
