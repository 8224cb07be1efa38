import { SwarmCopy, type Steps } from './swarm-copy.ts';
import { nodesToCut, powerCut, stopLeader } from './outages.ts';
import { brokenRelease, update } from './releases.ts';
import type { Run, Test } from '../report.ts';
import type { Service } from '../stack/services.ts';
import type { DeployedStack } from './deployed-stack.ts';

/** Receives notifications when the tests of a batch start and end. */
export interface Observer {
	onStart(test: Test): void;
	onEnd(runs: readonly Run[]): void;
}

/** A group of tests that's independent of all other groups, so batches can run in any order and on any thread. */
export type Batch = (observer: Observer) => Steps<void>;

/** The batch size is fixed, so that the report doesn't depend on the number of CPUs. */
const SERVICES_PER_BATCH = 5;

/** Plans all tests to run after the deployment, grouped into batches. */
export function batchesOf(deployed: DeployedStack): Batch[] {
	const { copy, services, setup } = deployed;
	if (services.length === 0) return [];
	const recording = copy.world.recording();
	const unused = [deployed];
	function* newStage(): Steps<DeployedStack> {
		return unused.pop() ?? { ...deployed, copy: yield* SwarmCopy.fromRecording(recording, setup.stack) };
	}
	const batches: Batch[] = [];
	for (let i = 0; i < services.length; i += SERVICES_PER_BATCH)
		batches.push((observer) => releases(services.slice(i, i + SERVICES_PER_BATCH), newStage, observer));
	for (const [node, victims] of nodesToCut(copy, services))
		batches.push(function* (observer) {
			observer.onStart({ type: 'power', service: victims[0]!.name });
			observer.onEnd(yield* powerCut(yield* newStage(), node, victims));
		});
	batches.push(function* (observer) {
		observer.onStart({ type: 'leader', service: '' });
		observer.onEnd([yield* stopLeader(yield* newStage())]);
	});
	return batches;
}

/**
 * Runs the update and broken-release tests for each service. Reuses the swarm while it stays healthy, because deploying
 * takes longer than most tests.
 */
function* releases(
	services: readonly Service[],
	newStage: () => Steps<DeployedStack>,
	observer: Observer
): Steps<void> {
	let spare: DeployedStack | undefined;
	const stuck = new Set<Service>();
	for (const [type, test] of [
		['update', update],
		['release', brokenRelease]
	] as const)
		for (const service of services.filter((one) => !stuck.has(one))) {
			observer.onStart({ type, service: service.name });
			const stage: DeployedStack = spare ?? (yield* newStage());
			const { run, isFine } = yield* test(stage, service);
			spare = isFine ? stage : undefined;
			if (isStuck(run)) stuck.add(service);
			observer.onEnd([run]);
		}
}

/** Returns true for an update test that didn't complete. The service's broken-release test is then skipped. */
export const isStuck = ({ type, findings }: Run): boolean =>
	type === 'update' && findings.some(({ kind }) => kind === 'update-stuck' || kind === 'never-starts');
