import type { DiagramName } from '../../../core/lesson/lesson-types.ts';
import type { Language } from '../../../core/locale/languages.ts';
import { LAZY_CLUSTER_TEXTS } from '../../settings/texts.ts';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';
import { DIAGRAMS } from '../diagrams/diagram-table.ts';
import { IMAGES } from '../diagrams/lazy.ts';
import type { Shot } from './film.ts';

/** Loads the diagrams and texts that Screen.svelte needs for a film, so that no shot has to wait for them. */
export async function loadFilm(
	{ shots }: { shots: readonly Pick<Shot, 'diagram' | 'show'>[] },
	language: Language
): Promise<void> {
	const names = new Set<DiagramName>(shots.map(({ diagram }) => diagram));
	const needed: Lazy<object>[] = [LAZY_CLUSTER_TEXTS[language]];
	for (const name of names) if (DIAGRAMS[name].parts instanceof Lazy) needed.push(DIAGRAMS[name].parts);
	if (shots.some(({ show }) => show?.includes('images'))) needed.push(IMAGES);
	await Promise.all(needed.map((part) => part.request()));
}
