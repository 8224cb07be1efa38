import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** These begin first, so that the processors end together. */
const SLOWEST = [
	'lessons/lessons',
	'lessons/lessons.long',
	'harness/conformance.long',
	'core/limits/oversized.long',
	'lessons/attempts.long',
	'lessons/incidents.long',
	'app/course/autoplay/skip.long',
	'promises/courses.long',
	'lessons/seeds.long',
	'lessons/goals.long',
	'lessons/typos.long',
	'core/drill/patches/patches.long',
	'replay/replay.long',
	'field/drill.long',
	'core/swarm/update-grid/update-grid.long',
	'harness/capped.long',
	'harness/random-clusters.shared',
	'browser/offline',
	'browser/embed',
	'browser/new-language',
	'browser/large-cluster',
	'browser/challenge',
	'browser/save-as',
	'browser/checklist'
];

/** A process only keeps its modules for files of the same project, so those stay together. */
export class LongestFirst extends BaseSequencer {
	override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
		const weight = ({ moduleId }: TestSpecification): number =>
			SLOWEST.toReversed().findIndex((name) => moduleId.endsWith(`test/${name}.test.ts`));
		return (await super.sort(files)).sort(
			(a, b) => a.project.name.localeCompare(b.project.name) || weight(b) - weight(a)
		);
	}
}
