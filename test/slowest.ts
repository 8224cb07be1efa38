import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** The slowest test files. They start first, so that no worker is left running a long file at the end. */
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

/** Runs the slowest files first, but keeps each Vitest project together, because workers only reuse modules within a project. */
export class LongestFirst extends BaseSequencer {
	override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
		const weight = ({ moduleId }: TestSpecification): number =>
			SLOWEST.toReversed().findIndex((name) => moduleId.endsWith(`test/${name}.test.ts`));
		return (await super.sort(files)).sort(
			(a, b) => a.project.name.localeCompare(b.project.name) || weight(b) - weight(a)
		);
	}
}
