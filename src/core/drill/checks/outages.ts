import { TrafficMonitor } from './traffic-monitor.ts';
import type { SwarmCopy, Steps } from './swarm-copy.ts';
import { DataMarkers } from './data-markers.ts';
import { whyWaiting } from './deploy.ts';
import { attachAssumptions } from './attach-assumptions.ts';
import { finding, hasErrors, outcome, type Cause, type DrillFinding, type Level, type Run } from '../report.ts';
import type { Service } from '../stack/services.ts';
import { hasFailed, isWaiting, settle } from './settle.ts';
import { hasOwnSite, sitesNeeding } from '../stack/sites.ts';
import { DowntimeTracker, type DeployedStack } from './deployed-stack.ts';

/** Enough time for the managers to elect a leader and mark an unresponsive node as down. */
const NODE_DOWN_TIMEOUT_MS = 60_000;
const ELECTION_MS = 40_000;
const EVERY_MS = 1500;
const RECOVER_MS = 6000;

/**
 * Chooses the nodes to power off, and maps each to the services that it tests. Prefers the node with most of a
 * service's tasks, and uses as few nodes as possible.
 */
export function nodesToCut(copy: SwarmCopy, services: readonly Service[]): Map<string, Service[]> {
	const cuts = new Map<string, Service[]>();
	const leader = copy.view.leader()?.machine;
	const nodesOf = ({ name }: Service): string[] => copy.running(name).map((task) => copy.nodeOf(task));
	for (const service of [...services].sort((a, b) => nodesOf(a).length - nodesOf(b).length)) {
		const nodes = nodesOf(service);
		// Avoid nodes that run another service's only task, because that outage would distort this service's test.
		const harms = (node: string): boolean =>
			nodes.length > 1 && services.some((other) => other.runsAlone && nodesOf(other).includes(node));
		const worth = (node: string): number =>
			-3 * Number(harms(node)) +
			4 * nodes.filter((other) => other === node).length +
			2 * Number(cuts.has(node)) +
			Number(node !== leader);
		const [node] = [...nodes].sort((a, b) => worth(b) - worth(a));
		if (node !== undefined) cuts.set(node, [...(cuts.get(node) ?? []), service]);
	}
	return cuts;
}

/** Observes how services recover from the failure of a node that runs their tasks. */
class NodeOutage {
	private readonly marks: DataMarkers[];
	private readonly replicas: number[];
	private readonly gaps: DowntimeTracker;
	private readonly from: number;
	/** The services whose running tasks are all on the failing node. */
	private readonly onlyThere: Service[];

	constructor(
		private readonly stage: DeployedStack,
		private readonly node: string,
		private readonly victims: readonly Service[]
	) {
		const { copy } = stage;
		this.marks = victims.map((service) => new DataMarkers(copy, service));
		this.replicas = victims.map(({ name }) => copy.running(name).length);
		this.from = copy.now;
		this.gaps = new DowntimeTracker(copy, victims);
		this.onlyThere = stage.services.filter(({ name }) =>
			copy.running(name).every((task) => copy.nodeOf(task) === node)
		);
	}

	/** Waits until Swarm has recovered as far as it can. Returns each affected service's downtime and findings. */
	*follow(traffic: TrafficMonitor): Steps<{ seconds: number; findings: DrillFinding[] }[]> {
		const { stage, node, victims, gaps } = this;
		const { copy, file } = stage;
		const { nodeId } = copy.view.machine(node);
		const isDown = (): boolean => copy.view.bestStore()?.nodes.get(nodeId)?.state === 'down';
		const wasNoticed = victims.length > 0 && (yield* copy.until(isDown, NODE_DOWN_TIMEOUT_MS));
		if (wasNoticed) {
			yield* copy.wait(1000);
			yield* settle(copy, victims);
		}
		yield* traffic.recover(RECOVER_MS);
		gaps.stop();
		traffic.close();
		return victims.map((service, i) => {
			const { name } = service;
			const seconds = gaps.seconds(service);
			const findings = attachAssumptions(stage.setup, this.marks[i]!.lost(file));
			const isBack = copy.running(name).length > 0;
			// If this service's tasks are failing and another service ran only on the failed node, assume that this service
			// depends on it.
			const other = this.onlyThere.find((one) => one !== service)?.name;
			const hasFallen = seconds > 0 && copy.tasks(name).some((task) => hasFailed(task) && task.stateAt >= this.from);
			if (other !== undefined && hasFallen && wasNoticed) {
				const facts = { service: name, node, name: other };
				return { seconds, findings: [...findings, finding('needsOther', 'warning', file.lineOf(name), facts)] };
			}
			const weakness = isBack ? whyDown(service, seconds, this.replicas[i]!) : whyNotBack(stage, service, wasNoticed);
			if (weakness && !hasErrors(findings)) {
				const [cause, level, keys] = weakness;
				findings.push(
					...attachAssumptions(stage.setup, [
						finding(cause, level, file.lineOf(name, keys), { service: name, node, seconds })
					])
				);
			}
			return { seconds, findings };
		});
	}

