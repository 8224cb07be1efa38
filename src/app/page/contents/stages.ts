import type { Language } from '../../../core/locale/languages.ts';
import type { ChapterView, LessonRow } from '../../catalog/overview.ts';

/** A stage of the course, which groups consecutive chapters. */
export interface StageView {
	/** The ID of the stage's first chapter. */
	id: string;
	title: string;
	/** The stage's summary, or '' if it has none. */
	summary: string;
	optional: boolean;
	/** The stage's 1-based number, or 0 for an optional stage. */
	number: number;
	/** The simulated Docker version, or '' if the chapters use different versions. */
	era: string;
	chapters: ChapterView[];
	/** The lessons of all chapters in the stage. */
	rows: LessonRow[];
	/** The number of completed lessons. */
	done: number;
	minutes: number;
}

/** Groups consecutive chapters that name the same stage. A chapter without a stage forms its own group. */
export function stagesOf(chapters: readonly ChapterView[], language: Language): StageView[] {
	const groups: ChapterView[][] = [];
	for (const chapter of chapters) {
		const group = groups.at(-1);
		if (chapter.stage && chapter.stage.id === group?.[0]!.stage?.id) group.push(chapter);
		else groups.push([chapter]);
	}
	let count = 0;
	return groups.map((group) => {
		const { id, title, summary, era, stage } = group[0]!;
		const rows = group.flatMap((chapter) => chapter.rows);
		const optional = stage?.optional ?? false;
		return {
			id,
			title: stage?.title[language] ?? title,
			summary: stage?.summary?.[language] ?? (group.length === 1 ? summary : ''),
			optional,
			number: optional ? 0 : ++count,
			era: group.every((chapter) => chapter.era === era) ? era : '',
			chapters: group,
			rows,
			done: rows.filter(({ state }) => state === 'done').length,
			minutes: rows.reduce((sum, row) => sum + row.minutes, 0)
		};
	});
}
