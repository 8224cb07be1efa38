// Facts about machines, nodes and the swarm as a whole.
import type { Snapshot } from '../../snapshot/snapshot.ts';
import type { GoalAttempt } from '../attempt.ts';
import type { Want } from '../false-parts.ts';
import type { Availability, GoalFact, MachineState } from '../goal-fact.ts';
import { countFor, isChanged, isMet, mayTellResult, needing, textFor, valueAt } from './wants.ts';

const ENTRIES = ['docker swarm init', 'docker swarm join'];

const is = (name: string, state: MachineState): GoalFact => ({ kind: 'machine', name, is: state });

/** Says what keeps a machine from running Docker. */
function outage({ now, view }: GoalAttempt, name: string): GoalFact | undefined {
	const machine = now.machines[name];
	if (view.machines.get(name)?.isRebooting) return { kind: 'waiting', on: 'booting', name };
	if (machine?.powered === false) return is(name, 'off');
	if (machine?.up === false) return is(name, 'noDocker');
	return machine?.installed === false ? is(name, 'notInstalled') : undefined;
}

/** Says what keeps a machine from being a ready node. Returns undefined if it is one. */
export function machineFact(attempt: GoalAttempt, name: string): GoalFact | undefined {
	const { machines, nodes, swarm } = attempt.now;
	const [machine, node] = [machines[name], nodes[name]];
	const trouble = outage(attempt, name);
	if (!machine || trouble) return trouble;
	if (machine.swarm === 'inactive') return is(name, 'outside');
	if (machine.swarm === 'locked') return is(name, 'locked');
	if (node?.id !== machine.node) {
		const isFounder =
			attempt.now.programs.findLast((one) => one.machine === name && one.code === 0 && ENTRIES.includes(one.name))
				?.name === ENTRIES[0];
		if (isFounder && swarm.leader !== name) return is(name, 'inOtherSwarm');
		return machine.swarm === 'active' ? { kind: 'waiting', on: 'booting', name } : is(name, 'joining');
	}
	if (node.state === 'ready' && machine.swarm === 'active') return undefined;
	return swarm.split ? is(name, 'down') : { kind: 'waiting', on: 'booting', name };
}

const managersIn = ({ now: { nodes } }: GoalAttempt): string[] =>
	Object.keys(nodes).filter((name) => nodes[name]!.role === 'manager');

/** Says why the swarm has no working leader. */
export function leaderFact(attempt: GoalAttempt): GoalFact {
	const { machines, swarm } = attempt.now;
	const managers = managersIn(attempt);
	if (!Object.values(machines).some((machine) => machine.swarm !== 'inactive')) return { kind: 'swarm', is: 'missing' };
	const voters = managers.filter(
		(name) => machines[name]?.up && !['locked', 'inactive'].includes(machines[name].swarm)
	);
	const sides = swarm.split ? attempt.view.partition : [voters];
	const mayElect =
		managers.length === 0 ||
		sides.some((side) => voters.filter((name) => side.includes(name)).length > managers.length / 2);
	return mayElect ? { kind: 'waiting', on: 'election', name: '' } : { kind: 'swarm', is: 'leaderless' };
}

/** Says what keeps some nodes from being ready, or their managers from reaching each other. */
export function unready(attempt: GoalAttempt, names = Object.keys(attempt.now.nodes)): GoalFact {
	const { quorum, split } = attempt.now.swarm;
	const facts = names.flatMap((name) => machineFact(attempt, name) ?? []);
	if (split) return { kind: 'swarm', is: 'split' };
	return (
		facts.find(({ kind }) => kind !== 'waiting') ??
		(quorum ? (facts[0] ?? { kind: 'waiting', on: 'managers', name: '' }) : leaderFact(attempt))
	);
}

function roleFact(attempt: GoalAttempt, name: string, role: 'manager' | 'worker'): GoalFact {
	const other = role === 'manager' ? 'worker' : 'manager';
	if (!attempt.now.swarm.active) return { kind: 'swarm', is: 'missing' };
	return (
		machineFact(attempt, name) ??
		(attempt.now.nodes[name]?.role === role ? { kind: 'waiting', on: 'role', name } : is(name, other))
	);
}

