// Tests what `../own-test.long` leaves out: more variants than an incident has causes, and its first edition. SEEDS=16 plays
// 16 variants of each.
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
import { chosen } from '../chosen.ts';
import { incidents } from './incidents.ts';

const SEEDS = process.env['SEEDS'] ? Number(process.env['SEEDS']) : undefined;

test.for(chosen(incidents()))(
	'$id has its symptom in further variants, and only real fixes pass',
	{ tags: ['full'], timeout: 1_800_000 },
	({ id, languages }) => {
		const reports = testLanguages(languages, { seeds: SEEDS ?? languages[0]!.incident!.causes.length + 1 });
		const { tally } = reports[0]!;
		console.log(`${id}: ${tally['CI-8']} variants, ${tally['CI-2'] + tally['CI-3']} fixes, ${tally['CI-4']} refusals`);
		expect(reports.flatMap(({ problems }) => problems)).toEqual([]);
		expect(tally['CI-8']).toBeGreaterThan(0);
	}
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
