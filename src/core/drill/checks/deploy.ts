import { probeOf, waitsForHealth } from '../../engine/containers/health.ts';
import type { TaskSummary } from '../../trace-events.ts';
import { visitReason } from '../../view/text/visit-reason.ts';
import { STREAMS_MAX } from '../../world/outside/visitors-args.ts';
import { TrafficMonitor } from './traffic-monitor.ts';
import { checkCapabilities } from './capabilities.ts';
import { checkDataCopies } from './data-copies.ts';
import { SwarmCopy, type Steps } from './swarm-copy.ts';
import { seedDatabase } from './data-markers.ts';
import { attachAssumptions, variablesIn } from './attach-assumptions.ts';
import { checkDataNodes, moveToDataNodes } from '../setup/data-nodes.ts';
import { assumption, finding, outcome, type Assumption, type Cause, type DrillFinding, type Run } from '../report.ts';
import { refusalOf } from './refusal.ts';
import { RouteDiagnosis } from './route-diagnosis.ts';
import { settingsOf } from '../stack/roles.ts';
import { checkOf, networksOf, type Service } from '../stack/services.ts';
import { hasFailed, isWaiting, settle } from './settle.ts';
import type { Amendments, Setup } from '../setup/setup.ts';
import { portSites, proxiedPort, routesTo, type Site } from '../stack/sites.ts';
import { MADE_UP, type StackFile } from '../stack/stack-file.ts';

/** How long a task must run to count as up. A program that exits by itself usually does so within this time. */
const STEADY_MS = 8000;
/** How long to wait for a site to respond. Must be longer than the 15 seconds between Traefik's polls for services. */
const RESPONSE_TIMEOUT_MS = 20_000;
const UNREACHABLE = /host|resolve|connect|ENOTFOUND|EAI_AGAIN|getaddrinfo|bad address|error: 50\d/i;

/** The drill's first test: deploys the stack, waits for it to start, and finds the addresses that serve pages. */
export class Deployment {
	/** The services that started successfully. */
	up: Service[] = [];
	readonly sites: Site[] = [];
	readonly assumptions: Assumption[] = [];
	readonly findings: DrillFinding[] = [];
	/** Setup changes for the next attempt, for failures that the drill's own assumptions may have caused. */
	readonly amendments: Amendments = { standIns: new Set(), unrouted: new Set() };
	private traffic: TrafficMonitor | undefined;
	private readonly routes: RouteDiagnosis;

	constructor(
		private readonly setup: Setup,
		private readonly file: StackFile,
		private readonly services: readonly Service[]
	) {
		this.routes = new RouteDiagnosis(file, setup.stack);
	}

	*run(): Steps<{ run: Run; copy: SwarmCopy }> {
		const { setup, services, findings } = this;
		const copy = yield* SwarmCopy.fromRecording(setup.swarm, setup.stack);
		for (const { machine, path, text } of setup.files) copy.world.writeFile(machine || copy.manager, path, text);
		for (const { machine, line } of setup.commands) yield* copy.run(line, machine || copy.manager);
		const from = copy.now;
		const { code, stderr } = yield* copy.run(`cd; ${setup.deploy}`);
		if (code === 0) {
			yield* moveToDataNodes(copy, services, setup.request.homes);
			const statuses = yield* settle(copy, services, STEADY_MS);
			this.up = services.filter((service) => statuses.get(service) === 'up');
			for (const service of services)
				if (!['up', 'done'].includes(statuses.get(service)!)) findings.push(yield* this.whyNotUp(copy, service));
			findings.push(...checkDataNodes(copy, this.file, this.up, setup.request.homes));
			findings.push(...checkDataCopies(copy, this.file, services));
		} else findings.push(refusalOf(stderr, this.file, setup.stack));
		const tasks = this.up.flatMap(({ name }) => copy.running(name));
		const seconds = Math.round((Math.max(from, ...tasks.map(({ stateAt }) => stateAt)) - from) / 1000);
		if (this.amendments.standIns.size === 0) yield* this.findSites(copy);
		const visits = this.traffic?.summary(this.sites) ?? { served: 0, failed: 0, strip: [] };
		if (this.traffic?.sites.length) yield* copy.run('visitors off');
		for (const service of this.up) if (!setup.standIns.has(service.name)) yield* seedDatabase(copy, service);
		const started = findings.some(({ kind }) => kind === 'never-starts')
			? undefined
			: outcome('started', { count: tasks.length, seconds });
		const recording = copy.world.recording();
		return {
			copy,
			run: {
				type: 'deploy',
				service: '',
				outcome: started,
				findings: attachAssumptions(setup, [...findings, ...setup.averted]),
				visits,
				recording,
				from
			}
		};
	}

