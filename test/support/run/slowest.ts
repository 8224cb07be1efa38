import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** The slowest test files. They start first, so that no worker is left running a long file at the end. */
const SLOWEST = [
	'course/lessons.long',
	'course/incidents/incidents.long',
	'cli/from-git.long',
	'course/projects/project-folder.long',
	'core/drill/patches/patches.long',
	'real/field/drill.long',
	'real/replay/replay.long',
	'stored/courses.long',
	'cli/grade.long',
	'real/conformance/client-29.long',
	'core/limits/oversized.long',
	'core/drill/kinds.long',
	'cli/class/built-course.long',
	'stored/drill.long',
	'course/errors/real-client.long',
	'real/field/scripts.long',
	'stored/hand-ins.long',
	'core/swarm/update-grid/update-grid.long',
	'real/replay/timings.long',
	'browser/authoring/new-language',
	'browser/loading/offline',
	'browser/embedding/embed',
	'browser/saved-work/gif',
	'browser/saved-work/stored-work',
	'browser/saved-work/stored-posts',
	'browser/class/day',
	'browser/class/homework',
	'browser/engines/engines',
	'browser/authoring/authoring',
	'browser/class/old-class'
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
