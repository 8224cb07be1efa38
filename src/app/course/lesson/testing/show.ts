// Entry point of the lazy chunk that plays a test's film.
import type { TestTrial } from '../../../../core/lesson/report/trial.ts';
import type { Language } from '../../../../core/locale/languages.ts';
import { reviveView } from '../../../../core/view/revive.ts';
import type { Subject } from '../../../../core/view/subject.ts';
import { loadFilm } from '../../../cluster/film/load-film.ts';
import { Player } from '../../../cluster/film/player.svelte.ts';
import { VIEWPOINTS } from '../../../cluster/views/lazy.ts';
import type { Session } from '../../../simulation/session/session.svelte.ts';
import type { TestFootage } from '../../../simulation/worker/test-record.ts';
import { testFilm, type FilmWords } from './test-film.ts';

export { default as Show } from './Show.svelte';

/** Returns a player for the last test's film, or undefined if the worker no longer has its trace. */
export async function playerFor(
	session: Session,
	trials: readonly TestTrial[],
	words: FilmWords,
	language: Language
): Promise<Player | undefined> {
	const footage = await session.call('testFootage');
	return footage && playerOf(session, { trials, footage }, words, language);
}

/** Returns a player for what was tried on a copy of a session. */
export async function playerOf(
	session: Session,
	{ trials, footage, subject }: { trials: readonly TestTrial[]; footage: TestFootage; subject?: Subject },
	words: FilmWords,
	language: Language
): Promise<Player> {
	const cut = testFilm(trials, { ...footage, start: reviveView(footage.start) }, session.machines, words);
	const film = { ...cut, chapters: cut.chapters.map((chapter) => ({ ...chapter, subject })) };
	await Promise.all([loadFilm(film, language), session.isCauseHidden && VIEWPOINTS.request()]);
	return new Player(film);
}
