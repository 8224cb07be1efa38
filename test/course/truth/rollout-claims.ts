// Claims about timers, and about the history that Rollout draws. The chart's heading names its service.
import { claim, namesIn, secondsUntil, timeOf, type Claim, type Verdict } from './claim.ts';
import type { Statement } from './read.ts';
import type { Reality } from './reality.ts';

const HEADING = /^(\S+): (?:Updat|Roll|Lost |A task has|Tasks keep|\d+ tasks? |Draining|Waiting for a suitable)/;

/** Makes a claim about the chart's service. */
const aboutService = (
	kind: string,
	words: RegExp,
	holds: (service: string, ...rest: Parameters<Claim['holds']>) => Verdict
): Claim =>
	claim(kind, words, (real, parts, at) => {
		const service = at.page.map((text) => HEADING.exec(text)?.[1]).find(Boolean);
		return service === undefined ? undefined : holds(service, real, parts, at);
	});

const statesOf = (real: Reality, service: string) => real.events('task.state').filter((one) => one.service === service);

const exitsOf = (real: Reality, service: string) =>
	real.events('container').filter(({ name, state }) => state === 'exited' && name.startsWith(`${service}.`));

/** Each version of a service that the leader has stored, with its time. */
const versionsOf = (real: Reality, service: string) =>
	real
		.events('store.apply')
		.flatMap(({ t, leader, changes }) =>
			changes.flatMap((one) =>
				leader && one.op === 'put' && one.kind === 'service' && one.object.name === service ? { t, ...one.object } : []
			)
		);

/** The timers of one kind that the service or its tasks have had. */
function timersOf(real: Reality, service: string, kind: string): { t: number; ms: number }[] {
	if (kind === 'restart')
		return real
			.events('restart')
			.flatMap(({ t, task, delayMs }) => (task.startsWith(`${service}.`) ? { t, ms: delayMs } : []));
	const id = real.service(service)?.id;
	const containers = real.events('container').flatMap((one) => (one.name.startsWith(`${service}.`) ? one.id : []));
	return real
		.events('life')
		.flatMap((one) =>
			one.what === kind &&
			'ms' in one &&
			('serviceId' in one ? one.serviceId === id : 'container' in one && containers.includes(one.container))
				? one
				: []
		);
}

const TIMERS: Record<string, string[]> = {
	delay: ['delay', 'restart'],
	'restart delay': ['restart'],
	monitor: ['monitor'],
	monitoring: ['monitor'],
	'grace period': ['grace'],
	'next health check': ['next check']
};

const lasts = (ms: number, seconds: string): boolean => Math.abs(ms - 1000 * Number(seconds)) <= 500;

function hasTimer(real: Reality, service: string, name: string, fits: (t: number, ms: number) => boolean): Verdict {
	const timers = TIMERS[name.toLowerCase()]!.flatMap((kind) => timersOf(real, service, kind));
	// The trace hasn't kept the timers from before we listened.
	return timers.some(({ t, ms }) => fits(t, ms)) || (timers.length === 0 && real.since > 0 ? undefined : false);
}

/** The leader's timers for a machine's heartbeats. */
function heartbeatsOf(real: Reality, machine: string) {
	const ids = real.events('node.state').flatMap(({ node }) => (node.hostname === machine ? node.id : []));
	return real.events('life').flatMap((one) => (one.what === 'heartbeat' && ids.includes(one.nodeId) ? one : []));
}

/** @param lagMs how far the diagram's clock may be behind */
function isDownIn(real: Reality, machine: string, left: string, lagMs = 0): Verdict {
	const last = heartbeatsOf(real, machine).at(-1);
	return last && [0, lagMs].some((lag) => secondsUntil(real, last.t + last.ms + lag) === Number(left));
}

const downsOf = (real: Reality, machine: string) =>
	real
		.events('node.state')
		.filter(({ node, was }) => node.hostname === machine && node.state === 'down' && was !== 'down');

const cutsOf = (real: Reality, machine: string) =>
	real.events('machine').filter(({ where, power }) => where === machine && power === 'off');