	private *whyNotUp(copy: SwarmCopy, service: Service): Steps<DrillFinding> {
		const { name, image } = service;
		const tasks = copy.tasks(name);
		const count = copy.running(name).length;
		const total = Math.max(count + 1, copy.service(name)?.replicas ?? 0);
		const found = (cause: Cause, keys: string, detail = ''): DrillFinding =>
			finding(cause, cause === 'stillStarting' ? 'warning' : 'error', this.file.lineOf(name, keys), {
				service: name,
				name: service.config.image ?? '',
				detail,
				count,
				total
			});
		const waiting = tasks.find(isWaiting)?.err ?? (tasks.length === 0 ? '' : undefined);
		if (waiting !== undefined) return found(...whyWaiting(waiting, 'noNode'), waiting);
		const failed = tasks.findLast(hasFailed);
		const check = { Test: service.config.healthcheck?.test ?? [] };
		if (!failed && waitsForHealth(check) && !probeOf(check)) return found('checkNeverRuns', 'healthcheck.test');
		if (!failed) return found('stillStarting', '');
		const { err } = failed;
		if (variablesIn(this.file, name, 'image').length > 0 && image.knows === 'missing')
			this.amendments.standIns.add(name);
		if (/No such image|pull access|manifest/.test(err)) return found('noImage', 'image', err);
		const isUnhealthy = copy.isUnhealthy(failed);
		const output = /non-zero exit|^$/.test(err) ? yield* outputOf(copy, failed, isUnhealthy) : err;
		const lacking = yield* checkCapabilities(copy, this.setup, service, failed);
		if (lacking) return lacking;
		const isKilled = !isUnhealthy && err.includes('(137)');
		if (!isKilled && this.mayBeDrillArtifact(service, output, isUnhealthy) && !this.setup.standIns.has(name))
			this.amendments.standIns.add(name);
		const command = service.config.command ? 'command' : service.config.entrypoint ? 'entrypoint' : '';
		if (isUnhealthy) return found('unhealthy', checkOf(service) === '' ? 'image' : 'healthcheck', lastLine(output));
		if (isKilled) return found('outOfMemory', 'deploy.resources.limits.memory');
		if (failed.state === 'complete') return found('ends', command);
		if (!err.includes('non-zero exit')) return found('rejected', /mount|volume/.test(err) ? 'volumes' : command, err);
		const keys = image.needs.length > 0 && 'environment' in service.written ? 'environment' : command;
		if (image.isTraefik && output.includes('`swarmMode` option has been removed')) return found('providerOfV2', keys);
		if (image.isTraefik && /field not found, node: swarm\b/.test(output)) return found('providerOfV3', keys);
		return { ...found('exits', keys, errorLineOf(output)), count: Number(/\((\d+)\)/.exec(err)?.[1]) };
	}

