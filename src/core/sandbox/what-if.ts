// Does something to a machine of a copy, and reports what follows.
import { AFTERMATH_MS } from '../lesson/report/list-trials.ts';
import { reactionsIn } from '../lesson/report/outcomes.ts';
import type { Take, TestLog } from '../lesson/report/test-log.ts';
import type { TestTrial, TimedOutcome } from '../lesson/report/trial.ts';
import type { Play } from '../lesson/run/player.ts';
import type { WorldMachines } from '../lesson/run/world-machines.ts';
import { takeSnapshot, type Snapshot } from '../lesson/snapshot/snapshot.ts';
import { reachableManagers } from '../view/machine-access.ts';
import { runningContainers } from '../view/running.ts';
import { parseVisitorsArgs } from '../world/outside/visitors-args.ts';
import { BAD_NEWS, type Answer, type Consequence, type Question } from './answer.ts';
import { ServiceWatch } from './service-watch.ts';
import { Traffic } from './traffic.ts';

/** How long visitors come before anything happens, in virtual ms, to find the sites that work. */
const WARM_UP_MS = 3500;
/**
 * The least and the most virtual ms that the copy runs afterwards. A reboot takes 30 s, and a new leader waits just as
 * long for a node that it hasn't heard from.
 */
const WATCH_MS = { least: 60_000, most: 180_000 };
/** How long everything has to work, in virtual ms, before the copy stops early. */
const CALM_MS = 10_000;
const POLL_MS = 500;

/** It's destructive, so pass the machines of a copy. */
export function* whatIf(question: Question, machines: WorldMachines, log: TestLog): Play<Answer> {
	const world = machines.inside;
	const { sim, view } = world;
	const { machine } = question;
	const traffic = new Traffic(world);
	const sites = yield* workingSites(traffic, machines);
	const before = takeSnapshot(view);
	const services = new ServiceWatch(machines, machine, before);
	yield* services.countKeys();
	const ownContainers = (): string[] =>
		runningContainers(view.machine(machine)).flatMap(({ name, taskId }) => (taskId ? [] : name));
	const containers = ownContainers();
	const isManager = view.managers().includes(machine);

	log.follow({ sim, view });
	// The film begins with the millisecond before the deed.
	yield* machines.wait(1);
	const from = sim.now;
	const error = yield* cause(question, machines);
	const quorum = { lostMs: 0, electionMs: 0 };
	let now = before;
	for (let calmSince = from; !error && sim.now < from + WATCH_MS.most; yield) {
		yield* machines.wait(POLL_MS);
		now = takeSnapshot(view);
		if (!hasMajority(machines)) quorum.lostMs += POLL_MS;
		else if (!now.swarm.quorum) quorum.electionMs += POLL_MS;
		const isCalm = now.swarm.quorum && services.areBack(now) && sites.every((one) => traffic.isServed(one, CALM_MS));
		if (!isCalm) calmSince = sim.now;
		if (sim.now >= Math.max(from + WATCH_MS.least, calmSince + CALM_MS)) break;
	}

	const take = log.decisive(false)!;
	const stopped = containers.filter((name) => !ownContainers().includes(name));
	const all: Consequence[] = error
		? [{ kind: 'refused', error }]
		: [
				...(isManager && before.swarm.quorum ? [quorumNews(now, quorum)] : []),
				...(yield* services.consequences(take.events, now)),
				...(stopped.length > 0 ? [{ kind: 'containers' as const, names: stopped }] : []),
				...requestNews(traffic, sites, from)
			];
	const consequences = [
		...BAD_NEWS.flatMap((kind) => all.filter((one) => one.kind === kind)),
		...all.filter(({ kind }) => !BAD_NEWS.includes(kind))
	];
	return { consequences, trial: trialOf(question, take, from, consequences) };
}

