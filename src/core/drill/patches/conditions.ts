// Decides whether a fix is safe to apply automatically. Tests can't reveal that a program migrates its database or must
// run alone. So overlapping tasks, extra replicas and automatic rollbacks are only suggested, unless the image is known
// to be safe or the user provides a hint.
import type { Cause, Condition } from '../report.ts';
import { checkOf, type Service } from '../stack/services.ts';
import { hasOwnSite } from '../stack/sites.ts';
import type { DeployedStack } from '../checks/deployed-stack.ts';
import { builtInCheck } from '../setup/stand-ins.ts';
import { healthCheckFor, servingImage } from './health-check.ts';
import { hasLocalData, isKnownSafe, writableMounts } from './known-safe.ts';
import { fitsOneNode, hasCapacity, MAX_EXTRA_TASKS } from './capacity.ts';
import { CONDITION_HINTS } from './suggestion.ts';

/** Returns the preconditions of a fix, and whether each is met. */
type Preconditions = (service: Service, stage: DeployedStack) => Partial<Record<Condition, boolean>>;

const mayOverlap = (service: Service, { setup }: DeployedStack): boolean =>
	service.hints.alone === false || isKnownSafe(service, setup);

const getsCheck = (service: Service, stage: DeployedStack): boolean =>
	checkOf(service) !== '' || builtInCheck(service) !== undefined || healthCheckFor(service, stage).length > 0;

/**
 * Returns false for a stand-in image that serves requests without a health check. Whether extra tasks avoid downtime
 * would then depend on a guessed startup time.
 */
const showsReadiness = (service: Service, stage: DeployedStack): boolean =>
	!stage.setup.standIns.has(service.name) || !hasOwnSite(service, stage.sites) || getsCheck(service, stage);

const startFirst: Preconditions = (service, stage) => ({
	overlap: mayOverlap(service, stage),
	check: showsReadiness(service, stage),
	data: !hasLocalData(service),
	room: hasCapacity(service, stage.setup, 1)
});

const rollBack: Preconditions = (service, stage) => {
	const { config, hints } = service;
	const isSafe = isKnownSafe(service, stage.setup);
	const mayEnd = (config.deploy?.restart_policy?.condition ?? 'any') !== 'any';
	const isServer = isSafe || hints.job === false || config.ports !== undefined || hasOwnSite(service, stage.sites);
	return {
		rollback: hints.rollback ?? isSafe,
		// Require evidence that the service is a server. Swarm treats an exiting task as a failed update, so it would roll
		// back a one-off job.
		server: isServer || !mayEnd,
		room: config.deploy?.rollback_config?.order !== 'start-first' || hasCapacity(service, stage.setup, 1)
	};
};

const PRECONDITIONS: Partial<Record<Cause, Preconditions>> = {
	stopsFirst: startFirst,
	dropsOthers: (service, stage) =>
		service.config.deploy?.update_config?.order === 'start-first' ? {} : startFirst(service, stage),
	// Lowering `parallelism` to 1 adds no extra task, so it needs no spare capacity or shared data. The other conditions
	// still apply.
	allAtOnce: (service, stage) => ({
		...startFirst(service, stage),
		...((service.config.deploy?.update_config?.parallelism ?? 1) !== 1 && { data: true, room: true })
	}),
	oneReplica(service, stage) {
		// Without a hint, only add a replica to a plain web server. Other services may need files that a second node
		// doesn't have.
		const onlyServes = servingImage(service, stage) !== '' && writableMounts(service).length === 0;
		return {
			overlap: service.hints.alone === false || (onlyServes && mayOverlap(service, stage)),
			check: showsReadiness(service, stage),
			data: !hasLocalData(service),
			room: hasCapacity(service, stage.setup, MAX_EXTRA_TASKS)
		};
	},
	noRollback: rollBack,
	unnoticed: (service, stage) => ({
		...(service.config.deploy?.update_config?.failure_action !== 'rollback' && rollBack(service, stage)),
		check: getsCheck(service, stage)
	}),
	notReplaced: (service, { setup }) => ({ server: service.hints.job === false || isKnownSafe(service, setup) }),
	onWorker: (service, { setup }) => ({ room: fitsOneNode(service, setup) })
};

/** Returns the conditions that the user still has to confirm or meet before a finding's advice is safe to follow. */
export function unmetConditions(cause: Cause, service: Service, stage: DeployedStack): Condition[] {
	const needs = Object.entries(PRECONDITIONS[cause]?.(service, stage) ?? {}) as [Condition, boolean][];
	const open = needs.flatMap(([condition, isMet]) => (isMet ? [] : [condition]));
	const refusesHints = /^3\.[0-6]$/.test(stage.file.loaded.version);
	return refusesHints && open.some((condition) => condition in CONDITION_HINTS) ? [...open, 'version'] : open;
}
