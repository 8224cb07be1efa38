import { findingsOf, type Cause, type Finding, type Report } from '../report.ts';
import { settingsOf } from '../roles.ts';
import { isSystemPath, type Service } from '../services.ts';
import { hasOwnSite } from '../sites.ts';
import type { Stage } from '../stage.ts';
import type { Edit } from './edits.ts';
import { healthCheckFor, servingImage } from './health-check.ts';

/** Edits that may remove a finding. They haven't been tested yet. */
export interface Remedy {
	finding: Finding;
	edits: Edit[];
}

interface Case {
	service: Service;
	stage: Stage;
	finding: Finding;
	/** Adds a health check, if the service lacks one and we know one that works. */
	check: Edit[];
}

const UPDATE = 'deploy.update_config';
/** Other programs may keep sessions or timers in their memory. */
const STATELESS = /^(nginx|httpd|\w+\/whoami|dockersamples\/examplevotingapp_vote)(:|$)/;

/** A trial only shows harm that's simulated. Whatever else could go wrong has to be ruled out here. */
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
	noRollback: rollBack,
	unnoticed: (it) => (it.check.length > 0 && mayRollBack(it) ? [...it.check, ...rollBack(it)] : []),
	oneReplica: secondReplica,
	notReplaced: ({ service }) =>
		isReplaceable(service) && service.config.ports ? [{ keys: 'deploy.restart_policy.condition', set: 'any' }] : []
};

/** For the findings that have a safe one. */
export const remediesFor = (report: Report, stage: Stage): Remedy[] =>
	findingsOf(report).flatMap((finding) => {
		const service = stage.setup.services.find(({ name }) => name === finding.service);
		const edits =
			service && REMEDIES[finding.cause]?.({ service, stage, finding, check: healthCheckFor(service, stage) });
		return edits?.length ? { finding, edits } : [];
	});

const canWrite = ({ config }: Service): boolean =>
	(config.volumes ?? []).some(({ source = '', read_only }) => source !== '' && !read_only && !isSystemPath(source));

/** Another task, of this release or the one before, can take its place at any time. */
function isReplaceable(service: Service): boolean {
	const { isJob, runsAlone, image, data, isGlobal, hints } = service;
	// What a global service writes isn't counted as data, but it may be.
	const hasData = data.some(({ matters }) => matters) || (isGlobal && !hints.data && canWrite(service));
	return !isJob && !runsAlone && !image.database && !hasData;
}

const hasHostPort = ({ config }: Service): boolean => config.ports?.some(({ mode }) => mode === 'host') ?? false;

const withGentleUpdate = (edits: Edit[], it: Case): Edit[] =>
	edits.length > 0 ? [...edits, ...it.check, ...throughSwarm(it)] : [];

/** Whoever has written `stop-first` may have a reason. */
function startFirst({ service }: Case): Edit[] {
	if (!isReplaceable(service) || hasHostPort(service) || service.config.deploy?.update_config?.order) return [];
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

/** Swarm takes a task that ends for a failure, so it would roll back a one-off task that we haven't recognised. */
function mayRollBack({ service, stage }: Case): boolean {
	const { config, hints } = service;
	const mayEnd = (config.deploy?.restart_policy?.condition ?? 'any') !== 'any';
	const isServer = hints.job === false || config.ports !== undefined || hasOwnSite(service, stage.sites);
	// The old release may not understand the new tables.
	const migrates = /migrat/i.test(settingsOf(config));
	return isReplaceable(service) && (isServer || !mayEnd) && !migrates;
}

function rollBack(it: Case): Edit[] {
	return mayRollBack(it) ? [{ keys: `${UPDATE}.failure_action`, set: 'rollback' }] : [];
}

/** Its data, or the address that visitors use, may be on a worker today. */
function onManagers({ service }: Case): Edit[] {
	const { constraints = [] } = service.config.deploy?.placement ?? {};
	const isTied = hasHostPort(service) || service.data.some(({ type }) => type !== 'anonymous');
	if (isTied || constraints.some((one) => !one.startsWith('node.role'))) return [];
	return [{ keys: 'deploy.placement.constraints', set: ['node.role == manager'] }];
}

function secondReplica({ service, stage }: Case): Edit[] {
	const onlyServes = STATELESS.test(servingImage(service, stage)) && !canWrite(service);
	const isSafe = isReplaceable(service) && !service.isGlobal && (onlyServes || service.hints.alone === false);
	return isSafe ? [{ keys: 'deploy.replicas', set: 2 }] : [];
}

/** Lets Traefik send to the service's virtual IP. That would end sticky sessions. */
function throughSwarm({ service: { name, config }, stage: { sites, services } }: Case): Edit[] {
	const proxy = services.find((one) => sites.some((site) => site.service === name && site.proxy === one.name));
	const labels = [...(config.deploy?.labels?.keys() ?? [])];
	if (!proxy?.image.isTraefik || config.deploy?.endpoint_mode === 'dnsrr') return [];
	if (labels.some((key) => /sticky|lbswarm/i.test(key))) return [];
	// Traefik renamed its labels in 3.2.2, and refuses a service that has both kinds.
	const isOld =
		/:v?(2\b|3\.[01]\b|3\.2\.[01]\b)/.test(proxy.config.image ?? '') ||
		labels.some((key) => key.startsWith('traefik.docker.'));
	return [{ keys: 'deploy.labels', add: [`traefik.${isOld ? 'docker' : 'swarm'}.lbswarm=true`] }];
}
