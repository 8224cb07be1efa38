import type { Figure } from '../../../core/lesson/figure/figure.ts';
import type { Language } from '../../../core/locale/languages.ts';
import { DIAGRAMS } from '../../cluster/diagrams/diagram-table.ts';
import { IMAGES, TEXT_VIEW } from '../../cluster/diagrams/lazy.ts';
import { LAZY_CLUSTER_TEXTS } from '../../settings/texts.ts';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';

/** Loads the lazy modules that Picture.svelte needs to render a figure. */
export async function loadPicture({ view, show }: Figure, language: Language): Promise<void> {
	const { parts } = DIAGRAMS[view];
	const needed: Lazy<object>[] = [LAZY_CLUSTER_TEXTS[language], TEXT_VIEW];
	if (parts instanceof Lazy) needed.push(parts);
	if (show.includes('images')) needed.push(IMAGES);
	await Promise.all(needed.map((part) => part.request()));
}
