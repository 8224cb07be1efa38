import type { Language } from '../../../core/locale/languages.ts';
import type { Statement, Story } from '../../../core/view/moments/story.ts';
import { travelOf } from '../../../core/view/moments/travel.ts';
import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
import type { TwoParts } from '../../../languages/narration/moment-text.ts';
import type { Shot } from './film.ts';
import { NOTABLE_WAIT_MS, readingMs } from './pace.ts';

/** Words statements. `explainerFor` in cluster/explanation returns one. */
export interface Narrator {
	word(statement: Statement, story: Story | undefined, language: Language): TwoParts;
}

/** Words a statement for a viewer, who hasn't run the command or caused the fault. */
export function captionOf(
	statement: Statement,
	story: Story | undefined,
	narrator: Narrator,
	language: Language
): string {
	return narrator.word(forViewer(statement), story, language).join('') + CLUSTER_TEXTS[language].stop;
}

/** Like `captionOf`, but only has the sentence's main clause. */
export const briefCaptionOf: typeof captionOf = (statement, story, narrator, language) =>
	narrator.word(forViewer(statement), story, language)[0] + CLUSTER_TEXTS[language].stop;

const forViewer = (statement: Statement): Statement =>
	'event' in statement ? ({ ...statement, event: { ...statement.event, isHistory: true } } as Statement) : statement;

/** Returns the label for a wait that a film jumps over, or undefined if it's too short to mention. */
export const skippedLabel = (virtualMs: number, language: Language): string | undefined =>
	virtualMs < NOTABLE_WAIT_MS ? undefined : CLUSTER_TEXTS[language].moments.later(virtualMs);

/**
 * Returns one shot for each moment of a story.
 * @param index the story's index in its film
 */
export function storyShots(story: Story, index: number, narrator: Narrator, language: Language): Shot[] {
	return story.moments.map(({ statement, diagram, at }, moment) => {
		const caption = captionOf(statement, story, narrator, language);
		const skipped = skippedLabel(at.t - (story.moments[moment - 1]?.at ?? at).t, language);
		const travel = travelOf({ moments: story.moments, index: moment });
		const picture = { story: index, moment };
		return {
			chapter: 0,
			ms: readingMs(caption) + (travel?.isResult ? travel.ms : 0),
			diagram,
			picture,
			caption,
			...(skipped && { skipped })
		};
	});
}
