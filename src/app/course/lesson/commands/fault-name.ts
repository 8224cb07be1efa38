import { byLanguage, folderOf, pageLanguageOf } from '../../../../core/locale/languages.ts';
import type { Lesson } from '../../../../core/lesson/lesson-types.ts';
import type { FaultCardTexts } from '../../../../languages/en/fault-cards.ts';
import { Lazy } from '../../../ui/loading/lazy.svelte.ts';

export const FAULT_WORDS = byLanguage(
	(language) =>
		new Lazy(async () => {
			const [{ faultWords }, { faultCards }] = await Promise.all([
				import('./fault-words.ts'),
				import(`../../../../languages/${folderOf(language, 'fault-cards.ts')}/fault-cards.ts`) as Promise<{
					faultCards: FaultCardTexts;
				}>
			]);
			return { of: (text: string, machines: readonly string[]) => faultWords(text, machines, faultCards) };
		})
);

/** Returns what a fault's card is called, with names in backticks. That's the fault itself until its words have loaded. */
export function faultName(text: string, { language, cluster }: Lesson): string {
	const machines = cluster.machines.map(({ name }) => name);
	return FAULT_WORDS[pageLanguageOf(language)].current?.of(text, machines) ?? text;
}