/** In a challenge, a state that the learner hasn't touched may be the cause that they're looking for. */
const ifKnown = (attempt: GoalAttempt, path: string[], fact: GoalFact): GoalFact | undefined =>
	mayTellResult(attempt) || isChanged(attempt, path) ? fact : undefined;

function containerFact({ view, now }: GoalAttempt, machine: string, want?: Want): GoalFact | undefined {
	if (want?.op !== 'has' && want?.op !== 'lacks') return undefined;
	const [name, isRunning] = [String(want.value), want.op === 'lacks'];
	const containers = [...view.machines.get(machine)!.containers.values()];
	const isOfTask = containers.some((one) => one.taskId !== '' && one.name.startsWith(name));
	const isStopping = isRunning && isOfTask && !now.tasks.some((task) => task.running && name.startsWith(task.name));
	return isStopping
		? { kind: 'waiting', on: 'leaving', name: machine }
		: { kind: 'container', name, machine, isRunning };
}

function firewallFact(
	{ now, before, secrecy }: GoalAttempt,
	machine: string,
	are: 'closed' | 'exposed',
	want?: Want
): GoalFact | undefined {
	const ports = want?.op === 'lacks' ? [String(want.value)] : now.machines[machine]![are];
	// Which port matters is the puzzle itself, so only a step that shows its rules may name it.
	const old = before.machines[machine];
	const mayName = secrecy === 'shown' || (old?.firewall && ports.every((port) => !old[are].includes(port)));
	return mayName && ports.length > 0 && want?.op !== 'has' ? { kind: 'firewall', machine, ports, are } : undefined;
}

type Explain = (attempt: GoalAttempt, name: string, want: Want | undefined, key?: string) => GoalFact | undefined;
/** Has a row for each field but the wordless ones, so that the compiler reports a new field. */
type Table<Owner, Wordless extends keyof Owner> = Readonly<Record<Exclude<keyof Owner, Wordless>, Explain>>;
type Machine = Snapshot['machines'][string];

const isWanted = (want: Want | undefined): boolean => textFor(want) === 'true';

/** `goal-facts.ts` explains `ports`. */
const MACHINES: Table<
	Machine,
	| 'since'
	| 'stops'
	| 'node'
	| 'containers'
	| 'programs'
	| 'ports'
	| 'hostPorts'
	| 'images'
	| 'blocked'
	| 'logDriver'
	| 'era'
	| 'volumes'
> = {
	up: (attempt, name, want) => (isWanted(want) ? outage(attempt, name) : is(name, 'on')),
	installed: (attempt, name, want) => (isWanted(want) ? outage(attempt, name) : undefined),
	powered: (attempt, name, want) =>
		isWanted(want) ? outage(attempt, name) : is(name, attempt.now.machines[name]!.up ? 'on' : 'poweredWithoutDocker'),
	manager: (attempt, name, want) => roleFact(attempt, name, isWanted(want) ? 'manager' : 'worker'),
	// Whether a machine is ready doesn't matter if it's meant to leave.
	swarm: (attempt, name, want) =>
		textFor(want) === 'inactive' ? (outage(attempt, name) ?? is(name, 'inside')) : machineFact(attempt, name),
	running: containerFact,
	firewall: (attempt, name) =>
		ifKnown(
			attempt,
			['machines', name, 'firewall'],
			is(name, attempt.now.machines[name]!.firewall ? 'firewallOn' : 'firewallOff')
		),
	closed: (attempt, name, want) => firewallFact(attempt, name, 'closed', want),
	exposed: (attempt, name, want) => firewallFact(attempt, name, 'exposed', want)
};

