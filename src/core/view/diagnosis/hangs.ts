import type { ServiceSummary, TaskSummary } from '../../trace-events.ts';
import type { ClusterView, CommandView } from '../cluster.ts';
import { runningContainers } from '../running.ts';
import { majorityIn } from '../sides.ts';

/** The reason why a service's tasks aren't running. */
type ServiceProblem =
	| { kind: 'image' | 'registry'; service: string; image: string }
	| { kind: 'placement' | 'failing'; service: string; error: string }
	| { kind: 'ending'; service: string };

/** The reason why a command hasn't finished. 'slow' means that it's taking long for no known reason. */
export type Hang = ServiceProblem | { kind: 'leader' | 'frozen' | 'endless' | 'attached' | 'input' | 'slow' };

/**
 * Delay, in virtual ms, before we explain why a command is still running. Until then, the learner is probably reading
 * its output.
 */
const EXPLAIN_AFTER_MS = 3000;
const SLOW_MS = 30_000;
/** How long a task must run before earlier failures are ignored, in virtual ms. */
export const STABLE_MS = 5000;

const WAITS_FOR_TASKS = /\bdocker\b.*\b(?:service (?:create|update|scale|rollback)|stack (?:deploy|up))\b/;
const NEEDS_MANAGER = /\bdocker (?:service|node|stack|secret|config|network|swarm (?:update|join-token|ca))\b/;
const ATTACHES = /\bdocker\b.* (?:run|attach|start|up)\b/;
const ENDLESS = [
	/\b(?:logs|tail|journalctl)\b.* (?:-[a-eg-z]*f[a-z]*|--follow)\b/i,
	/\bping\b(?!.* -[a-z]*[cw])/,
	/\bdocker (?:system |container )?(?:events|stats)\b(?!.*--(?:until|no-stream))/,
	/^tcpdump\b(?!.* -[a-z]*c)/,
	/^(?:watch|top|yes|while (?:true|:|sleep)|swarm (?:manage|join))(?:\W|$)/
];
/** Matches commands that read from stdin without showing a prompt. */
const READS_SILENTLY = /^(?:cat|grep|sort|wc|head|tail|tee|sed|awk|jq|tr|cut|uniq|xargs|base64|read)\b|\s-$/;

/**
 * Diagnoses why a command is still running. Returns undefined if there's nothing to report.
 * @param isRead true if a program on the machine is waiting for input
 */
export function diagnoseHang(view: ClusterView, command: CommandView, now: number, isRead: boolean): Hang | undefined {
	const line = command.line.trim().replace(/^sudo\s+/, '');
	const machine = view.machine(command.machine);
	if (now - command.at < EXPLAIN_AFTER_MS) return undefined;
	if (machine.paused) return { kind: 'frozen' };
	// Ignore a service's arguments: in `docker service create alpine ping HOST`, ping runs in the task and doesn't block
	// the command.
	const own = line.replace(/\bservice (?:create|update)\b(?:"[^"]*"|'[^']*'|[^;&|])*/g, '');
	if (ENDLESS.some((endless) => endless.test(own))) return { kind: 'endless' };
	if (isRead) return READS_SILENTLY.test(line) ? { kind: 'input' } : undefined;
	if (machine.manager && NEEDS_MANAGER.test(line) && !hasLeader(view, machine.name)) return { kind: 'leader' };
	if (WAITS_FOR_TASKS.test(line)) {
		return servicesOf(view, command).flatMap((service) => diagnoseService(view, service) ?? [])[0];
	}
	if (ATTACHES.test(line) && now - command.at >= 2 * EXPLAIN_AFTER_MS) {
		const words = line.split(/\s+/);
		const isOwn = (image: string): boolean => words.some((word) => image === word || image.startsWith(`${word}:`));
		if (runningContainers(machine).some(({ image, name, taskId }) => !taskId && (isOwn(image) || words.includes(name))))
			return { kind: 'attached' };
	}
	return now - command.at >= SLOW_MS && !/\bsleep\b/.test(line) ? { kind: 'slow' } : undefined;
}

/** Returns true if the manager and the leader are both in the majority partition. */
function hasLeader(view: ClusterView, manager: string): boolean {
	const majority = majorityIn(view) ?? [];
	return majority.includes(manager) && majority.includes(view.leader()?.machine ?? '');
}

/** Returns the services that appear in a command line, plus all services created since the command started. */
function servicesOf(view: ClusterView, { line, at }: CommandView): ServiceSummary[] {
	const words = line.split(/[\s='"]+/);
	const isNamed = (name: string): boolean => words.some((word) => name === word || name.startsWith(`${word}_`));
	const services = [...(view.bestStore()?.services.values() ?? [])];
	return services.filter(({ id, name }) => isNamed(name) || (view.createdAt.get(id) ?? -1) >= at);
}

/** Diagnoses why a service's tasks aren't running. Returns undefined if they're running or starting normally. */
export function diagnoseService(view: ClusterView, service: ServiceSummary): ServiceProblem | undefined {
	const isCurrent = (task: TaskSummary): boolean =>
		task.serviceId === service.id && task.template === service.template && task.image === service.image;
	const tasks = [...(view.bestStore()?.tasks.values() ?? [])].filter(isCurrent);
	const { name } = service;
	const unplaced = tasks.find(({ state, desired, err }) => state === 'pending' && desired === 'running' && err !== '');
	if (unplaced) return { kind: 'placement', service: name, error: unplaced.err };
	const image = service.image.replace(/@.*/, '');
	const isCutOff = !view.isOnline || view.faults.registry === 'down';
	if (isCutOff && tasks.some(({ state, stateAt }) => state === 'preparing' && view.now - stateAt > EXPLAIN_AFTER_MS))
		return { kind: 'registry', service: name, image };
	if (service.mode.endsWith('job')) return undefined;
	const hasEnded = ({ state }: TaskSummary): boolean => ['rejected', 'failed', 'complete'].includes(state);
	const isReplaced = (task: TaskSummary): boolean =>
		tasks.some(
			(other) => other.name === task.name && other.state === 'running' && view.now - other.stateAt > STABLE_MS
		);
	const ended = tasks.filter((task) => hasEnded(task) && view.now - task.stateAt < SLOW_MS && !isReplaced(task));
	// Report a rejected task at once, but an exited task only if it happened twice. A single exit may just mean that the
	// container was killed.
	const last = ended.findLast(
		(task) => task.state === 'rejected' || ended.some((other) => other !== task && other.name === task.name)
	);
	if (!last) return undefined;
	if (last.state === 'complete') return { kind: 'ending', service: name };
	if (!last.err.startsWith('No such image')) return { kind: 'failing', service: name, error: last.err };
	return { kind: isCutOff ? 'registry' : 'image', service: name, image };
}
