import { inLanguage, type LanguageTag } from '../../../core/locale/languages.ts';
import type { ChapterView, LessonRow } from '../../catalog/overview.ts';

/** A stage of the course, which groups consecutive chapters. */
export interface StageView {
	/** The ID of the stage's first chapter. */
	id: string;
	title: string;
	/** The stage's summary, or '' if it has none. */
	summary: string;
	optional: boolean;
	isCore: boolean;
	/** The stage's 1-based number, or 0 for an optional stage. */
	number: number;
	/** The simulated Docker version, or '' if the chapters use different versions. */
	era: string;
	chapters: ChapterView[];
	/** The lessons of all chapters in the stage. */
	rows: LessonRow[];
	/** True if all lessons are complete. The core is also finished for whoever has finished a former core. */
	isFinished: boolean;
	minutes: number;
}

/**
 * Groups consecutive chapters that name the same stage. A chapter without a stage forms its own group. If the course has
 * a core, that's the first stage, and all others are optional.
 * @param core the core's title and summary
 */
export function stagesOf(
	chapters: readonly ChapterView[],
	language: LanguageTag,
	core: { title: string; summary: string },
	hasFinishedCore = false
): StageView[] {
	const hasCore = chapters.some(({ rows }) => rows.some(({ isElective }) => isElective));
	const groups: ChapterView[][] = hasCore ? [coreOf(chapters)] : [];
	for (const chapter of hasCore ? electivesOf(chapters) : chapters) {
		const group = groups.at(-1);
		if (chapter.stage && chapter.stage.id === group?.[0]!.stage?.id) group.push(chapter);
		else groups.push([chapter]);
	}
	let count = 0;
	return groups.map((group, index) => {
		const { id, title, summary, era, stage } = group[0]!;
		const rows = group.flatMap((chapter) => chapter.rows);
		const isCore = hasCore && index === 0;
		const optional = hasCore ? !isCore : (stage?.optional ?? false);
		return {
			id,
			title: stage ? inLanguage(stage.title, language) : title,
			summary: stage?.summary?.[language] ?? (group.length === 1 ? summary : ''),
			...(isCore && core),
			optional,
			isCore,
			number: optional ? 0 : ++count,
			era: group.every((chapter) => chapter.era === era) ? era : '',
			chapters: group,
			rows,
			isFinished: (isCore && hasFinishedCore) || rows.every(({ state }) => state === 'done'),
			minutes: rows.reduce((sum, row) => sum + row.minutes, 0)
		};
	});
}

/** Returns the first stage that lists the lesson. A core lesson can also appear in its article's stage. */
export function stageWith(stages: readonly StageView[], lesson: LessonRow | undefined): StageView | undefined {
	return stages.find(({ rows }) => rows.some(({ id }) => id === lesson?.id));
}

/** Returns the core's part of each chapter. A chapter's own ID stays with its optional part. */
function coreOf(chapters: readonly ChapterView[]): ChapterView[] {
	return chapters.flatMap((chapter) => {
		const rows = chapter.rows.filter(({ isElective }) => !isElective);
		return rows.length > 0 ? { ...chapter, id: `core-${chapter.id}`, stage: undefined, rows } : [];
	});
}

/** Returns true if the rows are all optional incidents. Those are listed by difficulty, because nobody takes them in order. */
export const isIncidentList = (rows: readonly LessonRow[]): boolean =>
	rows.every(({ difficulty, isElective }) => difficulty && isElective);

/**
 * Returns the optional part of each chapter. Articles stay whole, and equally difficult incidents are in the order of
 * their lessons.
 */
function electivesOf(chapters: readonly ChapterView[]): ChapterView[] {
	const ids = chapters.flatMap(({ rows }) => rows.map(({ id }) => id));
	const placeOf = ({ id, preparation }: LessonRow): number => ids.indexOf(preparation?.after ?? id);
	return chapters.flatMap((chapter) => {
		const rows = chapter.rows.filter(({ isElective }) => isElective).sort((a, b) => placeOf(a) - placeOf(b));
		if (isIncidentList(rows)) rows.sort((a, b) => a.difficulty! - b.difficulty!);
		return rows.length > 0 ? { ...chapter, rows: chapter.source ? chapter.rows : rows } : [];
	});
}