/** Sends visitors to each published port that has none, and returns the sites that serve theirs. */
function* workingSites(traffic: Traffic, machines: WorldMachines): Play<string[]> {
	const { cluster } = machines;
	const visited = [...cluster.visitors.values()].flatMap(({ site, everyMs }) => {
		const stream = everyMs > 0 && parseVisitorsArgs([site]);
		return stream && stream.type === 'on' ? stream.url.port : [];
	});
	const published = Object.values(takeSnapshot(cluster).services).flatMap(({ ports }) => ports);
	const added = [...new Set(published)].filter((port) => port > 0 && !visited.includes(port));
	for (const port of added) traffic.start(port);
	if (added.length + visited.length > 0) yield* machines.wait(WARM_UP_MS);
	// A port that isn't a website's would only fill the film with errors.
	for (const port of added) if (!traffic.isServed(port, WARM_UP_MS)) traffic.stop(String(port));
	return traffic.sites.filter((site) => traffic.isServed(site, WARM_UP_MS));
}

/** Returns the error, if the machine or Docker has refused. */
function* cause({ machine, mishap }: Question, machines: WorldMachines): Play<string | undefined> {
	if (mishap === 'powerOff') return yield* machines.fault(`power off ${machine}`);
	if (mishap === 'reboot') return void (yield* machines.run({ node: machine, text: 'reboot' }));
	const { cluster } = machines;
	const node = reachableManagers(cluster)[0] ?? cluster.managers()[0] ?? machine;
	const text = `docker node update --availability drain ${cluster.machine(machine).nodeId}`;
	const { code, stderr } = yield* machines.run({ node, text });
	return code === 0 ? undefined : stderr.trim();
}

/** Returns true if most managers are running, whether or not they've elected a leader yet. */
function hasMajority({ cluster }: WorldMachines): boolean {
	const managers = cluster.managers();
	const running = managers.filter(
		(name) => cluster.rafts.get(name)?.role !== 'stopped' && !cluster.machine(name).paused
	);
	return running.length > managers.length / 2;
}

function quorumNews(now: Snapshot, { lostMs, electionMs }: { lostMs: number; electionMs: number }): Consequence {
	if (!now.swarm.quorum) return { kind: 'noQuorum' };
	return lostMs > 0 ? { kind: 'quorumGap', ms: lostMs + electionMs } : { kind: 'quorum', electionMs };
}

function requestNews(traffic: Traffic, sites: readonly string[], from: number): Consequence[] {
	const silent = sites.filter((site) => !traffic.isServed(site, CALM_MS));
	const visits = sites.flatMap((site) => (silent.includes(site) ? [] : traffic.since(site, from)));
	const times = visits.flatMap(({ t, failure }) => (failure ? t : []));
	const ms = times.length > 0 ? Math.max(...times) - Math.min(...times) : 0;
	if (silent.length > 0 && times.length === 0) return [{ kind: 'silent', sites: silent }];
	return [
		...(silent.length > 0 ? [{ kind: 'silent' as const, sites: silent }] : []),
		...(visits.length > 0 ? [{ kind: 'requests' as const, failed: times.length, ms }] : [])
	];
}

function trialOf({ machine, mishap }: Question, take: Take, from: number, news: readonly Consequence[]): TestTrial {
	const { now } = take.runner.sim;
	const back = take.events.findLast((one) => one.type === 'machine' && one.where === machine && one.power === 'off');
	const on = back && take.events.find((one) => one.seq > back.seq && one.type === 'machine' && one.where === machine);
	const moments: TimedOutcome[] = [
		...reactionsIn(take, { from, to: now }),
		...(on ? [{ kind: 'restored' as const, machines: [machine], afterMs: on.t - from }] : [])
	].sort((a, b) => a.afterMs - b.afterMs);
	const isAboutQuorum = ['noQuorum', 'quorumGap'].includes(news[0]?.kind ?? '') && take.managers.length > 1;
	return {
		deeds: [{ kind: mishap, names: [machine] }],
		isInTurn: false,
		verdict: 'tried',
		outcomes: moments,
		moments,
		from,
		to: Math.min(now, from + (moments.at(-1)?.afterMs ?? 0) + AFTERMATH_MS),
		lastSeq: take.events.at(-1)?.seq ?? 0,
		diagram: isAboutQuorum ? 'raft' : 'replicas'
	};
}
