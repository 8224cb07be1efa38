// A trial can't show that a program migrates its database or must run alone. So overlap, replicas and automatic rollbacks need a
// known image or the author's hint. Without one, they're suggestions.
import type { Cause, Condition } from '../report.ts';
import { checkOf, type Service } from '../services.ts';
import { hasOwnSite } from '../sites.ts';
import type { Stage } from '../stage.ts';
import { builtInCheck } from '../stand-ins.ts';
import { healthCheckFor, servingImage } from './health-check.ts';
import { hasLocalData, isKnownSafe, writableMounts } from './known-safe.ts';
import { fitsOneNode, hasRoom, MOST_EXTRA_TASKS } from './room.ts';
import { CONDITION_HINTS } from './suggestion.ts';

/** Whether each condition of a change is met. */
type Needs = (service: Service, stage: Stage) => Partial<Record<Condition, boolean>>;

const mayOverlap = (service: Service, { setup }: Stage): boolean =>
	service.hints.alone === false || isKnownSafe(service, setup);

const getsCheck = (service: Service, stage: Stage): boolean =>
	checkOf(service) !== '' || builtInCheck(service) !== undefined || healthCheckFor(service, stage).length > 0;

/** Without a health check, more tasks only trade a certain gap for one that depends on the stand-in's guessed start. */
const showsReadiness = (service: Service, stage: Stage): boolean =>
	!stage.setup.standIns.has(service.name) || !hasOwnSite(service, stage.sites) || getsCheck(service, stage);

const startFirst: Needs = (service, stage) => ({
	overlap: mayOverlap(service, stage),
	check: showsReadiness(service, stage),
	data: !hasLocalData(service),
	room: hasRoom(service, stage.setup, 1)
});

const rollBack: Needs = (service, stage) => {
	const { config, hints } = service;
	const isSafe = isKnownSafe(service, stage.setup);
	const mayEnd = (config.deploy?.restart_policy?.condition ?? 'any') !== 'any';
	const isServer = isSafe || hints.job === false || config.ports !== undefined || hasOwnSite(service, stage.sites);
	return {
		rollback: hints.rollback ?? isSafe,
		// Swarm takes a task that ends for a failure, so it would roll back a one-off task that we haven't recognised.
		server: isServer || !mayEnd,
		room: config.deploy?.rollback_config?.order !== 'start-first' || hasRoom(service, stage.setup, 1)
	};
};

const NEEDS: Partial<Record<Cause, Needs>> = {
	stopsFirst: startFirst,
	dropsOthers: (service, stage) =>
		service.config.deploy?.update_config?.order === 'start-first' ? {} : startFirst(service, stage),
	// Updating one task at a time also runs two releases side by side, but needs no room.
	allAtOnce: (service, stage) => ({
		...startFirst(service, stage),
		...((service.config.deploy?.update_config?.parallelism ?? 1) !== 1 && { data: true, room: true })
	}),
	oneReplica(service, stage) {
		// A second node might lack files that the drill has made up.
		const onlyServes = servingImage(service, stage) !== '' && writableMounts(service).length === 0;
		return {
			overlap: service.hints.alone === false || (onlyServes && mayOverlap(service, stage)),
			check: showsReadiness(service, stage),
			data: !hasLocalData(service),
			room: hasRoom(service, stage.setup, MOST_EXTRA_TASKS)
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

/** What the author has to confirm or provide before the advice for a finding is safe to follow. */
export function openConditions(cause: Cause, service: Service, stage: Stage): Condition[] {
	const needs = Object.entries(NEEDS[cause]?.(service, stage) ?? {}) as [Condition, boolean][];
	const open = needs.flatMap(([condition, isMet]) => (isMet ? [] : [condition]));
	const refusesHints = /^3\.[0-6]$/.test(stage.file.loaded.version);
	return refusesHints && open.some((condition) => condition in CONDITION_HINTS) ? [...open, 'version'] : open;
}
