import { rolloutView, type TaskBar, type Rollout } from '../../../src/core/view/rollout/rollout.ts';
import type { World } from '../../../src/core/world/world.ts';
import type { Claims, Compare } from './claims.ts';

/** The allowed delay between a timer and its effect in the store, which needs a Raft commit. */
const COMMIT_MS = 1000;

/** Returns the engine's private daemon object, if the machine is on. */
const daemonOf = ({ engine, isOn }: World['machines'][number]) => (isOn ? engine['daemon'] : undefined);

export const claims: Claims = (world, compare) => {
	const { sim, view } = world;
	const failures: { site: string; t: number }[] = [];
	/** The time at which each displayed countdown ends, by its kind and subject. */
	const promised = new Map<string, number>();
	/** Tasks that the restart supervisor created, for example after a drain. They don't end an update's delay. */
	const replacements = new Set<string>();
	const happened = (kind: string, subject: string): void => {
		const at = promised.get(`${kind} ${subject}`);
		promised.delete(`${kind} ${subject}`);
		if (at === undefined) return;
		compare(
			`${kind} countdowns`,
			`the end of ${kind} ${subject}`,
			at,
			Math.abs(sim.now - at) < COMMIT_MS ? at : sim.now
		);
	};
	sim.trace.listen((event) => {
		if (event.type === 'visit' && event.failure) failures.push(event);
		else if (event.type === 'restart') replacements.add(event.replacement);
		// These events are unpredictable, so they invalidate the countdowns.
		else if (['fault', 'raft.role', 'service.change', 'net.drop'].includes(event.type)) {
			if (event.type !== 'net.drop' || event.why === 'loss') promised.clear();
		} else if (event.type === 'dispatcher.register') promised.delete(`unnoticed ${event.node}`);
		else if (event.type === 'node.state' && event.node.state === 'down') happened('unnoticed', event.node.hostname);
		else if (event.type === 'container' && event.exitCode === 137) happened('grace', event.taskId);
		else if (event.type === 'task.state' && event.wasDesired === 'ready' && event.task.desired === 'running') {
			// A replacement task also waits for its predecessor to stop.
			if (view.bestStore()?.tasks.get(event.task.replaces)?.state !== 'shutdown') happened('restart', event.task.id);
		} else if (event.type === 'task.state' && event.was === 'none' && !replacements.has(event.task.id))
			happened('delay', event.task.serviceId);
		else if (event.type === 'store.apply' && event.label === 'updated')
			for (const change of event.changes)
				if ('object' in change && change.kind === 'service') happened('monitor', change.object.id);
	});

	return () => {
		promised.clear();
		for (const { name, id, updateState } of view.bestStore()?.services.values() ?? []) {
			const { rollout } = rolloutView(view, sim.now, { service: name });
			if (rollout?.service.id !== id) continue;
			const bars = rollout.rows.flatMap((row) => row.bars);
			for (const bar of bars) checkBar(world, compare, rollout, bar);
			if (/^(updating|paused|rollback_(started|paused))$/.test(rollout.status) || updateState.endsWith('paused'))
				compare('update states', name, rollout.status, updateState);
			const running = world.machines
				.flatMap((machine) => [...(view.machines.get(machine.hostname)?.containers.values() ?? [])])
				.filter(({ state, taskId }) => state === 'running' && view.bestStore()?.tasks.get(taskId)?.serviceId === id);
			for (const { taskId } of rollout.leftOut > 0 ? [] : running)
				compare(
					'running tasks',
					`${name} ${taskId}`,
					bars.some((bar) => bar.id === taskId && !bar.end),
					true
				);
			for (const { site, failed } of rollout.visitors) {
				const isInView = (t: number): boolean => t >= Math.max(rollout.from, rollout.start) && t <= rollout.to;
				compare('visitor counts', site, failed, failures.filter((one) => one.site === site && isInView(one.t)).length);
			}
			for (const { waits, id: subject, machine } of [{ waits: rollout.waits, id, machine: '' }, ...bars])
				for (const { kind, to } of [...waits].reverse())
					if (to > sim.now) promised.set(`${kind} ${kind === 'unnoticed' ? machine : subject}`, to);
		}
	};
};

/**
 * Checks that the right end of a task's bar matches the task's current state. This also applies to a chart that has stopped
 * advancing, because that implies that nothing has changed since.
 */
function checkBar(world: World, compare: Compare, { to, isLive }: Rollout, bar: TaskBar): void {
	const machine = world.machines.find(({ hostname }) => hostname === bar.machine);
	if (!machine) return;
	const what = `${bar.name} ${bar.id}`;
	const phase = bar.end ? 'ended' : bar.phases.at(-1)!.phase;
	const isShownRunning = !['ended', 'waiting', 'pulling'].includes(phase);
	const isRouted = bar.routed.at(-1)?.to === to;
	// If routing to the task ended in this very millisecond, the bar looks the same as if it were still routed.
	const isClear = !isLive || !world.view.rollouts!.lives.get(bar.id)!.routed.some((span) => span.to === to);
	if (!machine.isOn) {
		compare('tasks without power', what, isShownRunning, false);
		const known = world.machines.flatMap((other) =>
			world.view.machine(other.hostname).paused ? [] : (daemonOf(other)?.gossip.known() ?? [])
		);
		if (isClear)
			compare(
				'routes without power',
				`route to ${what}`,
				isRouted,
				known.some(({ taskId, isActive }) => taskId === bar.id && isActive)
			);
	}
	const daemon = daemonOf(machine);
	if (!daemon || !machine.engine.isReady) return;
	const record = daemon.containers.byTask(bar.id);
	compare('containers', `${what} running`, isShownRunning, record?.status === 'running' || record?.status === 'paused');
	if (!record) return;
	if (bar.end?.why === 'exited') compare('exit codes', what, bar.end.code, record.exitCode);
	if (bar.end?.why === 'memory') compare('memory kills', what, true, record.isOomKilled);
	const life = daemon.containers.instanceOf(record);
	if (!isShownRunning || !life || life.isOver) return;
	if (phase === 'stopping') compare('stops', what, true, record.stoppedByHand);
	else compare('listeners', `${what} listening`, phase === 'listening', life.portOwners.size > 0);
	if (isClear) compare('routes', `route to ${what}`, isRouted, daemon.gossip.ownRecord(bar.id)?.isActive === true);
	const check = bar.checks.at(-1);
	if (check && phase !== 'stopping')
		compare('health checks', what, check.result === 'passed', record.health?.Log?.at(-1)?.ExitCode === 0);
}
