import type { Language } from '../../../core/locale/languages.ts';
import type { ChapterView, LessonRow } from '../catalog/overview.ts';

/** A stage of the route through the course. */
export interface StageView {
	/** That of its first chapter. */
	id: string;
	title: string;
	/** '' if the course has none. */
	summary: string;
	optional: boolean;
	/** From 1. Optional stages aren't counted, and have 0. */
	number: number;
	/** Docker's version; '' if its chapters have different ones. */
	era: string;
	chapters: ChapterView[];
	/** The lessons of all its chapters. */
	rows: LessonRow[];
	/** How many of them are complete. */
	done: number;
	minutes: number;
}

/** Chapters that follow one another and name the same stage share it. Any other chapter is a stage of its own. */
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
