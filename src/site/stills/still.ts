import { STILL_WIDTHS, type StillPicture } from '../../app/cluster/diagrams/frame/still.ts';
import { measureWith } from '../../app/cluster/diagrams/layout/text.ts';
import Picture from '../../app/course/figure/Picture.svelte';
import { loadPicture } from '../../app/course/figure/load-picture.ts';
import type { Still } from '../../app/course/figure/still.ts';
import type { FigureRun } from '../../core/lesson/figure/figure-run.ts';
import { figuresOf, type Figure } from '../../core/lesson/figure/figure.ts';
import { outcomeOf } from '../../core/lesson/figure/outcome.ts';
import '../../common/eager-world.ts';
import { playFigure } from '../../core/lesson/figure/play-now.ts';
import { scriptOf, startSetting } from '../../core/lesson/figure/settings.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import type { ClusterView, SeenEvent } from '../../core/view/cluster.ts';
import { pageLanguageOf, type Language } from '../../core/locale/languages.ts';
import { onlyPicture, withoutComments } from './only-picture.ts';
import { renderComponent } from './render-component.ts';
import { heightOf, spacer, statesOf } from './room.ts';
import { widestText } from './widest-text.ts';

measureWith(widestText);

interface FinalState {
	cluster: ClusterView;
	now: number;
	facts: ReturnType<FigureRun['facts']>;
	events: readonly SeenEvent[];
	from: number;
	/** The greatest height of the drawings, by language and width. */
	tallest: Map<string, number>;
}

const finalStates = new Map<string, FinalState>();

/** Simulates a figure, and returns its final state. The result is cached and shared between translations. */
function finalStateOf(figure: Figure): FinalState {
	const { id, era, seed, supplies, missingImages } = figure;
	const setting = startSetting(figure);
	const what = [id, era, seed, supplies, missingImages, setting, scriptOf(figure, setting)];
	const key = JSON.stringify(what, (name, value: unknown) => (name === 'line' ? undefined : value));
	if (!finalStates.has(key)) {
		const run = playFigure(figure);
		const { view, sim } = run.world;
		finalStates.set(key, {
			cluster: view,
			now: sim.now,
			facts: run.facts(),
			events: sim.trace.retained,
			from: run.from,
			tallest: new Map()
		});
	}
	return finalStates.get(key)!;
}

/** Returns the greatest height that a figure's drawings reach while it plays. Await `loadPicture` first. */
function greatestHeight(figure: Figure, language: Language, width: number): number {
	const { events, from, tallest } = finalStateOf(figure);
	const key = [figure.view, figure.show, language, width].join();
	if (!tallest.has(key)) {
		const { machines } = scriptOf(figure, startSetting(figure)).cluster;
		let most = 0;
		// Rollout only gains lanes as it goes, and is slow to draw.
		for (const state of figure.view === 'rollout' ? [] : statesOf(events, from))
			most = Math.max(most, heightOf(renderComponent(Picture, { figure, machines, language, width, ...state }).html));
		tallest.set(key, most);
	}
	return tallest.get(key)!;
}

/** Simulates and measures the lessons' figures in advance, to fill the cache for `stillOf`. */
export async function prepareFigures(lessons: readonly Lesson[]): Promise<void> {
	for (const lesson of lessons) {
		const language = pageLanguageOf(lesson.language);
		for (const figure of figuresOf(lesson)) {
			await loadPicture(figure, language);
			for (const width of Object.values(STILL_WIDTHS)) greatestHeight(figure, language, width);
		}
	}
}

/** Simulates a figure with its default setting, and renders the final state as a still image. */
export async function stillOf(
	figure: Figure,
	language: Language,
	idPrefix = figure.id
): Promise<{ still: Still; styles: string[] }> {
	await loadPicture(figure, language);
	const { cluster, now, facts } = finalStateOf(figure);
	const { machines } = scriptOf(figure, startSetting(figure)).cluster;
	const styles: string[] = [];
	const draw = (form: keyof StillPicture, width: number): string => {
		const props = { figure, cluster, machines, now, language, width, asText: form === 'text' };
		const picture = renderComponent(Picture, props, `${idPrefix}-${form}`);
		styles.push(...picture.styles);
		return withoutComments(picture.html);
	};
	const withRoom = (form: keyof typeof STILL_WIDTHS): string => {
		const width = STILL_WIDTHS[form];
		const html = draw(form, width);
		return onlyPicture(html) + spacer(greatestHeight(figure, language, width) - heightOf(html));
	};
	const still = {
		wide: withRoom('wide'),
		narrow: withRoom('narrow'),
		text: draw('text', STILL_WIDTHS.wide),
		outcome: outcomeOf(figure, facts)
	};
	return { still, styles };
}
