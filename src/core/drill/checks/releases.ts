import { visitReason } from '../../view/text/visit-reason.ts';
import { isWanted } from '../../view/task-states.ts';
import { shellQuote } from '../../formats/shell-quote.ts';
import { TrafficMonitor } from './traffic-monitor.ts';
import { checkCapabilities } from './capabilities.ts';
import { watchOverlap } from './data-copies.ts';
import type { Steps } from './swarm-copy.ts';
import { DataMarkers } from './data-markers.ts';
import { whyWaiting } from './deploy.ts';
import { attachAssumptions, standInOf } from './attach-assumptions.ts';
import { finding, outcome, type Cause, type DrillFinding, type Level, type Run } from '../report.ts';
import { withAssumptions } from '../assumptions.ts';
import { checkOf, type Service } from '../stack/services.ts';
import { hasFailed, isWaiting, settle } from './settle.ts';
import { balancerLabel, hasOwnSite, sitesNeeding } from '../stack/sites.ts';
import { DowntimeTracker, type DeployedStack } from './deployed-stack.ts';

/**
 * The result of an update test. `isFine` is true if the stack is still healthy, so that the next test can reuse the
 * swarm.
 */
export type Result = { run: Run; isFine: boolean };

const LIMIT_MS = 1_800_000;
/**
 * An update counts as stuck if a new task has been pending for this long. The task is then waiting for the one that it
 * should replace.
 */
const WAITING_MS = 15_000;
/** How long to wait for sites to recover. Must be longer than the 15 seconds between Traefik's polls for services. */
const RECOVER_MS = 18_000;
const DEFAULT_INTERVAL_NS = 30e9;

/** Tests a rolling update of the service to a release that works. */
export function* update(stage: DeployedStack, service: Service): Steps<Result> {
	const { copy, file } = stage;
	const { name } = service;
	const from = copy.now;
	const traffic = yield* startTraffic(stage, service, 500);
	const marks = new DataMarkers(copy, service);
	const gaps = new DowntimeTracker(copy, [service]);
	const overlaps = watchOverlap(copy, file, service);
	const state = yield* rollOut(stage, service, '--env-add DRILL_RELEASE=2');
	const seconds = Math.round((Math.max(from, ...copy.running(name).map(({ stateAt }) => stateAt)) - from) / 1000);
	const findings: DrillFinding[] = [];
	const overlap = overlaps();
	let isFine = false;
	if (state === 'completed') {
		isFine = yield* recover(stage, traffic);
		findings.push(...overlap, ...marks.lost(file));
		if (traffic.summary().failed > 0) findings.push(whyDropped(stage, service, traffic, gaps.seconds(service)));
		// Don't reuse the swarm after unexplained request failures, because some requests may still be failing.
		isFine &&= !findings.some(({ cause }) => cause === 'dropsOthers');
	} else {
		yield* traffic.recheck(RECOVER_MS);
		const lacking = yield* checkCapabilities(copy, stage.setup, service, copy.tasks(name).findLast(hasFailed));
		findings.push(lacking ?? whyStuck(stage, service, from, isHarmed(service, traffic) ? 'error' : 'warning'));
	}
	gaps.stop();
	traffic.close();
	const gap = gaps.seconds(service);
	const facts = { service: name, seconds: gap || seconds };
	const run: Run = {
		type: 'update',
		service: name,
		outcome: findings.length > 0 ? undefined : outcome(gap > 0 ? 'gap' : 'updated', facts),
		findings: attachAssumptions(stage.setup, findings),
		visits: traffic.summary(),
		recording: copy.world.recording(),
		from
	};
	return { run, isFine };
}

/**
 * Tests a rolling update to a broken release. If the service has a health check or serves a site, the release starts
 * but never responds. Otherwise it exits, since nothing could detect a hang.
 */
