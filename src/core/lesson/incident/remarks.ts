// What the debrief says about a fix that works, but leaves a risk. It has no part in passing, or in grading.
import { checksOf } from '../lesson-types.ts';
import type { Machines, Play } from '../player.ts';
import type { LessonRunner } from '../runner.ts';
import type { Snapshot } from '../snapshot.ts';
import { settle, testGoal } from '../test-goal.ts';

/** An author's remark, or with `names`, one that every incident with a `keep` can get. */
export type Risk = { id: string; names?: undefined } | { id: UsualRisk; names: string[] };
export type UsualRisk = keyof typeof WEAKENED | 'node-unused' | 'node-down' | 'even-managers';

/** How a service can be weaker than it was. */
const WEAKENED = {
	'fewer-replicas': (name, now, before) =>
		now.services[name]!.mode === 'replicated' && now.services[name]!.desired < before.services[name]!.desired,
	'no-healthcheck': (name, now, before) => isChecked(name, before) && !isChecked(name, now),
	'no-limit': (name, now, before) => !!before.services[name]!.limit?.memory && !now.services[name]!.limit?.memory,
	'no-reservation': (name, now, before) =>
		!!before.services[name]!.reserved?.memory && !now.services[name]!.reserved?.memory
} satisfies Record<string, (name: string, now: Snapshot, before: Snapshot) => boolean>;

function isChecked(name: string, { services, tasks }: Snapshot): boolean {
	const command = services[name]!.healthcheck;
	if (command) return !/(^|\|\||;)\s*((\/bin\/)?true|exit 0|:)\s*$/.test(command);
	return tasks.some(({ service, health }) => service === name && health !== '');
}

/** Give it a copy of the world at the moment when the fix passed. */
export function* findRisks(runner: LessonRunner, machines: Machines): Play<Risk[]> {
	yield* settle(runner, machines);
	const risks: Risk[] = [];
	const usual = runner.belongings ? usualRisks(runner) : [];
	for (const { id, when, test = [], line } of runner.lesson.incident?.remarks ?? []) {
		const failure = yield* testGoal({ goal: '', that: when, else: [], withinMs: 0, test, line }, runner, machines);
		if (!failure) risks.push({ id });
	}
	return [...risks, ...usual];
}

function usualRisks(runner: LessonRunner): Risk[] {
	const { now, before } = runner.snapshots();
	const services = checksOf(runner.step)
		.flatMap(({ keep = [] }) => keep)
		.flatMap(({ kind, name }) => (kind === 'service' && now.services[name] && before.services[name] ? name : []));
	const nodes = Object.keys(now.nodes);
	const managers = nodes.filter((name) => now.machines[name]?.manager);
	const isActive = ({ nodes: all }: Snapshot, name: string): boolean => all[name]?.availability === 'active';
	// A snapshot leaves out the old entry of a machine that has joined again.
	const entries = [...(runner.view.bestStore()?.nodes.values() ?? [])];
	const found: [UsualRisk, string[]][] = [
		...Object.entries(WEAKENED).map(([id, isWeaker]): [UsualRisk, string[]] => [
			id as UsualRisk,
			services.filter((name) => isWeaker(name, now, before))
		]),
		['node-unused', nodes.filter((name) => isActive(before, name) && !isActive(now, name))],
		['node-down', entries.flatMap(({ state, hostname }) => (state === 'down' && hostname ? hostname : []))],
		['even-managers', managers.length % 2 === 0 ? managers : []]
	];
	return found.flatMap(([id, names]) => (names.length > 0 ? { id, names: [...new Set(names)].sort() } : []));
}
