import type { TaskStateName, TaskSummary } from '../../../src/core/trace-events.ts';
import type { Case } from './cases.ts';
import { Story } from './story.ts';

/** A service in a cluster that's too large for the Replicas diagram's column layout. */

interface Spread {
	service: string;
	image?: string;
	replicas: number;
	/** Returns the state of the n-th task, counted from 1. The default is running. */
	state?: (n: number) => { state: TaskStateName; facts?: Partial<TaskSummary> } | undefined;
}

/** Spreads the tasks of each service over all nodes. */
function largeCluster(managers: number, workers: number, services: readonly Spread[]): ReturnType<Case['build']> {
	const story = new Story(managers, workers).at(1000).form('mgr1');
	// Only fill the leader's store, because the diagram doesn't read the other managers' stores.
	const stores = ['mgr1'];
	services.forEach(({ service, image = 'nginx:alpine', replicas }) =>
		story.service(service, { replicas, image }, stores)
	);
	let next = 0;
	for (const { service, replicas, state } of services) {
		for (let n = 1; n <= replicas; n++) {
			const { state: now = 'running', facts = {} } = state?.(n) ?? {};
			const node = now === 'pending' ? '' : story.machines[next++ % story.machines.length]!;
			story.at(5000 + n * 10).task(service, n, node, now, facts, stores);
		}
	}
	return { events: story.events, now: 30_000, managers: story.managers };
}

const failed = { state: 'failed' as const, facts: { err: 'task: non-zero exit (1)' } };

/** Builds the sandbox's largest cluster, with a few tasks on each node. */
function manyNodes(): ReturnType<Case['build']> {
	const ended = largeCluster(7, 25, [
		{ service: 'web', replicas: 60, state: (n) => (n > 56 ? { state: 'preparing' } : n === 12 ? failed : undefined) },
		{ service: 'cache', image: 'redis:7', replicas: 30 }
	]);
	return ended;
}

/** Builds a cluster with three services and a thousand tasks in a mix of states. */
function thousandTasks(managers: number, workers: number): ReturnType<Case['build']> {
	const coming = ['assigned', 'preparing', 'ready', 'starting'] as const;
	return largeCluster(managers, workers, [
		{
			service: 'web',
			replicas: 700,
			state: (n) =>
				n % 97 === 0 ? failed : n > 660 ? { state: coming[n % 4]! } : n > 650 ? { state: 'pending' } : undefined
		},
		{
			service: 'cache',
			image: 'redis:7',
			replicas: 200,
			state: (n) => (n % 60 === 0 ? { state: 'rejected' } : undefined)
		},
		{ service: 'queue', image: 'rabbitmq:4', replicas: 100 }
	]);
}

export const LARGE_CASES: readonly Case[] = [
	{ name: 'many-nodes', about: '32 nodes with 90 tasks', diagrams: ['replicas'], build: manyNodes },
	{
		name: 'thousand-tasks',
		about: '1,000 tasks on 25 nodes: a cell for each',
		diagrams: ['replicas'],
		build: () => thousandTasks(3, 22)
	},
	{
		name: 'two-hundred-nodes',
		about: '1,000 tasks on 200 nodes',
		diagrams: ['replicas'],
		build: () => thousandTasks(5, 195)
	}
];
