import type { ConnectionLeg, ContainerEndpoint, Journey, Leg } from '../sim/net/journey.ts';
import type { Net } from '../sim/net/net.ts';
import { filterPacket, lastNumberIn } from '../sim/net/packet.ts';
import type { FirewallVerdict, Hop, HopFailure, Party, ServiceSummary, TraceEvent } from '../trace-events.ts';
import type { ClusterView } from '../view/cluster.ts';
import { memoized } from '../sim/memo.ts';

/** Ports of the Docker API and NFS. Traffic to them isn't reported as an application request. */
const IGNORED_PORTS = /^tcp\/(2375|2376|2049|111)$/;
const HOPS_MAX = 16;
const TEXT_MAX = 60;
const URL_MAX = 200;

/** Emits a trace event with the path that a request took and the hop where it failed, if any. */
export function reportJourney(journey: Journey, net: Net, view: ClusterView): void {
	const legs = legsOf(journey).map((leg) => withContainer(leg, view));
	const [first] = legs;
	if (!first) return;
	const { by, visit, isOver } = journey;
	const all = legs.map((leg, i): Hop => {
		const hop = hopOf(leg, view);
		if (by === 'command' && journey.url === '' && 'state' in leg) hop.isAnswered ||= leg.state === 'connected';
		const firewall = 'state' in leg ? verdictOn(leg, by) : undefined;
		if (firewall) hop.firewall = firewall;
		// A published port only forwards the request, so attribute any failure to the next hop.
		const isPassedOn = leg.kind === 'machine' && legs[i + 1]?.rule !== undefined;
		const failure = isOver && !isPassedOn ? failureOfLeg(leg, hop, net, view) : undefined;
		return failure ? { ...hop, failure } : hop;
	});
	const hops: Hop[] = [];
	let keys: string[] = [];
	for (const hop of all) {
		const key = keyOf(hop);
		const known = keys.indexOf(key);
		if (known >= 0) hops[known] = hop;
		else if (keys.length < HOPS_MAX) {
			keys.push(key);
			hops.push(hop);
		}
	}
	const { from, name, status, isAnswered } = hops[0]!;
	const { question = '', answer = '', state = '' } = 'state' in first ? first : {};
	const isThrough = isAnswered || (by === 'program' && state === 'connected');
	const isFine =
		status > 0
			? status < 400 && !hops.some(({ failure }) => failure === 'too large')
			: isThrough && !hops.at(-1)!.failure;
	let failedAt: number | undefined;
	if (isOver && !(visit?.isServed ?? isFine)) {
		const cut = all.findLast((_, i) => i < HOPS_MAX && 'isCut' in legs[i]!);
		failedAt = markFailedHop(hops, cut && keyOf(cut));
		// Recompute the keys, because they include the failure that was just marked.
		keys = hops.map(keyOf);
	}
	const url = shownUrl(journey.url);
	const host = hostIn(question) ?? /\/\/([^/:]+)/.exec(url)?.[1] ?? name;
	const site = visit?.site ?? '';
	const way = `${by}|${site}|${host}|${failedAt ?? ''}|${keys.join('|')}`;
	const event = {
		type: 'journey',
		way,
		count: isOver ? (view.journeys.ways.get(way)?.count ?? 0) + 1 : 0,
		by,
		from,
		url,
		host,
		site,
		hops
	} as Extract<TraceEvent, { type: 'journey' }>;
	if (journey.entry) event.entry = journey.entry;
	if (failedAt !== undefined) event.failedAt = failedAt;
	if (failedAt !== undefined && isLeftToLogs(hops[failedAt]!, status, view)) event.isLeftToLogs = true;
	const idle = failedAt !== undefined && idleServiceAt(hops[failedAt]!, view);
	if (idle) event.idleService = idle;
	event.status = status;
	event.text = status > 0 ? summarizeResponse(answer) : '';
	event.ms = net.sim.now - journey.startedAt;
	journey.report = event;
	net.sim.trace.emit(event);
}

function idleServiceAt({ failure, port }: Hop, view: ClusterView): string | undefined {
	const store = view.bestStore();
	if (failure !== 'closed' || !store) return undefined;
	const service = [...store.services.values()].find(({ ports }) => ports.some(({ published }) => published === port));
	const isRunning = [...store.tasks.values()].some(
		({ serviceId, state, desired }) => serviceId === service?.id && state === 'running' && desired === state
	);
	return isRunning ? undefined : service?.name;
}

