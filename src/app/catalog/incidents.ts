import { variantOf } from '../../core/lesson/incident/variant.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import type { IncidentTexts } from '../../languages/en/incident.ts';
import { byLanguage, folderOf, type Language } from '../../core/locale/languages.ts';
import { Lazy } from '../ui/loading/lazy.svelte.ts';

export const INCIDENT_TEXTS = byLanguage(
	(language) =>
		new Lazy(
			() =>
				import(`../../languages/${folderOf(language, 'incident.ts')}/incident.ts`) as Promise<{
					incident: IncidentTexts;
				}>
		)
);

/** Returns a random seed of at most four digits, so that it's easy to share. */
export const randomSeed = (): number => 1 + Math.floor(Math.random() * 9999);

/** The seeds of the opened variants by incident ID, oldest first. */
const seeds = new Map<string, number[]>();
export const openedSeeds = (id: string): number[] => seeds.get(id) ?? [];
let surprise = '';

/** Picks a random incident from `ids`. The incident's title is hidden until the debrief. */
export function chooseSurprise(ids: readonly string[]): string {
	return (surprise = ids[Math.floor(Math.random() * ids.length)]!);
}

/**
 * Returns the variant of an incident that `seed` selects.
 * @param seed defaults to the most recently used seed, or a random seed the first time
 */
export async function openVariant(
	written: Lesson,
	language: Language,
	seed = openedSeeds(written.id).at(-1) ?? randomSeed()
): Promise<Lesson> {
	const { incident: texts } = await INCIDENT_TEXTS[language].request();
	seeds.set(written.id, [...openedSeeds(written.id), seed]);
	const lesson = variantOf(written, seed);
	const title = texts.surprise;
	return written.id === surprise ? { ...lesson, title, steps: [{ ...lesson.steps[0]!, title }] } : lesson;
}
