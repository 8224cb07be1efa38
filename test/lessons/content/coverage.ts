import { readFileSync } from 'node:fs';
import { load as loadYaml } from 'js-yaml';

/** Rows of coverage.yaml for an article: id → text. */
export function coverageRows(file: string, article: string): Map<string, string> {
	const rows = (loadYaml(readFileSync(file, 'utf8')) as Record<string, { id: string; text: string }[]>)[article] ?? [];
	return new Map(rows.map((row) => [row.id, row.text]));
}

/** The skills of syllabus.yaml: id → what the learner can do. */
export function syllabusSkills(file: string): Map<string, string> {
	const rows = loadYaml(readFileSync(file, 'utf8')) as { id: string; skill: string }[];
	return new Map(rows.map((row) => [row.id, row.skill]));
}

/** Whether a number in `covers` stands for a skill, such as S35, rather than for a fact of an article. */
export const isSkill = (id: string): boolean => id.startsWith('S');