	/**
	 * Checks for data loss if the outage left the swarm without a leader. No tasks can move in that state, so this
	 * restarts the node and drains it instead.
	 */
	*drain(): Steps<DrillFinding[]> {
		const { stage, node, victims } = this;
		const { copy, file, setup } = stage;
		const hasData = victims.some(({ data }) => data.some(({ type }) => type !== 'anonymous'));
		if (copy.view.leader() || !hasData || copy.world.machines.length === 1) return [];
		copy.world.fault(`power on ${node}`);
		yield* copy.until(() => copy.view.leader() !== undefined, NODE_DOWN_TIMEOUT_MS);
		yield* copy.wait(RECOVER_MS);
		yield* copy.run(`docker node update --availability drain ${node}`);
		yield* copy.wait(RECOVER_MS);
		yield* settle(copy, victims);
		return attachAssumptions(
			setup,
			this.marks.flatMap((marks) => marks.lost(file))
		);
	}
}

/** Powers off a node, and returns one test run for each of the `victims`. */
export function* powerCut(stage: DeployedStack, node: string, victims: readonly Service[]): Steps<Run[]> {
	const { copy, services } = stage;
	const from = copy.now;
	const sitesOf = (service: Service): DeployedStack['sites'] => sitesNeeding(service, stage.sites, services);
	const traffic = yield* TrafficMonitor.start(copy, [...new Set(victims.flatMap(sitesOf))], EVERY_MS);
	const loss = new NodeOutage(stage, node, victims);
	yield* copy.wait(2000);
	copy.world.fault(`power off ${node}`);
	const results = yield* loss.follow(traffic);
	const visits = victims.map((service) => traffic.summary(sitesOf(service)));
	for (const found of yield* loss.drain())
		results[victims.findIndex(({ name }) => name === found.service)]!.findings.push(found);
	const recording = copy.world.recording();
	return victims.map((service, i): Run => {
		const { seconds, findings } = results[i]!;
		return {
			type: 'power',
			service: service.name,
			outcome: findings.length > 0 ? undefined : outcome(seconds > 0 ? 'cameBack' : 'keptRunning', { node, seconds }),
			findings,
			visits: visits[i]!,
			recording,
			from,
			stopped: node
		};
	});
}

/** Stops Docker on the leader. */
export function* stopLeader(stage: DeployedStack): Steps<Run> {
	const { copy, sites, services, file } = stage;
	const from = copy.now;
	const old = copy.view.leader()?.machine ?? '';
	const traffic = yield* TrafficMonitor.start(copy, sites, EVERY_MS);
	const victims = services.filter(({ name }) => copy.running(name).every((task) => copy.nodeOf(task) === old));
	const loss = new NodeOutage(stage, old, victims);
	yield* copy.wait(2000);
	const stopped = copy.now;
	copy.world.fault('stop leader');
	const leader = (): string => copy.view.leader()?.machine ?? old;
	const hasLeader = yield* copy.until(() => leader() !== old, ELECTION_MS);
	const seconds = Math.round((copy.now - stopped) / 1000);
	const findings = hasLeader
		? (yield* loss.follow(traffic)).flatMap((result) => result.findings)
		: [finding('noLeader', 'warning', file.lineOf(''), { node: old })];
	return {
		type: 'leader',
		service: '',
		outcome: hasLeader ? outcome('tookOver', { node: leader(), seconds }) : undefined,
		findings,
		visits: traffic.summary(),
		recording: copy.world.recording(),
		from,
		stopped: old
	};
}

type Diagnosis = [Cause, Level, keys: string];

/** Diagnoses a service's temporary outage. This is at most a warning, because Swarm recovered by itself. */
function whyDown({ runsAlone }: Service, seconds: number, replicas: number): Diagnosis | undefined {
	if (seconds === 0 || runsAlone) return undefined;
	return replicas === 1 ? ['oneReplica', 'warning', 'deploy.replicas'] : ['oneNode', 'warning', 'deploy.placement'];
}

function whyNotBack({ copy, sites }: DeployedStack, service: Service, hasLeader: boolean): Diagnosis {
	const { name, config, data, isTool } = service;
	const isMissed = !isTool && hasOwnSite(service, sites);
	if (!hasLeader) return ['noLeader', 'warning', ''];
	const waiting = copy.tasks(name).find(isWaiting)?.err;
	const keys = whyWaiting(waiting ?? '', 'noNode')[1];
	if (waiting === undefined && !service.isGlobal)
		return ['notReplaced', isMissed && config.deploy?.restart_policy ? 'error' : 'warning', 'deploy.restart_policy'];
	// Anonymous volumes don't justify pinning the service, because a new task won't get them back even on the same node.
	if (data.length > 0 && data.every(({ type }) => type === 'anonymous')) return ['nowhereElse', 'warning', keys];
	if (data.length > 0) return ['staysWithData', 'warning', keys];
	// A service with bind mounts or host ports may be pinned on purpose. Only report an error if it has neither, and has
	// several replicas.
	const isTied =
		config.volumes?.some(({ type }) => type === 'bind') || config.ports?.some(({ mode }) => mode === 'host');
	return ['nowhereElse', isTied || !isMissed || (config.deploy?.replicas ?? 1) === 1 ? 'warning' : 'error', keys];
}
