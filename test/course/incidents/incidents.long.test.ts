// Plays each incident as `swarmlab lesson test` does: every cause, with all its fixes and wrong attempts. A full run adds a
// variant, and SEEDS=16 plays 16 of each.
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
import { byTier } from '../../support/tiers.ts';
import { chosen, named } from '../chosen.ts';
import { incidents } from './incidents.ts';

test.for(incidents().filter(({ id }) => named?.includes(id) ?? true))(
	'$id has its symptom with each cause, and only real fixes pass',
	({ languages }) => {
		const { length } = languages[0]!.incident!.causes;
		const reports = testLanguages(languages, { seeds: Number(process.env['SEEDS'] ?? length + byTier(0, 1)) });
		expect(reports.flatMap(({ problems }) => problems)).toEqual([]);
		expect(reports[0]!.tally['CI-8']).toBeGreaterThanOrEqual(length);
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
