import { setResponseHook } from '../../../../src/core/api/response-hook.ts';
import { isNoise, type TracedEvent } from '../../../../src/core/sim/trace.ts';
import type { Recording } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { thrown } from '../findings.ts';
import { AgreedStore } from './agreed-store.ts';
import { listenToAnswers } from './api-answers.ts';
import { InvariantLog } from './invariants.ts';
import { writesAreDurable } from './durable-writes.ts';
import { placementIsRight } from './placement.ts';
import { electionsAreFair, logsAgree, promisesAreOnDisk, storesAgree } from './raft-rules.ts';
import { reasonsAreTrue } from './reasons.ts';
import type { CreateRule } from './rule.ts';
import { settles, slotsRunOnce } from './settled.ts';
import { nothingIsSharedTwice, oneTaskPerSlot, statesGoForward } from './task-rules.ts';
import { RESTORE } from './restores.ts';

/** The rules that assume that no manager's disk goes back in time. They end with the first restore. */
const RAFT_RULES: readonly CreateRule[] = [
	logsAgree,
	electionsAreFair,
	promisesAreOnDisk,
	storesAgree,
	statesGoForward,
	oneTaskPerSlot,
	nothingIsSharedTwice,
	placementIsRight,
	slotsRunOnce,
	settles,
	writesAreDurable
];

export interface Watched {
	/** The number of committed Raft entries. */
	commits: number;
	findings: InvariantLog;
}

/**
 * Checks all invariants while `happen` drives the world.
 * @param happen gets a function to call every second once everything has been repaired
 */
export function watched(world: World, happen: (look: (calmMs: number) => void) => void): Watched {
	const { sim } = world;
	const findings = new InvariantLog(sim);
	const agreed = new AgreedStore(world);
	const reasons = reasonsAreTrue({ world, agreed, findings });
	let rules = [...RAFT_RULES.map((create) => create({ world, agreed, findings })), reasons];
	let isRestored = false;
	const see = (event: TracedEvent): void => {
		if (isNoise(event)) return;
		isRestored ||= event.type === 'command' && event.line === RESTORE;
		if (isRestored) rules = [reasons];
		else agreed.see(event);
		for (const rule of rules) rule.see?.(event);
	};
	for (const event of sim.trace.retained) see(event);
	const unlisten = sim.trace.listen(see);
	const listenedBefore = setResponseHook(listenToAnswers(findings));
	try {
		happen((calmMs) => {
			for (const rule of rules) rule.look?.(calmMs);
		});
		if (findings.problems.length === 0) for (const rule of rules) rule.end?.();
	} catch (error) {
		findings.note(thrown(error));
	} finally {
		setResponseHook(listenedBefore);
		unlisten();
	}
	return { commits: agreed.index, findings };
}

/** Replays a recording and checks the invariants. The recording must end with a repaired cluster. */
export function watchedRecording(recording: Recording): InvariantLog {
	const world = new World(recording);
	return watched(world, () => void world.sim.runUntil(recording.end)).findings;
}