export function* brokenRelease(stage: DeployedStack, service: Service): Steps<Result> {
	const { copy, file, sites } = stage;
	const { name } = service;
	const from = copy.now;
	const hasCheck = copy.running(name).some((task) => copy.containerOf(task)?.health !== undefined);
	const replicas = copy.running(name).length;
	const script = hasCheck || hasOwnSite(service, sites) ? 'exec sleep 86400' : 'sleep 1; exit 1';
	const traffic = yield* startTraffic(stage, service, 1500);
	const state = yield* rollOut(stage, service, `--entrypoint ${shellQuote(`sh -c "${script}"`)}`);
	const seconds = Math.round((copy.now - from) / 1000);
	const findings: DrillFinding[] = [];
	const isBack = state === 'rollback_completed';
	const isFine = isBack && (yield* recover(stage, traffic));
	if (!isBack) {
		yield* copy.wait(3000);
		yield* traffic.recheck(RECOVER_MS);
		const hasNoticed = copy.tasks(name).some((task) => task.createdAt >= from && hasFailed(task));
		const rollsBack = copy.service(name)?.settings?.value.onFailure === 'rollback';
		// With this setting, a failed rollback is itself rolled back, and the final state looks like a successful update.
		const rollsForward = service.config.deploy?.rollback_config?.failure_action === 'rollback';
		const [cause, keys]: [Cause, string] =
			state.startsWith('rollback') || (hasNoticed && rollsBack && rollsForward)
				? ['rollbackFails', 'deploy.rollback_config']
				: hasNoticed && !rollsBack
					? ['noRollback', 'deploy.update_config.failure_action']
					: hasCheck
						? ['passesCheck', 'healthcheck']
						: ['unnoticed', ''];
		// By default, don't expect databases to roll back automatically, because the new version may have migrated the
		// data.
		const mayRollBack = service.hints.rollback ?? service.image.database === undefined;
		const isManual = !mayRollBack && cause !== 'rollbackFails' && !rollsBack;
		const level = !service.runsAlone && !isManual && isHarmed(service, traffic) ? 'error' : 'warning';
		const good = copy.running(name).filter(({ createdAt }) => createdAt < from).length;
		const found = finding(isManual ? 'manualRollback' : cause, level, file.lineOf(name, keys), {
			service: name,
			count: good
		});
		// An unknown image may have its own health check, which would stop the update after the first batch. That doesn't
		// help if the first batch replaces all tasks.
		const { order, parallelism = 1 } = service.config.deploy?.update_config ?? {};
		const losesAll = !rollsBack && order !== 'start-first' && (parallelism === 0 || parallelism >= replicas);
		const mayHaveCheck =
			service.image.knows === 'nothing' && service.hints.healthcheck === undefined && !service.config.healthcheck;
		findings.push(
			withAssumptions(
				{ ...found, total: Number(mayHaveCheck && losesAll) },
				cause === 'unnoticed' && mayHaveCheck && !losesAll ? standInOf(stage.setup, name) : []
			)
		);
	}
	traffic.close();
	const run: Run = {
		type: 'release',
		service: name,
		outcome: isBack ? outcome('rolledBack', { service: name, seconds }) : undefined,
		findings: attachAssumptions(stage.setup, findings),
		visits: traffic.summary(),
		recording: copy.world.recording(),
		from
	};
	return { run, isFine };
}

/** Returns true if requests are still failing. Failures of admin tools don't count. */
const isHarmed = ({ isTool }: Service, traffic: TrafficMonitor): boolean => !isTool && traffic.isFailing();

/**
 * Starts simulated traffic to the sites that depend on a service. Lowers the request rate if the update will take
 * minutes.
 */
function* startTraffic(
	{ copy, sites, services }: DeployedStack,
	service: Service,
	everyMs: number
): Steps<TrafficMonitor> {
	const { healthcheck, deploy } = service.config;
	const { delay = 0, monitor = 0 } = deploy?.update_config ?? {};
	const checkNs = checkOf(service) === '' ? 0 : (healthcheck?.interval ?? DEFAULT_INTERVAL_NS);
	const expectedMs = (copy.running(service.name).length * (delay + checkNs) + monitor) / 1e6;
	const slower = Math.min(10, Math.max(1, Math.round(expectedMs / 60_000)));
	const traffic = yield* TrafficMonitor.start(copy, sitesNeeding(service, sites, services), everyMs * slower);
	yield* copy.wait(1000);
	return traffic;
}

