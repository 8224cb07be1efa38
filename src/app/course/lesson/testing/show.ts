// Entry point of the lazy chunk that plays a test's film.
import type { TestTrial } from '../../../../core/lesson/report/trial.ts';
import type { Language } from '../../../../core/locale/languages.ts';
import { reviveView } from '../../../../core/view/revive.ts';
import { loadFilm } from '../../../cluster/film/load-film.ts';
import { Player } from '../../../cluster/film/player.svelte.ts';
import { VIEWPOINTS } from '../../../cluster/views/lazy.ts';
import type { Session } from '../../../simulation/session/session.svelte.ts';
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
	if (!footage) return undefined;
	const film = testFilm(trials, { ...footage, start: reviveView(footage.start) }, session.machines, words);
	await Promise.all([loadFilm(film, language), session.isCauseHidden && VIEWPOINTS.request()]);
	return new Player(film);
}
