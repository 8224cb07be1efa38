import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** These begin first, so that the processors end together. */
const SLOWEST = [
	'lessons/lessons',
	'lessons/lessons.long',
	'harness/conformance.long',
	'core/limits/oversized.long',
	'lessons/goals/attempts.long',
	'lessons/incidents/incidents.long',
	'app/course/autoplay/skip.long',
	'promises/courses.long',
	'lessons/goals/seeds.long',
	'lessons/goals/curious.long',
	'lessons/goals/false-ticks.long',
	'core/drill/patches/patches.long',
	'replay/replay.long',
	'field/drill.long',
	'core/swarm/update-grid/update-grid.long',
	'harness/capped.long',
	'harness/random-clusters.long',
	'browser/loading/offline',
	'browser/embedding/embed',
	'browser/authoring/new-language',
	'browser/diagrams/large-cluster',
	'browser/course/challenge',
	'browser/saved-work/save-as',
	'browser/course/checklist'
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
