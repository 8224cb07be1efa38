import { outcomeDifferences } from '../../../core/world/outcome.ts';
import type { Recording } from '../../../core/world/recording.ts';
import type { PageTexts } from '../../../languages/en/page.ts';

/** At most this many differences are listed. */
const SHOWN = 4;

/**
 * Builds the notice that a replay's outcome differs from the recorded one.
 * @param replayed the result of replaying `saved` to its end
 * @returns undefined if the outcomes match, or if either is missing
 */
export function replayNote(
	saved: Recording,
	replayed: Recording,
	t: PageTexts['recording']['differs']
): { title: string; text: string } | undefined {
	if (!saved.outcome || !replayed.outcome) return undefined;
	const changes = outcomeDifferences(saved.outcome, replayed.outcome).map(t.change);
	if (changes.length === 0) return undefined;
	const shown = changes.length > SHOWN ? [...changes.slice(0, SHOWN), '…'] : changes;
	return { title: t.title, text: t.text(saved.madeBy ?? '?', shown) };
}