const NODES: Table<Snapshot['nodes'][string], 'id' | 'since' | 'leader' | 'address'> = {
	role: (attempt, name) =>
		ifKnown(attempt, ['nodes', name, 'role'], is(name, attempt.now.nodes[name]!.role as MachineState)),
	availability(attempt, node, want) {
		const has = attempt.now.nodes[node]!.availability as Availability;
		const needs = needing(attempt.secrecy === 'shown', textFor(want) as Availability | undefined);
		return ifKnown(attempt, ['nodes', node, 'availability'], { kind: 'availability', node, has, ...needs });
	},
	state(attempt, name) {
		const { nodes, swarm, machines } = attempt.now;
		if (nodes[name]!.state !== 'ready') return machineFact(attempt, name);
		if (machines[name]?.up && machines[name].swarm === 'active' && !swarm.split) return is(name, 'on');
		return swarm.quorum || swarm.split ? { kind: 'waiting', on: 'noticing', name } : leaderFact(attempt);
	},
	labels(attempt, node, want, named) {
		const [{ labels }, path, mayTell] = [
			attempt.now.nodes[node]!,
			['nodes', node, 'labels'],
			attempt.secrecy === 'shown'
		];
		const key = named ?? (want?.op === 'has' || want?.op === 'lacks' ? String(want.value) : undefined);
		if (key === undefined) return undefined;
		const has = Object.hasOwn(labels, key) ? { has: labels[key]! } : undefined;
		if (has ?? mayTell)
			return ifKnown(attempt, path, {
				kind: 'label',
				node,
				key,
				...has,
				...needing(mayTell && !!named, textFor(want))
			});
		const all = Object.entries(labels).map(([name, value]) => (value ? `${name}=${value}` : name));
		return isChanged(attempt, path) ? { kind: 'labels', node, has: all } : undefined;
	}
};

const membersFact = (attempt: GoalAttempt, of: 'managers' | 'nodes', want: Want | undefined): GoalFact =>
	of === 'managers' && want && isMet(managersIn(attempt).length, want)
		? unready(attempt, managersIn(attempt))
		: { kind: 'members', of, has: attempt.now.swarm[of], ...needing(mayTellResult(attempt), countFor(want)) };

function leadingFact(attempt: GoalAttempt, field: string, want: Want | undefined): GoalFact {
	const { swarm, machines } = attempt.now;
	if (!swarm.quorum) return leaderFact(attempt);
	const isCutOff = machines[swarm.leader]?.up === false || swarm.split;
	if (isCutOff && want?.op !== '==') return { kind: 'waiting', on: 'election', name: '' };
	return {
		kind: 'leader',
		has: swarm.leader,
		...needing(mayTellResult(attempt) && field === 'leader', textFor(want) || undefined)
	};
}

/** The rows get the field's name in place of a machine's. */
const SWARM: Table<
	Snapshot['swarm'],
	'id' | 'active' | 'term' | `${'worker' | 'manager'}Token` | 'unlockKey' | 'secretTexts'
> = {
	managers: (attempt, _, want) => membersFact(attempt, 'managers', want),
	nodes: (attempt, _, want) => membersFact(attempt, 'nodes', want),
	reachable(attempt, _, want) {
		const { reachable, managers } = attempt.now.swarm;
		return reachable < managers && want && isMet(managers, want) ? unready(attempt, managersIn(attempt)) : undefined;
	},
	leader: leadingFact,
	quorum: leadingFact,
	split: ({ now }) => ({ kind: 'swarm', is: now.swarm.split ? 'split' : 'whole' }),
	autolock: (attempt) =>
		ifKnown(attempt, ['swarm', 'autolock'], {
			kind: 'swarm',
			is: attempt.now.swarm.autolock ? 'autolocked' : 'unlocked'
		})
};

/** Explains a false test of a field of `machines.NAME`, `nodes.NAME` or `swarm`. */
export function clusterFact(
	attempt: GoalAttempt,
	[root, name = '', field = '', key]: string[],
	want?: Want
): GoalFact | undefined {
	const { machines, nodes, swarm } = attempt.now;
	if (root === 'swarm' && !swarm.active && swarm.managers === 0) return { kind: 'swarm', is: 'missing' };
	if (root === 'nodes' && !nodes[name]) return machineFact(attempt, name) ?? { kind: 'absent', object: 'node', name };
	if (root === 'machines' && !machines[name]) return undefined;
	const row = root === 'swarm' ? valueAt(SWARM, [name]) : valueAt(root === 'nodes' ? NODES : MACHINES, [field]);
	return (row as Explain | undefined)?.(attempt, name, want, key);
}