	/**
	 * Returns true if the failure may be caused by one of the drill's assumptions, or by a feature that Swarmlab doesn't
	 * simulate.
	 */
	private mayBeDrillArtifact(service: Service, output: string, isUnhealthy: boolean): boolean {
		const { name, image, config } = service;
		const { madeUp, values } = this.file.variables;
		if (/does not simulate|doesn't simulate/.test(output)) return true;
		if (image.knows === 'facts' && /not found|no such file|can't open|cannot find/i.test(output)) return true;
		// This image's program isn't simulated, so its health check may fail only here. A connection error isn't excused,
		// because it may mean a wrong port.
		if (image.knows === 'facts' && isUnhealthy && !/refused|connect/i.test(output)) return true;
		if (this.setup.guessed.has(name) && !/(curl|wget|sh)"?: (command |executable file )?not found/.test(output))
			return true;
		// Don't blame made-up variables if a required setting, such as a database password, is missing. The service would
		// fail anyway.
		const lacksSetting = image.needs.some((names) => !names.some((one) => config.environment?.has(one)));
		const keys = ['image', 'command', 'entrypoint', 'healthcheck.test', 'user', 'environment'];
		if (!lacksSetting && variablesIn(this.file, name, ...keys).length > 0) return true;
		if (UNREACHABLE.test(output) && this.lacksDependency(service, output)) return true;
		// A permission error on a bind mount may be the drill's fault, because it copies files without their owners and
		// modes.
		const binds = (config.volumes ?? []).filter(({ type }) => type === 'bind');
		if (/permission denied/i.test(output) && binds.some(({ target = '' }) => output.includes(target))) return true;
		if (config.secrets && /certificate|PEM/.test(output)) return true;
		return [MADE_UP, ...[...madeUp].map((variable) => values.get(variable)!)].some(
			(value) => value.length > 3 && output.includes(value)
		);
	}

	/**
	 * Returns true if the service seems to depend on another service that didn't start, was replaced by a stand-in image,
	 * or is outside the stack.
	 */
	private lacksDependency(service: Service, output: string): boolean {
		const settings = settingsOf(service.config);
		const words = new Set(`${output} ${settings}`.split(/[^\w-]+/));
		const isLacking = (other: Service): boolean =>
			other !== service && words.has(other.name) && (!this.up.includes(other) || this.setup.standIns.has(other.name));
		if (/localhost|127\.0\.0\.1/.test(lastLine(output))) return false;
		return (
			this.services.some(isLacking) ||
			networksOf(service).some((network) => this.file.loaded.networks.get(network)?.external?.external) ||
			/(host\w*=|@|:\/\/|upstream ")[\w-]+\.\w/i.test(`${settings} ${output}`)
		);
	}

	private *findSites(copy: SwarmCopy): Steps<void> {
		const { setup, up } = this;
		const proxies = up.filter(({ name, image }) => image.isTraefik && !setup.standIns.has(name));
		const candidates = up.map((service) => {
			const own = portSites(service, copy.service(service.name)!.ports, setup.standIns.get(service.name));
			return {
				service,
				sites: own.length > 0 ? own : proxies.flatMap((proxy) => routesTo(service, proxy)).slice(0, 3)
			};
		});
		// Also check the logs of running web servers, because nginx keeps running after all its workers have failed. Only
		// `[emerg]` counts, since Apache logs permission errors but still works.
		for (const { service, sites } of candidates) {
			if (sites.length > 0 || !service.image.isWeb) continue;
			const lacking = yield* checkCapabilities(copy, setup, service, copy.running(service.name)[0]);
			if (lacking?.detail.includes('[emerg]')) this.findings.push(lacking);
		}
		const open = candidates.filter(({ sites }) => sites.length > 0);
		while (open.length > 0) {
			const batch: typeof open = [];
			while (open[0] && [...batch, open[0]].flatMap(({ sites }) => sites).length <= STREAMS_MAX)
				batch.push(open.shift()!);
			const traffic = yield* TrafficMonitor.start(
				copy,
				batch.flatMap(({ sites }) => sites),
				1000
			);
			this.traffic = traffic;
			yield* copy.until(
				() => batch.every(({ sites }) => sites.some((site) => traffic.isServed(site))),
				RESPONSE_TIMEOUT_MS
			);
			traffic.close();
			for (const { service, sites } of batch) {
				const site = sites.find((one) => traffic.isServed(one));
				const callsOthers = service.image.knows === 'program' && !setup.standIns.has(service.name);
				if (site) this.sites.push({ ...site, callsOthers });
				else {
					const lacking = yield* checkCapabilities(copy, setup, service, copy.running(service.name)[0]);
					if (lacking) this.findings.push(lacking);
					else yield* this.noAnswer(copy, service, sites[0]!, traffic);
				}
			}
		}
	}

	private *noAnswer(
		copy: SwarmCopy,
		service: Service,
		{ address, proxy }: Site,
		{ visits }: TrafficMonitor
	): Steps<void> {
		const { setup, amendments, file } = this;
		const { name, image } = service;
		const failure = visits.findLast((visit) => visit.address === address && visit.failure)?.failure;
		const status = failure && 'status' in failure && failure.status >= 400 ? failure.status : 0;
		const facts = { service: name, name: address.replace(/^\d+$/, ':$&'), detail: failure ? visitReason(failure) : '' };
		const isOwnAnswer = failure && 'who' in failure && failure.who.startsWith(`${setup.stack}_${name}.`);
		const suspect = [proxy, name].find((one) => setup.guessed.has(one) && !setup.standIns.has(one));
		// Simulated programs respond with 501 if Swarmlab lacks a feature, such as nginx's FastCGI. In that case, retry
		// with a stand-in image.
		const unsimulated = isOwnAnswer || proxy === '' ? name : proxy;
		if (status === 501 && !setup.standIns.has(unsimulated)) {
			amendments.standIns.add(unsimulated);
			return;
		}
		if (proxy !== '' && proxiedPort(service) !== undefined) amendments.unrouted.add(name);
		if (suspect !== undefined && (suspect === proxy || status < 500)) amendments.standIns.add(suspect);
		else if (status === 401 || (isOwnAnswer && status >= 400 && status < 500))
			this.assumptions.push(assumption('noPage', { ...facts, count: status }));
		else if (proxy !== '' && !isOwnAnswer) {
			const keys = service.config.deploy?.labels ? 'deploy.labels' : 'labels';
			const traefik = this.up.find((one) => one.name === proxy)!;
			const { cause, detail = facts.detail } = yield* this.routes.explain(copy, service, traefik, failure);
			this.findings.push(finding(cause, 'warning', file.lineOf(name, keys), { ...facts, detail }));
		} else if (failure?.why === 'not listening') {
			const level = image.knows === 'program' && image.database === undefined && !service.isTool ? 'error' : 'warning';
			const { ports, deploy } = service.config;
			const isLabel =
				!ports && [...(deploy?.labels?.keys() ?? [])].some((key) => /^traefik\..*\.server\.port$/i.test(key));
			this.findings.push(finding(isLabel ? 'wrongPortLabel' : 'wrongPort', level, file.lineOf(name, 'ports'), facts));
		} else this.findings.push(finding('badAnswer', 'warning', file.lineOf(name), facts));
	}
}

/** Maps a scheduler error message to the finding's cause and the path of the relevant key in the stack file. */
export function whyWaiting(message: string, otherwise: Cause): [Cause, keys: string] {
	if (message.includes('insufficient resources')) return ['noRoom', 'deploy.resources.reservations'];
	if (message.includes('port already in use')) return ['portTaken', 'ports'];
	if (message.includes('max replicas')) return [otherwise, 'deploy.placement.max_replicas_per_node'];
	return [otherwise, 'deploy.placement.constraints'];
}

/** Returns the output of the task's health check if `isUnhealthy`, and otherwise the end of its container's log. */
export function* outputOf(copy: SwarmCopy, task: TaskSummary, isUnhealthy: boolean): Steps<string> {
	const id = task.containerId.slice(0, 12);
	const line = isUnhealthy
		? `docker inspect --format '{{range .State.Health.Log}}{{println .Output}}{{end}}' ${id}`
		: `docker logs --tail 20 ${id} 2>&1`;
	const { code, stdout } = yield* copy.run(line, copy.nodeOf(task));
	return code === 0 ? stdout : '';
}

const linesOf = (text: string): string[] => text.split('\n').flatMap((line) => line.trim() || []);
const lastLine = (text: string): string => linesOf(text).at(-1) ?? '';

/** Returns the first log line that looks like an error, or else the last line. */
const errorLineOf = (log: string): string =>
	linesOf(log).find((line) => /error|fatal|emerg|alert|can't/i.test(line)) ?? lastLine(log);
