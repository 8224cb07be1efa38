import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** The slowest files, in three groups that take about as long. With THIRD=n, as in CI, only one group runs. */
const SLOWEST = [
	['browser/offline', 'browser/time-machine', 'browser/class', 'app/course/autoplay/skip.long'],
	['browser/embed', 'browser/layout', 'browser/authoring', 'browser/one-worker', 'lessons/goals.long'],
	['core/limits/oversized.long', 'browser/everyone', 'browser/large-cluster', 'harness/random-clusters.shared']
].map((names) => names.map((name) => `test/${name}.test.ts`));
const { THIRD } = process.env;
/** For the `exclude` of each project: Vitest doesn't pass `--exclude` on to projects. */
export const LEFT_OUT =
	THIRD === undefined ? [] : SLOWEST.filter((_, i) => i !== Number(THIRD) % SLOWEST.length).flat();

/** What takes longest begins first, so that the processors end together. Seconds, measured alone. */
const SECONDS: Readonly<Record<string, number>> = {
	'test/harness/conformance.long.test.ts': 130,
	'test/lessons/lessons.test.ts': 70,
	'test/core/limits/oversized.long.test.ts': 70,
	'test/promises/courses.long.test.ts': 50,
	'test/lessons/goals.long.test.ts': 40,
	'test/lessons/seeds.long.test.ts': 30,
	'test/harness/random-clusters.shared.test.ts': 40,
	'test/core/raft/invariants.test.ts': 15
};

export class LongestFirst extends BaseSequencer {
	override sort(files: TestSpecification[]): Promise<TestSpecification[]> {
		const seconds = ({ moduleId }: TestSpecification): number =>
			Object.entries(SECONDS).find(([path]) => moduleId.endsWith(path))?.[1] ?? 0;
		return Promise.resolve([...files].sort((a, b) => seconds(b) - seconds(a)));
	}
}
