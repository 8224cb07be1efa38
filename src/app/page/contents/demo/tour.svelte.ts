import type { Language } from '../../../../core/locale/languages.ts';
import type { Film } from '../../../cluster/film/film.ts';
import type { Player } from '../../../cluster/film/player.svelte.ts';
import { Lazy } from '../../../ui/loading/lazy.svelte.ts';
import { loadData } from '../../../catalog/site-index.ts';
import { filmFile } from './still.ts';

export const LIVE = new Lazy(() => import('./live-tour.ts'));
/** The live swarm, which is only loaded once the visitor has touched the picture. */
export const TOY = new Lazy(() => import('./Toy.svelte'));

/** Downloads all that the tour needs, and returns a function that creates its player. */
async function download(language: Language): Promise<() => Player> {
	const [live, film] = await Promise.all([LIVE.request(), loadData<Film>(filmFile(language))]);
	await live.loadFilm(film, language);
	return () => new live.Player(film);
}

/** Loads the tour's film, and only lets it play while it can be seen. */
export class Tour {
	/** Undefined until the film has loaded. */
	player = $state.raw<Player>();
	private language: Language | undefined;
	private isSeen = false;
	/** True if the visitor has pressed the button before the film was there. */
	private isPressed = false;

	/** @param resumes true if the film should play as soon as it's loaded and seen */
	constructor(
		private resumes: boolean,
		private readonly isMotionReduced: boolean
	) {}

	/** Loads the film in a language, and continues at the same shot. If that fails, the next call tries again. */
	async load(language: Language): Promise<void> {
		if (language === this.language) return;
		this.language = language;
		// The loaders report a failed download themselves. Errors after that are bugs, so they aren't caught.
		const create = await download(language).catch(() => undefined);
		if (language !== this.language) return;
		if (create) this.show(create());
		else this.language = undefined;
	}

	setSeen(isSeen: boolean): void {
		const { player } = this;
		this.isSeen = isSeen;
		if (!player) return;
		if (isSeen && this.resumes) player.play();
		this.resumes = !isSeen && (this.resumes || player.isPlaying);
		if (!isSeen) player.pause();
	}

	/** Pulls the plug or goes to the next shot, and starts again after the last one. */
	press(): void {
		const { player } = this;
		this.isPressed = !player;
		if (!player) return;
		const isLast = player.index === player.film.shots.length - 1;
		if (isLast) player.seek(0);
		if (this.isMotionReduced && !player.isPlaying) {
			if (!isLast) player.step(1);
		} else if (isLast) player.play();
		else player.choose();
	}

	close(): void {
		this.language = undefined;
		this.player?.close();
	}

	private show(player: Player): void {
		const before = this.player;
		if (before) {
			this.resumes ||= before.isPlaying;
			player.seek(before.isPlaying ? player.reel.starts[before.index]! : player.reel.endOf(before.index));
			before.close();
		}
		this.player = player;
		if (this.isPressed) this.press();
		this.setSeen(this.isSeen);
	}
}
