import type { Film } from '../../app/cluster/film/film.ts';
import { loadFilm } from '../../app/cluster/film/load-film.ts';
import { Reel } from '../../app/cluster/film/reel.ts';
import Screen from '../../app/cluster/film/Screen.svelte';
import {
	filmFile,
	STILL_SIZES,
	stillFile,
	type StillForm,
	type TourStill
} from '../../app/page/contents/demo/still.ts';
import { DEMO_TEXTS } from '../../app/page/contents/demo/texts.ts';
import { LANGUAGES, type Language } from '../../core/locale/languages.ts';
import { onlyPicture, withoutComments } from './only-picture.ts';
import { renderComponent, styleElement } from './render-component.ts';
import { shootTour, tourFilm } from './tour-film.ts';

/** Simulates the start page's tour, and returns the files with its film and its still, by path. */
export async function tourFiles(): Promise<[path: string, text: string][]> {
	const footage = shootTour();
	const files: [string, string][] = [];
	for (const language of LANGUAGES) {
		const film = tourFilm(footage, DEMO_TEXTS[language], language);
		await loadFilm(film, language);
		files.push(
			[filmFile(language), JSON.stringify(film)],
			[stillFile(language), JSON.stringify(stillOf(film, language))]
		);
	}
	return files;
}

function stillOf(film: Film, language: Language): TourStill {
	const scene = new Reel(film).sceneAt(0);
	const styles: string[] = [];
	const draw = (form: StillForm): string => {
		const screen = renderComponent(Screen, { scene, language, rows: 0, size: STILL_SIZES[form] }, `tour-${form}`);
		styles.push(...screen.styles);
		return onlyPicture(withoutComments(screen.html));
	};
	const screens = { wide: draw('wide'), medium: draw('medium'), narrow: draw('narrow') };
	return { screens, styles: styleElement(styles) };
}
