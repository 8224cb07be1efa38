// Builds hand-in files named as learning platforms such as Moodle export them, and grades them with `swarmlab grade`.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { csvParse } from 'd3';
import { strToU8, zipSync } from 'fflate';
import { expect } from 'vitest';
import { writePlan, type ClassPlan } from '../../../src/classroom/class-plan.ts';
import { swarmlab } from '../swarmlab.ts';

export const PLAN: ClassPlan = {
	name: 'Networks',
	title: 'Week 3',
	lessons: ['first-swarm'],
	size: 100,
	due: Date.UTC(2027, 0, 8)
};

export type Files = Record<string, string | Uint8Array>;

export interface Upload {
	id: string;
	/** The learner's name on the platform. */
	name: string;
	files: Files;
}

const sortable = (name: string): string =>
	name
		.split(' ')
		.reverse()
		.join('')
		.toLowerCase()
		.replace(/[^\p{L}\p{M}]/gu, '');

/** The prefix that each platform adds to an uploaded file's name. */
export const LAYOUTS = {
	Moodle: ({ name, id }) => `${name}_${id}_assignsubmission_file/`,
	'Moodle without folders': ({ name, id }) => `${name}_${id}_assignsubmission_file_`,
	'Moodle with a translated ending': ({ name, id }) => `${name}_${id}_Dateiabgabe/`,
	'anonymous Moodle in Chinese': ({ id }) => `参与者_${id}_assignsubmission_file_/`,
	Canvas: ({ name, id }) => `${sortable(name)}_${Number(id) % 2 ? 'LATE_' : ''}${id}_9${id}_`,
	'anonymous Canvas': ({ id }) => `${Number(id) % 2 ? 'LATE_' : ''}anon_${id}_9${id}_`,
	Gradescope: ({ id }) => `assignment_77_export/submission_9${id}/`
} satisfies Record<string, (upload: Upload) => string>;
export type Layout = keyof typeof LAYOUTS;

export const zipOf = (files: Files): Uint8Array =>
	zipSync(
		Object.fromEntries(Object.entries(files).map(([name, one]) => [name, typeof one === 'string' ? strToU8(one) : one]))
	);

export function downloadOf(layout: Layout, uploads: readonly Upload[]): Uint8Array {
	const files: Files = {};
	for (const upload of uploads)
		for (const [name, content] of Object.entries(upload.files)) files[LAYOUTS[layout](upload) + name] = content;
	if (layout === 'Gradescope')
		files['assignment_77_export/submission_metadata.yml'] = uploads
			.map(
				({ id, name }) =>
					`submission_9${id}:\n  :submitters:\n  - :name: ${name}\n    :sid: '${id}'\n  :created_at: 2027-01-07 17:34:00.861687000 Z\n`
			)
			.join('');
	return zipOf(files);
}

/** Grades the files, and returns the rows of the resulting CSV, sorted by learner ID and name. */
export async function marksFor(files: Files): Promise<Record<string, string>[]> {
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-marks-'));
	try {
		for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
		const csv = join(folder, 'marks.csv');
		expect(await swarmlab('grade', folder, '--assignment', writePlan(PLAN), '--csv', csv)).toMatchObject({ code: 0 });
		const keyOf = (row: Record<string, string>): string => `${row['Platform ID']} ${row['Learner']}`;
		return csvParse(readFileSync(csv, 'utf8').slice(1)).toSorted((a, b) => keyOf(a).localeCompare(keyOf(b)));
	} finally {
		rmSync(folder, { recursive: true });
	}
}