/** How long the managers have waited, or are going to wait, from a power cut or a missed heartbeat until Down. */
function silencesOf(real: Reality, service: string, machine: string): number[] {
	const heartbeats = heartbeatsOf(real, machine);
	const ends = [...downsOf(real, machine).map(({ t }) => t), ...heartbeats.slice(-1).map(({ t, ms }) => t + ms)];
	return ends.flatMap((end) => {
		const last = heartbeats.findLast(({ t }) => t < end);
		const born = statesOf(real, service).findLast(({ t, node }) => node === machine && t < end)?.task.createdAt;
		const starts = [cutsOf(real, machine).findLast(({ t }) => t < end)?.t, last && last.t + last.dueMs, born];
		return starts.flatMap((start) => (start === undefined ? [] : end - start));
	});
}

/** The chart has all failures between the first and the last thing that it dates, and none from before its left edge. */
function isFailureCount(real: Reality, { page }: Statement, site: string, count: string): Verdict {
	const clocks = page.flatMap((text) => text.match(/\d+:\d\d\.\d/g) ?? []).map(timeOf);
	const [edge, first = Infinity] = [...new Set(clocks)].sort((a, b) => a - b);
	if (edge === undefined) return undefined;
	const failed = real.events('visit').filter((one) => one.site === site && one.failure && one.t >= edge);
	// What failed before an update began belongs to the chart before it.
	const begun = page.map((text) => /^Started: (.+)|^The update: (.+)\|Started$/.exec(text)).find(Boolean);
	const from = begun ? timeOf(begun[1] ?? begun[2]!) : first;
	const least = failed.filter(({ t }) => t > from + 100 && t < Math.max(...clocks)).length;
	return (Number(count) || 0) >= least && (Number(count) || 0) <= failed.length;
}

const FLAGS: Record<string, string> = {
	Started: 'updating',
	Paused: 'paused',
	Completed: 'completed',
	Rollback: 'rollback_started',
	'Rolled back': 'rollback_completed'
};
const FLAG = Object.keys(FLAGS).join('|');

const hasFlag = (real: Reality, service: string, flag: string, clock: string): boolean =>
	versionsOf(real, service).some(
		({ t, updateState }) => updateState === FLAGS[flag] && (!clock || Math.floor(t / 100) === timeOf(clock) / 100)
	);

const hasFailed = (real: Reality, service: string, error = ''): boolean =>
	statesOf(real, service).some(({ task }) => ['failed', 'rejected'].includes(task.state) && task.err.includes(error));

const isPending = (real: Reality, service: string, error = ''): boolean =>
	real.tasks(service).some(({ status }) => status.state === 'PENDING' && (status.err ?? '').includes(error));

