import { ipam, networkAllocator, portAllocator } from './swarm/allocation.ts';
import { cli, help, wholeCluster } from './classic/cluster-run.ts';
import { cluster, discovery } from './classic/facts.ts';
import { expressions, filters } from './classic/scheduling.ts';
import { strategies } from './classic/strategies.ts';
import { constraintsMatch, constraintsNode, constraintsParse } from './swarm/constraints.ts';
import { cliErrors } from './docker/cli-errors.ts';
import { cliProgress } from './docker/cli-progress.ts';
import { controlApi } from './swarm/control-api.ts';
import { dispatcherTiming } from './swarm/dispatcher-timing.ts';
import { quorum } from './swarm/quorum.ts';
import { specValidation } from './swarm/spec-validation.ts';
import { taskStateMachine } from './swarm/task-state-machine.ts';
import { templateExpand } from './swarm/template-expand.ts';
import { genericResources } from './swarm/generic-resources.ts';
import { id, joinToken } from './swarm/identity.ts';
import {
	reaperHistory,
	restartShouldRestart,
	taskDirty,
	updatableSlot,
	updaterFailureThreshold,
	updaterStatus
} from './swarm/orchestration.ts';
import { schedulerSpread } from './swarm/spread.ts';
import { topology } from './swarm/topology.ts';
import type { TopicRunner } from './vector.ts';

/** The runner for each file of test vectors. Files that aren't listed cover unsupported features, or are tested elsewhere. */
export const TOPICS: Readonly<Record<string, TopicRunner>> = {
	'cli-errors': cliErrors,
	'cli-progress': cliProgress,
	'control-api': controlApi,
	'dispatcher-timing': dispatcherTiming,
	quorum,
	'spec-validation': specValidation,
	'task-state-machine': taskStateMachine,
	'template-expand': templateExpand,
	topology,
	'constraints-parse': constraintsParse,
	'constraints-match': constraintsMatch,
	'constraints-node': constraintsNode,
	'generic-resources': genericResources,
	id,
	ipam,
	'join-token': joinToken,
	'network-allocator': networkAllocator,
	'port-allocator': portAllocator,
	'reaper-history': reaperHistory,
	'restart-should-restart': restartShouldRestart,
	'scheduler-spread': schedulerSpread,
	'task-dirty': taskDirty,
	'updatable-slot': updatableSlot,
	'updater-failure-threshold': updaterFailureThreshold,
	'updater-status': updaterStatus,
	// The remaining files test standalone (classic) Swarm.
	affinities: filters,
	api: wholeCluster,
	bats_scheduling: wholeCluster,
	cli,
	cluster,
	constraints: filters,
	discovery,
	expr: expressions,
	filters,
	ha: wholeCluster,
	help,
	strategies
};
