import { pageLanguageOf } from '../../../core/locale/languages.ts';
import type { Footage } from '../../../core/lesson/film/footage.ts';
import type { StepRange } from '../../../core/lesson/film/film-range.ts';
import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import { loadFilm } from '../../cluster/film/load-film.ts';
import { Player } from '../../cluster/film/player.svelte.ts';
import { LAZY_CLUSTER_TEXTS } from '../../settings/texts.ts';
import { translatorOfNotes } from '../../xterm/translated-notes.ts';
import { useTool } from '../../simulation/worker-client/client.ts';
import { lessonFilm } from './lesson-film.ts';

/** Has the worker shoot a lesson's steps, and plays their film. */
export class Screening {
	/** Undefined until the film is ready. */
	player = $state.raw<Player>();
	/** The error message if the film couldn't be made. */
	failure = $state<string>();
	footage: Footage | undefined;
	/** Resolves when the film is playing or has failed. */
	ready: Promise<void>;
	/** The index of the lesson's step that's showing, or that the film will begin with. */
	readonly step: number = $derived.by(() =>
		this.player ? this.range.first + this.player.shot.chapter : this.firstStep
	);
	private firstStep = $state(0);
	private isClosed = false;

	constructor(
		public lesson: Lesson,
		readonly range: StepRange,
		step: number
	) {
		this.firstStep = step;
		this.ready = this.cut();
	}

	/** Goes to the beginning of one of the film's steps. If the film leaves it out, goes on in the same direction. */
	goTo(step: number): void {
		const { player } = this;
		const [chapter, isBack] = [step - this.range.first, step < this.step];
		this.firstStep = step;
		player?.seek(isBack ? player.reel.startOfOrBefore(chapter) : player.reel.startOf(chapter));
	}

	/** Goes on in another language, from the beginning of the current step. */
	translate(lesson: Lesson): void {
		this.lesson = lesson;
		this.ready = this.ready.then(() => this.cut());
	}

	close(): void {
		this.isClosed = true;
		this.player?.close();
	}

	private async cut(): Promise<void> {
		const { lesson, range } = this;
		try {
			const texts = LAZY_CLUSTER_TEXTS[pageLanguageOf(lesson.language)].request();
			const [footage, translate] = await Promise.all([
				this.footage ?? useTool('lessonFootage', lesson, range),
				translatorOfNotes(pageLanguageOf(lesson.language)),
				texts
			]);
			this.footage = footage;
			const film = lessonFilm(lesson, footage, translate);
			await loadFilm(film, pageLanguageOf(lesson.language));
			if (this.isClosed) return;
			const [before, player] = [this.player, new Player(film)];
			player.seek(player.reel.startOf(Math.min(this.step - range.first, film.shots.at(-1)!.chapter)));
			player.speed = before?.speed ?? 1;
			if (before?.isPlaying ?? true) player.play();
			before?.close();
			this.player = player;
		} catch (error) {
			console.error(error);
			this.failure = error instanceof Error ? error.message : String(error);
		}
	}
}