export const ROLLOUT_CLAIMS: Claim[] = [
	claim('timer', /^Marking (\w+) Down in (\d+) s$/, (real, [machine, left]) => isDownIn(real, machine, left)),
	claim(
		'timer',
		/^(?:Countdowns: (\w+)\|)?(?:no heartbeat: )?the leader marks it Down in (\d+) s$/,
		(real, [name, left], at) => isDownIn(real, name || at.machine, left, real.now % 1000)
	),
	aboutService(
		'timer',
		/^(?:\S+: )?(Delay|Monitoring|Grace period|Restart delay|Next health check)(?: ends)? in (\d+) s$/,
		(service, real, [name, left]) => hasTimer(real, service, name, (t, ms) => secondsUntil(real, t + ms) === +left)
	),
	aboutService(
		'timer',
		/^(?:The update: ([\d:.]+)\|)?(delay|restart delay|monitor|monitoring|grace period) ([\d.]+) s(?:, cut short.*)?$/,
		(service, real, [clock, name, seconds]) =>
			hasTimer(
				real,
				service,
				name,
				(t, ms) => lasts(ms, seconds) && (!clock || Math.floor(t / 100) === timeOf(clock) / 100)
			)
	),
	aboutService('timer', /^(?:managers wait for a heartbeat:|unnoticed for) ([\d.]+) s$/, (service, real, [seconds]) => {
		const fits = real.machines.some((machine) => silencesOf(real, service, machine).some((ms) => lasts(ms, seconds)));
		// A machine's last heartbeat may have come before we listened.
		const isUnheard = (machine: string): boolean =>
			real.nodes(machine).length > 0 && heartbeatsOf(real, machine).length === 0;
		return fits || (real.machines.some(isUnheard) ? undefined : false);
	}),
	aboutService('history', /^(\w+) lost power$/, (_, real, [machine]) => cutsOf(real, machine).length > 0),
	aboutService('history', /^(\w+) marked Down$/, (_, real, [machine]) => downsOf(real, machine).length > 0),
	aboutService('history', /^The managers stopped getting heartbeats from (\w+)$/, (_, real, [machine]) => {
		const last = heartbeatsOf(real, machine).at(-1);
		return downsOf(real, machine).length > 0 || (last && last.t + last.dueMs < real.now);
	}),
	aboutService('history', /^(?:(?:old|new) (?:settings|image) |(v\d+) )?on (\w+)$/, (service, real, [tag, machine]) =>
		statesOf(real, service).some(({ node, task }) => node === machine && task.image.includes(tag && `:${tag}`))
	),
	aboutService('history', new RegExp(`^(${FLAG})(?:: ([\\d:.]+))?$`), (service, real, [flag, clock]) =>
		hasFlag(real, service, flag, clock)
	),
	aboutService('history', new RegExp(`^The update: ([\\d:.]+)\\|(${FLAG})$`), (service, real, [clock, flag]) =>
		hasFlag(real, service, flag, clock)
	),
	aboutService('history', /^no later changes$/, (service, real, _, { page }) => {
		// The chart may end a few seconds after the last thing that it dates, but no task is created after that.
		const last = Math.max(...page.flatMap((text) => text.match(/\d+:\d\d\.\d/g) ?? []).map(timeOf));
		return real
			.tasks(service)
			.every(({ id }) => statesOf(real, service).find(({ task }) => task.id === id)!.t < last + 1000);
	}),
	aboutService('history', /^(?:The program in \S+(?: \(.*\))? )?exited with code (\d+)$/, (service, real, [code]) =>
		exitsOf(real, service).some(({ exitCode }) => exitCode === +code)
	),
	aboutService('history', /^(?:\S+ (?:\(.*?\) )?)?couldn't start(?:: (.+))?$/, (service, real, [error]) =>
		hasFailed(real, service, error)
	),
	aboutService(
		'history',
		/^\S+: (?:A task has ended unexpectedly|(Tasks keep) ending .*)$/,
		(service, real, [isLoop]) => {
			const failed = statesOf(real, service).filter(({ task }) => ['failed', 'rejected'].includes(task.state));
			const ended = new Set([
				...failed.map(({ task }) => task.id),
				...exitsOf(real, service).map(({ taskId }) => taskId)
			]);
			return ended.size > (isLoop ? 1 : 0);
		}
	),
	aboutService('history', /^\S+: Draining (.+) stops the tasks there$/, (_, real, [names]) =>
		namesIn(names).every((name) =>
			real.events('node.spec').some(({ node }) => node.hostname === name && node.availability === 'drain')
		)
	),
	aboutService(
		'task',
		/^(?:\S+: Waiting for a suitable node|Pending: no suitable node|.* can't be scheduled: (.+))$/,
		(service, real, [error]) => isPending(real, service, error)
	),
	aboutService(
		'update',
		/(?:^|, )(one|\d+) tasks? at a time, (?:delay ([\d.]+) s, )?(\S+-first), (?:with a|no) health check$/,
		(service, real, [batch, delay, order]) => {
			const { updateState, updateConfig, rollbackConfig } =
				versionsOf(real, service).findLast((one) => one.updateState !== '') ?? {};
			if (updateState === undefined) return false;
			// A rollback after a failure belongs to the chart of its update.
			return [updateConfig, ...(updateState.startsWith('rollback') ? [rollbackConfig] : [])].some(
				(pace) =>
					(pace?.parallelism ?? 1) === (Number(batch) || 1) &&
					lasts(pace?.delayMs ?? 0, delay) &&
					(pace?.order ?? 'stop-first') === order
			);
		}
	),
	claim(
		'visitors',
		/^(?:Visitors in this time: (\S+?)\||(\S+): )(No|\d+) requests? failed/,
		(real, [a, b, count], at) => isFailureCount(real, at, a || b, count)
	),
	claim('visitors', /^(No|\d+) requests? failed$/, (real, [count], at) => {
		const site = at.page.map((text) => new RegExp(`^(\\S+): ${at.text}`).exec(text)?.[1]).find(Boolean);
		return site ? isFailureCount(real, at, site, count) : undefined;
	}),
	claim(
		'count',
		/^No tasks yet/,
		({ store }) => !store?.all('task').some(({ serviceId }) => store.get('service', serviceId ?? ''))
	)
];
