import { isCutShort, type Wait } from '../../../core/view/reducers/task-history.ts';
import type { TaskBar, Rollout, Update, VisitorsRow } from '../../../core/view/rollout/rollout.ts';
import { THIN_SPACE } from '../../../core/view/text/common.ts';
import { batch, count, listSome } from './phrases.ts';
import { replicas } from './replicas.ts';

const seconds = (ms: number): string => `${Number((ms / 1000).toFixed(ms < 1000 ? 1 : 0))}${THIN_SPACE}s`;

export const rollout = {
	name: 'Rollout diagram',
	empty: { title: 'No tasks yet', text: 'Create a service to see its tasks start and stop over time.' },
	hidden: {
		title: "Managers don't have this timeline",
		text: "They only store each task's latest state. You'll see it in the view of the whole swarm, or in an incident's debrief."
	},
	choose: { service: 'Service', automatic: 'Latest change', earlier: 'Earlier change', later: 'Later change' },
	about: (name: string, text: string): string => `${name}: ${text}`,
	status: ({ status, running, update, nodes }: Rollout): string =>
		({
			updating: 'Updating',
			paused: 'Update paused because a new task failed',
			completed: 'Update completed',
			rollback_started: update?.isByHand ? 'Rolling back on request' : 'Update failed, rolling back',
			rollback_paused: 'Rollback paused because a task failed',
			rollback_completed: update?.isByHand ? 'Rolled back on request' : 'Update failed and was rolled back',
			'node lost': `Lost ${listSome(nodes)}, ${count(running, 'task is', 'tasks are')} running`,
			'given up': 'A task has ended, and the restart policy allows no replacement',
			looping: 'Tasks keep ending and being replaced',
			recovered: `${count(running, 'task is', 'tasks are')} running after earlier failures`,
			died: 'A task has ended unexpectedly',
			drained: `Draining ${listSome(nodes)} stops the tasks there`,
			pending: 'Waiting for a suitable node',
			changing: `${count(running, 'task is', 'tasks are')} ready`,
			steady: `${count(running, 'task is', 'tasks are')} running`
		})[status],
	update: ({ old, wanted, changed, parallelism, delayMs, order, hasCheck }: Update): string =>
		`${wanted && old.length > 0 ? `${old.join(', ')} → ${wanted}, ` : ''}${changed.length > 0 ? `changes ${listSome(changed)}, ` : ''}${batch(parallelism)}, ${delayMs > 0 ? `delay ${seconds(delayMs)}, ` : ''}${order}, ${hasCheck ? 'with a' : 'no'} health check`,
	cause({ name, version, difference, machine, end, error, isFailure }: TaskBar): string {
		const who = version ? `${name} (${replicas.versionName(version, difference)})` : name;
		if (!end && error) return `${who} can't be scheduled: ${error}`;
		if (!end || !isFailure) return `The managers stopped getting heartbeats from ${machine}`;
		return {
			power: `${machine} lost power. The swarm only replaces its tasks once it has marked the node Down`,
			killed: `${who} was still running at the end of its grace period, so it was killed`,
			unhealthy: `${who} failed its health checks${error && `: ${error}`}`,
			memory: `${who} ran out of memory and was killed (exit ${end.code})`,
			dropped: `${who} couldn't start: ${error}`,
			exited: `The program in ${who} exited with code ${end.code}`,
			interrupted: `${who} was stopped on ${machine}, though the managers hadn't asked for that`,
			stopped: ''
		}[end.why];
	},
	bar: ({ version, difference, machine }: TaskBar): string =>
		`${replicas.versionName(version, difference)}${machine && ` on ${machine}`}`.trim(),
	/** Returns alternative labels for how a task ended, longest first. */
	ending: ({ end, machine, isFailure, isSurplus }: TaskBar): string[] =>
		({
			interrupted: ['stopped on its node', 'stopped'],
			stopped: isSurplus ? ['stopped by scaling down', 'scaled down'] : ['stopped'],
			killed: ['killed after its grace period', 'killed'],
			exited: [`exited with code ${end!.code}`, `exit ${end!.code}`],
			unhealthy: ['stopped as unhealthy', 'unhealthy'],
			memory: ['out of memory', 'OOM'],
			power: [`${machine} lost power`, 'no power'],
			dropped: isFailure ? ["couldn't start"] : ['never started']
		})[end!.why],
	wait(wait: Wait): string[] {
		const { kind, ms } = wait;
		const names = {
			delay: ['delay'],
			monitor: ['monitoring', 'monitor'],
			grace: ['grace period', 'grace'],
			restart: ['restart delay', 'delay'],
			unnoticed: ['managers wait for a heartbeat:', 'unnoticed for', 'unnoticed'],
			check: ['interval']
		}[kind];
		const whole = names.map((name) => `${name} ${seconds(ms)}`);
		if (!isCutShort(wait)) return [...whole, seconds(ms)];
		const part = `${seconds(wait.to - wait.from)} of ${seconds(ms)}`;
		return [`${whole[0]!}, cut short after ${seconds(wait.to - wait.from)}`, `${whole.at(-1)!}, cut short`, part];
	},
	countdown: (kind: Wait['kind'], left: number, machine: string): string =>
		`${
			{
				delay: 'Delay ends',
				monitor: 'Monitoring ends',
				grace: 'Grace period ends',
				restart: 'Restart delay ends',
				unnoticed: `Marking ${machine} Down`,
				check: 'Next health check'
			}[kind]
		} in ${left}${THIN_SPACE}s`,
	flags: {
		updating: 'Started',
		paused: 'Paused',
		completed: 'Completed',
		rollback_started: 'Rollback',
		rollback_paused: 'Rollback paused',
		rollback_completed: 'Rolled back'
	},
	legend: {
		waiting: 'waiting',
		pulling: 'pulling',
		starting: 'not listening yet',
		listening: 'listening',
		running: 'running',
		image: 'old image with the same tag',
		stopping: 'stopping',
		routed: 'gets requests',
		passed: 'check passed',
		failed: 'check failed',
		ignored: 'check failed in start period'
	},
	markedDown: (machine: string): string => `${machine} marked Down`,
	pending: 'Pending: no suitable node',
	cutBy: (task: string): string => `they were still in progress when ${task} ended`,
	updateRow: 'Update',
	now: 'now',
	settled: 'no later changes',
	tick: (ms: number, inMinutes: boolean): string => (inMinutes ? `${ms / 60_000}${THIN_SPACE}min` : seconds(ms)),
	failed: ({ failed, isPartial, isFailingNow }: VisitorsRow): string =>
		`${failed === 0 ? 'No requests' : count(failed, 'request')} failed${isPartial ? ' in the time shown' : ''}${isFailingNow ? (failed > 0 ? ', and more later' : ', but they do now') : ''}`,
	leftOut: (rows: number): string => `${count(rows, "more replica isn't", "more replicas aren't")} shown`,
	look: (time: string): string => `Go back to ${time}`,
	tables: {
		tasks: {
			caption: 'Tasks over time',
			head: ['Task', 'Version and node', 'What happened', 'Got requests', 'Health checks']
		},
		update: { caption: 'The update', head: ['Time', 'What happened'] },
		visitors: { caption: 'Visitors in this time', head: ['Site', 'Result', 'When', 'Main reason'] }
	}
};
