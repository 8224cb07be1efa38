import { readFileSync } from 'node:fs';
import { load as loadYaml } from 'js-yaml';

/** Reads an article's rows from coverage.yaml, as a map from ID to text. */
export function coverageRows(file: string, article: string): Map<string, string> {
	const rows = (loadYaml(readFileSync(file, 'utf8')) as Record<string, { id: string; text: string }[]>)[article] ?? [];
	return new Map(rows.map((row) => [row.id, row.text]));
}

/** Reads syllabus.yaml, as a map from skill ID to description. */
export function syllabusSkills(file: string): Map<string, string> {
	const rows = loadYaml(readFileSync(file, 'utf8')) as { id: string; skill: string }[];
	return new Map(rows.map((row) => [row.id, row.skill]));
}

/** Returns true if an ID in a step's `covers` list refers to a syllabus skill (such as S35), not to a fact from an article. */
export const isSkill = (id: string): boolean => id.startsWith('S');