/**
 * True if a lesson should hide the cause of a 500 response until the learner has read the logs. Applies when an
 * application uses a wrong backend address.
 */
function isLeftToLogs({ from, failure }: Hop, status: number, { step, commands }: ClusterView): boolean {
	const hasWrongAddress = from.kind === 'container' && (failure === 'unknown name' || failure === 'overlap');
	return (
		hasWrongAddress &&
		status === 500 &&
		step.number > 0 &&
		!commands.some(({ line, code }) => code !== 1 && / logs /.test(line))
	);
}

/** Returns the connections to report. If a simulated visitor was redirected, only the final request is included. */
function legsOf({ legs, by, publicNames }: Journey): Leg[] {
	if (IGNORED_PORTS.test(legs[0]?.key ?? '')) return [];
	const start = by === 'visitor' ? legs.findLastIndex(({ from }) => from === legs[0]!.from) : 0;
	return legs
		.slice(start)
		.filter((leg) => (leg.kind === 'unknown name' ? !publicNames.includes(leg.name) : !IGNORED_PORTS.test(leg.key)));
}

/** Adds the container's name to a leg that only has its address, as when a machine connects to its own bridge. */
function withContainer(leg: Leg, view: ClusterView): Leg {
	if (leg.kind !== 'container' || leg.name !== '') return leg;
	const containers = [...view.machine(leg.machine).containers.values()];
	const found = containers.findLast(({ bridges }) => bridges?.some(({ address }) => address === leg.asked));
	const taskId = found?.taskId ?? '';
	return { ...leg, taskId, name: view.bestStore()?.tasks.get(taskId)?.name ?? found?.name ?? leg.asked! };
}

const shownUrl = memoized((url: string): string => url.replace(/\/\/[^/]*@/, '//').slice(0, URL_MAX));
const hostIn = memoized((question: string): string | undefined => /^host: *([^\s:]{1,200})/im.exec(question)?.[1]);
const serviceOf = memoized((task: string): string => task.replace(/\.[^.]*$/, ''));

const idOf = (party: Party | undefined): string => (party ? party.taskId || `${party.name}@${party.machine}` : '');

const keyOf = ({ from, to, service, name, port, status, failure }: Hop): string =>
	`${idOf(from)} ${to ? idOf(to) : service} ${name} ${port} ${status} ${failure ?? ''}`;

/** Returns the title of the page in an HTTP response, or its first line if it has no title. */
function summarizeResponse(answer: string): string {
	return summarizeBody(answer.slice(answer.indexOf('\r\n\r\n') + 4, 2000));
}

const summarizeBody = memoized((body: string): string =>
	((/<(?:title|h1)>([^<]+)/i.exec(body) ?? /(\S.*)/.exec(body))?.[1] ?? '').trim().slice(0, TEXT_MAX)
);

function hopOf(leg: Leg, view: ClusterView): Hop {
	const { rule, order } = leg;
	const to = 'state' in leg ? partyOf(leg.kind === 'container' ? leg : leg.machine, view) : undefined;
	const from = partyOf(leg.sender ?? leg.from, view);
	const hop = (to ? { from, to } : { from }) as Hop;
	hop.service = to?.service ?? (leg.kind === 'no task' ? leg.service : (targetService(leg, from, view)?.name ?? ''));
	if (rule) hop.rule = rule;
	hop.name = rule ? '' : (leg.asked ?? to?.name ?? '');
	hop.port = lastNumberIn(leg.key);
	if (order) hop.order = order;
	hop.isAnswered = 'state' in leg && leg.state === 'answered';
	hop.status = 'state' in leg ? leg.status : 0;
	return hop;
}

function partyOf(who: ContainerEndpoint | string, view: ClusterView): Party {
	if (typeof who === 'string') {
		const isInside = view.machines.has(who);
		return { kind: isInside ? 'machine' : 'outside', name: who, machine: isInside ? who : '', taskId: '', service: '' };
	}
	const { name, machine, taskId } = who;
	// A standalone container on an overlay network has a network attachment task, but no service.
	const service = taskId === '' || view.bestStore()?.tasks.get(taskId)?.connects ? '' : serviceOf(name);
	return { kind: 'container', name, machine, taskId: service && taskId, service };
}

/**
 * Finds the service that a failed connection was addressed to. If several stacks use the same name, prefers the
 * sender's stack.
 */
