import { checksOf, type Lesson } from '../lesson-types.ts';

/** Plain-text headings for an exported session. */
export interface Titles {
	title: string;
	summary: string;
	/** The lesson's steps by their IDs. */
	steps: Readonly<Record<string, { title: string; goals: readonly string[] }>>;
}

/**
 * Extracts a lesson's headings and goals for an export.
 * @param plain converts a goal's HTML to plain text
 */
export function titlesOf({ title, summary, steps }: Lesson, plain: (html: string) => string): Titles {
	const rows = steps.map((step) => {
		const goals = checksOf(step).map(({ goal }) => plain(goal));
		return [step.id, { title: step.title, goals }] as const;
	});
	return { title, summary, steps: Object.fromEntries(rows) };
}