/** Updates a service and waits until the update ends or gets stuck. Returns the final update state. */
function* rollOut({ copy }: DeployedStack, { name }: Service, flags: string): Steps<string> {
	yield* copy.run(`docker service update --detach ${flags} ${shellQuote(copy.nameOf(name))}`);
	yield* copy.wait(500);
	const state = (): string => copy.service(name)?.updateState ?? '';
	const isStuck = (): boolean =>
		copy.tasks(name).some((task) => isWaiting(task) && copy.now - task.createdAt >= WAITING_MS) &&
		copy.tasks(name).every((task) => isWanted(task) || task.state !== 'running');
	yield* copy.until(() => /completed|paused/.test(state()) || isStuck(), LIMIT_MS);
	return state();
}

function* recover({ copy, services }: DeployedStack, traffic: TrafficMonitor): Steps<boolean> {
	const statuses = yield* settle(copy, services);
	return (yield* traffic.recover(RECOVER_MS)) && [...statuses.values()].every((standing) => standing === 'up');
}

function whyStuck({ copy, file }: DeployedStack, service: Service, from: number, level: Level): DrillFinding {
	const { name } = service;
	const tasks = copy.tasks(name).filter(({ createdAt }) => createdAt >= from);
	const order = 'deploy.update_config.order';
	const startsFirst = copy.service(name)?.settings?.value.order === 'start-first';
	const waiting = tasks.find(isWaiting)?.err;
	if (waiting !== undefined) {
		const keys = startsFirst ? order : whyWaiting(waiting, 'noNode')[1];
		return finding('updateWaits', level, file.lineOf(name, keys), { service: name, detail: waiting });
	}
	const failed = tasks.find(hasFailed);
	if (!failed)
		return finding('updateSlow', 'warning', file.lineOf(name, 'deploy.update_config'), {
			service: name,
			seconds: LIMIT_MS / 1000
		});
	const keys = startsFirst && service.runsAlone ? order : copy.isUnhealthy(failed) ? 'healthcheck' : '';
	return finding('updateFails', level, file.lineOf(name, keys), { service: name, detail: failed.err });
}

function whyDropped(
	{ copy, file, sites, services }: DeployedStack,
	service: Service,
	traffic: TrafficMonitor,
	gap: number
): DrillFinding {
	const { name, config } = service;
	const failures = traffic.visits.flatMap(({ failure }) => failure ?? []);
	const tasks = copy.running(name);
	const hasCheck = tasks.some((task) => copy.containerOf(task)?.health !== undefined);
	// If connections were refused and the failures have since stopped, the new tasks got requests before they were
	// listening.
	const wasEarly = !traffic.isFailing() && failures.some((failure) => failure.why === 'not listening');
	const isProxied = traffic.sites.some(({ service: behind, proxy }) => behind === name && proxy !== '');
	const choose = (): [Cause, Level, keys: string] => {
		if (service.runsAlone) return ['needsDowntime', 'warning', ''];
		// Host-mode ports make downtime unavoidable, because the old and the new task can't bind the same port.
		if (config.ports?.some(({ mode }) => mode === 'host')) return ['needsDowntime', 'warning', 'ports'];
		if (gap > 0 && tasks.length === 1) return ['stopsFirst', 'error', 'deploy.update_config.order'];
		if (gap > 0) return ['allAtOnce', 'error', 'deploy.update_config.parallelism'];
		if (wasEarly && !hasCheck) return ['notReady', 'error', ''];
		if (wasEarly) return ['readyTooSoon', 'error', 'healthcheck'];
		return isProxied ? ['proxyLags', 'error', 'deploy.labels'] : ['dropsOthers', 'error', ''];
	};
	const [cause, level, keys] = choose();
	return finding(cause, service.isTool ? 'warning' : level, file.lineOf(name, keys), {
		service: name,
		name: cause === 'proxyLags' ? balancerLabel(service, sites, services) : '',
		count: failures.length,
		total: traffic.visits.length,
		seconds: gap,
		detail: visitReason(failures[0]!)
	});
}