function targetService(leg: Leg, from: Party, view: ClusterView): ServiceSummary | undefined {
	const store = view.bestStore();
	if (!store) return undefined;
	const services = [...store.services.values()];
	if (leg.kind === 'no route') {
		const task = [...store.tasks.values()].findLast(({ networks }) =>
			networks?.some(({ address }) => address === leg.address)
		);
		return services.find(
			({ id, networks }) => id === task?.serviceId || networks?.some(({ vip }) => vip === leg.address)
		);
	}
	const wanted = leg.asked?.replace(/^tasks\./, '') ?? '';
	const named = services.filter(
		({ name, networks }) => name === wanted || networks?.some(({ aliases }) => aliases.includes(wanted))
	);
	const own = named.find(({ name }) => name.split('_')[0] === from.service.split('_')[0]);
	return own ?? (named.length === 1 ? named[0] : undefined);
}

function verdictOn({ flow, stoppedBy, state }: ConnectionLeg, by: Journey['by']): FirewallVerdict | undefined {
	if (!flow) return undefined;
	const { client, server, protocol } = flow;
	const rule =
		state === 'answered'
			? undefined
			: (stoppedBy ?? filterPacket({ flow }, false) ?? filterPacket({ flow, isReply: true }, false));
	const verdict = (
		{ host, card }: typeof server,
		action: FirewallVerdict['action'],
		chain: string
	): FirewallVerdict => ({ machine: host.machine, action, chain, card, protocol, port: server.port });
	if (!rule) {
		const isPublic = server.host.firewall.isUsed && server.address === server.host.publicAddress;
		return isPublic && by !== 'visitor'
			? verdict(
					server,
					'pass',
					server.inside
						? 'DOCKER-USER'
						: server.host.firewall.chainOf(server.host.firewall.chains.get('INPUT')!.policy!)!
				)
			: undefined;
	}
	const action = rule.target === 'REJECT' ? 'reject' : 'drop';
	for (const end of [server, client]) {
		const chain = end.host.firewall.chainOf(rule);
		if (chain) return verdict(end, action, chain);
	}
	return undefined;
}

function failureOfLeg(leg: Leg, hop: Hop, net: Net, view: ClusterView): HopFailure | undefined {
	if (hop.firewall && hop.firewall.action !== 'pass') return 'unreachable';
	if ('state' in leg) return failureOfConnection(leg, net, view);
	if (leg.kind === 'no route' && leg.isOverlap) return 'overlap';
	const meant = leg.kind === 'no task' ? undefined : targetService(leg, hop.from, view);
	if (!meant) return leg.kind;
	const shared = (meant.networks ?? []).filter(({ id }) => leg.networks?.includes(id));
	if (shared.length === 0) return 'no common network';
	const tasks = [...view.bestStore()!.tasks.values()];
	return tasks.some(({ serviceId, state }) => serviceId === meant.id && state === 'running') ? leg.kind : 'no task';
}

function failureOfConnection(leg: ConnectionLeg, net: Net, view: ClusterView): HopFailure | undefined {
	const { from, machine, key, state, refusal } = leg;
	if (leg.isTooLarge) return 'too large';
	if (refusal || state === 'answered') return refusal;
	if (leg.hasCertificate && leg.question === undefined && !leg.isCut) return 'certificate';
	const there = view.machines.get(machine);
	if (!net.canReach(from, machine) || there?.paused || (!leg.flow && net.blockingRule(from, machine, key)))
		return 'unreachable';
	if (leg.kind === 'machine') return state === 'refused' ? 'closed' : undefined;
	const container = [...(there?.containers.values() ?? [])].find(
		({ taskId, name }) => name === leg.name || (taskId !== '' && taskId === leg.taskId)
	);
	if (container?.state !== 'running' && container?.state !== 'paused') return 'ended';
	return state === 'refused' ? 'not listening' : undefined;
}

/**
 * Marks the hop that caused a request to fail, and returns its index. Prefers the deepest hop, since a proxy's 502 is
 * only a symptom.
 * @param cut the key of the last hop whose receiver closed the connection
 */
function markFailedHop(hops: Hop[], cut: string | undefined): number {
	const obstacle = hops.findLastIndex(({ failure }) => failure);
	if (obstacle >= 0) return obstacle;
	const { status } = hops[0]!;
	const silent = hops.findLastIndex((hop) => (cut ? keyOf(hop) === cut : !hop.isAnswered));
	const isSilent = silent >= 0 && (status === 0 || status >= 502);
	const at = isSilent ? silent : hops.findLastIndex((hop) => hop.status === status);
	hops[at]!.failure = isSilent ? 'no answer' : status >= 400 ? 'status' : 'content';
	return at;
}
