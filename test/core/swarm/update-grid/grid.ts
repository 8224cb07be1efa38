// Defines combinations of rolling-update settings and good or failing releases, which run both on real engines
// (record.ts) and in the simulation.
import type { Service } from '../../../../src/core/api/wire/service.ts';
import type { Task } from '../../../../src/core/api/wire/task.ts';

export const RECORDING = 'test/support/data/update-grid.jsonl';

const RELEASES = {
	'exits at once': `--args 'sh -c "exit 1"'`,
	'exits later': `--args 'sh -c "sleep 16; exit 1"'`,
	'exits with 0': `--args 'sleep 2'`,
	unhealthy: '--health-cmd false --health-interval 2s --health-retries 2',
	rejected: '--mount-add type=bind,source=/missing,target=/missing',
	good: ''
};
/** Arguments for a release that corrupts the shared data and exits, so that rolling back fails too. */
const SPOILS = `--args 'sh -c "touch /data/spoiled; sleep 2; exit 1"'`;
const TIMINGS = [
	{ delay: 0, monitor: 8 },
	{ delay: 5, monitor: 30 },
	{ delay: 8, monitor: 8 },
	{ delay: 24, monitor: 6 }
];
const SIZES = [
	{ replicas: 1, parallelism: 1 },
	{ replicas: 3, parallelism: 1 },
	{ replicas: 3, parallelism: 2 },
	{ replicas: 2, parallelism: 0 }
];
const POLICIES = [
	{ action: 'rollback', ratio: 0 },
	{ action: 'pause', ratio: 0 },
	{ action: 'rollback', ratio: 0.5 },
	{ action: 'continue', ratio: 0 },
	{ action: 'pause', ratio: 0.5 }
];
const ORDERS = ['stop-first', 'start-first'];

export interface Case {
	name: string;
	release: keyof typeof RELEASES | 'spoils the data';
	delay: number;
	monitor: number;
	replicas: number;
	parallelism: number;
	action: string;
	ratio: number;
	order: string;
	rollbackAction?: string;
}

interface Outcome {
	state: string;
	/** The number of slots that have had a task of the new release. */
	reached: number;
	/** The number of tasks from before the update that are still running. */
	kept: number;
}

/** The result of one rolling update. Times are in seconds since the update began. */
export interface Result {
	outcome: Outcome;
	seconds: number;
	/** The tasks that were created since the update began. */
	history: [slot: number, created: number, state: string, since: number][];
}

/** Combines every release with every timing, size and order, and cycles through the policies. */
const UPDATES: Case[] = [0, 1].flatMap((round) =>
	SIZES.flatMap((size, s) =>
		TIMINGS.flatMap((timing, t) =>
			(Object.keys(RELEASES) as Case['release'][]).map((release, r) => ({
				name: `grid${round}${s}${t}${r}`,
				release,
				...timing,
				...size,
				...POLICIES[(2 * round + s + 2 * t + r) % POLICIES.length]!,
				order: ORDERS[(round + s + t + r) % ORDERS.length]!
			}))
		)
	)
);

const ROLLBACKS: Case[] = [1, 2].flatMap((replicas) =>
	['pause', 'rollback', 'continue'].map((rollbackAction, a) => ({
		name: `back${replicas}${a}`,
		release: 'spoils the data',
		...TIMINGS[1]!,
		replicas,
		parallelism: 0,
		...POLICIES[0]!,
		order: 'stop-first',
		rollbackAction
	}))
);

export const GRID = [...UPDATES, ...ROLLBACKS];

export const KEEP_HISTORY = 'docker swarm update --task-history-limit 100';

/**
 * Builds a case's `docker service create` command. It uses host networking and a long restart delay to keep the load low,
 * so that many real services can run at once.
 */
export function createCommand(each: Case): string {
	const { name, replicas, delay, monitor, parallelism, action, ratio, order, rollbackAction } = each;
	const withData = [
		`--rollback-failure-action ${rollbackAction} --rollback-parallelism 0 --rollback-monitor 20s`,
		"--constraint node.hostname==mgr1 --mount 'source={{.Service.ID}},target=/data'",
		"alpine sh -c 'test -e /data/spoiled || exec sleep 86400; sleep 2; exit 1'"
	];
	return [
		`docker service create --detach --no-resolve-image --name ${name} --replicas ${replicas} --network host`,
		`--stop-grace-period 1s --restart-delay 20s --update-delay ${delay}s --update-monitor ${monitor}s`,
		`--update-parallelism ${parallelism} --update-failure-action ${action} --update-max-failure-ratio ${ratio}`,
		`--update-order ${order}`,
		...(rollbackAction ? withData : ['alpine sleep 86400'])
	].join(' ');
}

export function updateCommand({ name, release }: Case): string {
	const flags = release === 'spoils the data' ? SPOILS : RELEASES[release];
	return `docker service update --detach --no-resolve-image --env-add RELEASE=2 ${flags} ${name}`;
}

export const hasEnded = (service: Service): boolean => /completed|paused/.test(service.UpdateStatus?.State ?? '');
export const isRunning = (task: Task): boolean => task.Status.State === 'running' && task.DesiredState === 'running';
/** Time to wait after an update pauses, because it still finishes the slots that are in progress. */
export const SETTLE_SECONDS = 8;

export function resultOf(
	{ UpdateStatus, UpdatedAt }: Service,
	before: readonly Task[],
	after: readonly Task[]
): Result {
	const since = (time = ''): number =>
		Math.round((Date.parse(time) - Date.parse(UpdateStatus?.StartedAt ?? '')) / 100) / 10;
	const isOld = (task: Task): boolean => before.some(({ ID }) => ID === task.ID);
	return {
		outcome: {
			state: UpdateStatus?.State ?? '',
			reached: new Set(after.filter(({ Spec }) => Spec.ContainerSpec?.Env?.length).map(({ Slot }) => Slot)).size,
			kept: after.filter(isOld).filter(isRunning).length
		},
		seconds: since(UpdatedAt),
		history: after
			.filter((task) => !isOld(task))
			.sort((a, b) => since(a.CreatedAt) - since(b.CreatedAt))
			.map(({ Slot = 0, CreatedAt, Status }) => [Slot, since(CreatedAt), Status.State ?? '', since(Status.Timestamp)])
	};
}
