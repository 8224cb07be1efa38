import { findingsOf, type Cause, type DrillFinding, type Report } from '../report.ts';
import type { Service } from '../stack/services.ts';
import { balancerLabel } from '../stack/sites.ts';
import type { DeployedStack } from '../checks/deployed-stack.ts';
import type { Edit } from './edits.ts';
import { healthCheckFor } from './health-check.ts';
import { hasLocalData } from './known-safe.ts';
import { usesHostPorts } from './capacity.ts';

/** Proposed edits for a finding, which haven't been tested yet. */
export interface Remedy {
	finding: DrillFinding;
	edits: Edit[];
}

interface Case {
	service: Service;
	stage: DeployedStack;
	finding: DrillFinding;
	/** Edits that add a health check. Empty if the service already has a check, or no reliable check is known. */
	check: Edit[];
}

const UPDATE = 'deploy.update_config';
const ROLL_BACK: Edit = { keys: `${UPDATE}.failure_action`, set: 'rollback' };

/**
 * The edits to try for each cause. Testing a patch only catches problems that are simulated, so all other risks must be
 * ruled out here or in conditions.ts.
 */
const REMEDIES: Partial<Record<Cause, (it: Case) => Edit[]>> = {
	stopsFirst: (it) => withGentleUpdate(startFirst(it), it),
	allAtOnce: (it) => withGentleUpdate(oneByOne(it), it),
	notReady: (it) => (it.check.length > 0 ? [...it.check, ...throughSwarm(it)] : []),
	proxyLags: (it) => [...it.check, ...throughSwarm(it)],
	dropsOthers: (it) => [...startFirst(it), ...it.check],
	noCapability: ({ finding }) => [{ keys: 'cap_add', add: finding.name.split(', ') }],
	onWorker: onManagers,
	overlaps: stopFirst,
	updateWaits: stopFirst,
	updateFails: stopFirst,
	noRollback: () => [ROLL_BACK],
	unnoticed: ({ check }) => (check.length > 0 ? [...check, ROLL_BACK] : []),
	oneReplica: ({ service }) => (!service.isGlobal ? [{ keys: 'deploy.replicas', set: 2 }] : []),
	notReplaced: ({ service }) =>
		!service.runsAlone && !hasLocalData(service) ? [{ keys: 'deploy.restart_policy.condition', set: 'any' }] : []
};

/** Returns a proposed fix for each finding that can be fixed safely. */
export const remediesFor = (report: Report, stage: DeployedStack): Remedy[] =>
	findingsOf(report).flatMap((finding) => {
		if (finding.conditions) return [];
		const service = stage.setup.services.find(({ name }) => name === finding.service);
		const edits =
			service && REMEDIES[finding.cause]?.({ service, stage, finding, check: healthCheckFor(service, stage) });
		return edits?.length ? { finding, edits } : [];
	});

const withGentleUpdate = (edits: Edit[], it: Case): Edit[] =>
	edits.length > 0 ? [...edits, ...it.check, ...throughSwarm(it)] : [];

/** Sets the update order to `start-first`, unless the user has chosen an order explicitly. */
function startFirst({ service }: Case): Edit[] {
	if (service.config.deploy?.update_config?.order) return [];
	return [{ keys: `${UPDATE}.order`, set: 'start-first', since: 4 }];
}

function stopFirst({ service: { config } }: Case): Edit[] {
	return (['update_config', 'rollback_config'] as const)
		.filter((key) => config.deploy?.[key]?.order === 'start-first')
		.map((key) => ({ keys: `deploy.${key}.order`, set: 'stop-first' }));
}

function oneByOne(it: Case): Edit[] {
	const { parallelism = 1 } = it.service.config.deploy?.update_config ?? {};
	return parallelism === 1 ? startFirst(it) : [{ keys: `${UPDATE}.parallelism`, set: 1 }];
}

/**
 * Constrains the service to managers. Skips services with local data or host ports, which may have to stay on their
 * current worker.
 */
function onManagers({ service, stage }: Case): Edit[] {
	const { constraints = [] } = service.config.deploy?.placement ?? {};
	const isTied = usesHostPorts(service, stage.setup) || service.data.some(({ type }) => type !== 'anonymous');
	if (isTied || constraints.some((one) => !one.startsWith('node.role'))) return [];
	return [{ keys: 'deploy.placement.constraints', set: ['node.role == manager'] }];
}

/**
 * Adds a label that makes Traefik send requests to the service's virtual IP. Skips services with sticky sessions, which
 * this would break.
 */
function throughSwarm({ service, stage: { sites, services } }: Case): Edit[] {
	const { labels, endpoint_mode: mode } = service.config.deploy ?? {};
	const label = balancerLabel(service, sites, services);
	if (label === '' || mode === 'dnsrr' || [...(labels?.keys() ?? [])].some((key) => /sticky|lbswarm/i.test(key)))
		return [];
	return [{ keys: 'deploy.labels', add: [label] }];
}
