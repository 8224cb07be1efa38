// Tests that the first listed fix works for each cause of each incident. Sampled incidents are also played with all other
// attempts. SEEDS=16 plays 16 variants of each.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { packSession, unpackSession } from '../../../src/app/work/links/link-data.ts';
import { matchesLesson } from '../../../src/classroom/progress/unpack.ts';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { testLanguages } from '../../../src/cli/lessons/test.ts';
import { restoreLesson, type ArchivedEdition } from '../../../src/core/grading/edition.ts';
import { typable } from '../../../src/core/lesson/incident/typable.ts';
import { variantOf } from '../../../src/core/lesson/incident/variant.ts';
import { lessonRecording } from '../../../src/core/lesson/run/lesson-recording.ts';
import { solutionOf } from '../../../src/core/lesson/lesson-types.ts';
import { readRecording } from '../../../src/core/world/recording.ts';
import { chosen, named } from '../chosen.ts';
import { incidents } from './incidents.ts';

const seeds = Number(process.env['SEEDS'] ?? 0);

test.each(incidents((id) => named?.includes(id) ?? true))(
	'$id passes lint, and each cause has its symptom and a fix',
	({ languages }) => {
		const reports = testLanguages(languages, { seeds: 0, isQuick: true });
		expect(reports.flatMap(({ problems }) => problems)).toEqual([]);
		expect(reports[0]!.tally['CI-2']).toBe(languages[0]!.incident!.causes.length);
	}
);

test.each(chosen(incidents()))(
	'$id has its symptom, and only real fixes pass',
	({ id, languages }) => {
		const reports = testLanguages(languages, { seeds });
		const { tally } = reports[0]!;
		console.log(`${id}: ${tally['CI-8']} variants, ${tally['CI-2'] + tally['CI-3']} fixes, ${tally['CI-4']} refusals`);
		expect(reports.flatMap(({ problems }) => problems)).toEqual([]);
		expect(tally['CI-8']).toBeGreaterThan(0);
	},
	1_800_000
);

test.each(chosen(incidents()))(
	"$id, begun in its first edition, opens and can be finished with the debrief's commands",
	async ({ id, languages: [written] }) => {
		const { edition } = JSON.parse(
			readFileSync(`lessons/editions/${id}.jsonl`, 'utf8').split('\n')[0]!
		) as ArchivedEdition;
		const begun = new LessonPlay(variantOf(restoreLesson(edition, written!), 2));
		begun.begin();
		const recording = readRecording(JSON.stringify(begun.world.recording()));
		const today = variantOf(written!, 2);
		expect(matchesLesson(recording, today)).toBe(true);
		const link = packSession({ recording, hash: '0', note: '', terminals: [] }, true);
		const linked = await unpackSession(link, () => Promise.resolve(lessonRecording(today)));
		expect(linked.recording.cluster).toEqual(recording.cluster);

		const play = new LessonPlay(today, recording);
		play.attempt({ actions: typable(solutionOf(today.steps[0]!), today.cluster.machines[0]!.name) });
		expect(play.testFix()).toMatchObject({ isFixed: true });
	},
	120_000
);
