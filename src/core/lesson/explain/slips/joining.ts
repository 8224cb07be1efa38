// Slips in creating and joining a swarm.
import { readsField } from '../../expressions/reads.ts';
import { hasPrinted } from '../../snapshot/program-output.ts';
import type { ProgramFacts } from '../../snapshot/programs.ts';
import type { Slip } from '../slip.ts';
import { cardsNamed, ifShown, ifTold, isFailure, isInGoal, operandsOf, successesOf, type Work } from '../work.ts';

const INIT = 'docker swarm init';
const JOIN = 'docker swarm join';

const hasLeftSince = (work: Work, { machine, ended }: ProgramFacts): boolean =>
	successesOf(work, 'docker swarm leave').some((run) => run.machine === machine && run.started >= ended);

/** Finds a swarm that was created on the wrong machine, or next to the one that's there. */
export function straySwarm(work: Work): Slip | undefined {
	const { now, before, secrecy } = work;
	const founders = successesOf(work, INIT)
		.filter((run) => !run.args.includes('--force-new-cluster') && !hasLeftSince(work, run))
		.map(({ machine }) => machine)
		.filter((machine) => now.machines[machine]?.manager);
	const wanted = cardsNamed(work, INIT).map(({ machine }) => machine);
	const machine = founders.findLast((one) => !wanted.includes(one));
	if (machine === undefined) return undefined;
	const hasOlderSwarm = Object.entries(before.machines).some(
		([name, { manager, node }]) => manager && name !== machine && now.machines[name]?.node === node
	);
	// An older swarm may be beyond repair, if the step itself creates a new one.
	if (founders.length > 1 || (hasOlderSwarm && wanted.length === 0))
		return { kind: 'secondSwarm', machine, shouldJoin: cardsNamed(work, JOIN).length > 0, removes: true };
	const home = wanted.find((one) => (secrecy === 'shown' || isInGoal(work, one)) && ifTold(work, one));
	if (home === undefined || now.machines[home]?.manager) return undefined;
	return { kind: 'swarmElsewhere', machine, wanted: home, removes: true };
}

export function joinPending(work: Work): Slip | undefined {
	const join = work.runs.findLast(
		(run) => run.name === JOIN && run.code !== 0 && work.now.machines[run.machine]?.swarm === 'pending'
	);
	if (!join) return undefined;
	const first = work.runs.find((run) => run.name === JOIN && run.machine === join.machine && !hasLeftSince(work, run));
	if (!first || cardsNamed(work, JOIN).some(({ operands }) => operands[0] === operandsOf(first)[0])) return undefined;
	// If the address is a manager's, something else is in the way, and joining again wouldn't help.
	const target = operandsOf(first)[0]?.replace(/:2377$/, '');
	const managers = [...work.view.machines.values()].filter(({ manager }) => manager);
	if (managers.some(({ name, address }) => target === name || target === address)) return undefined;
	return { kind: 'joinPending', machine: join.machine, removes: true };
}

export function joinOnMember(work: Work): Slip | undefined {
	const { failure, now } = work;
	if (failure?.name !== JOIN || now.machines[failure.machine]?.swarm !== 'active') return undefined;
	const outside = cardsNamed(work, JOIN).find(({ machine }) => now.machines[machine]?.swarm === 'inactive');
	if (!outside || !hasPrinted(failure, 'already part of a*warm')) return undefined;
	return { kind: 'joinOnMember', machine: failure.machine, wanted: ifTold(work, outside.machine) };
}

/** Finds a machine that has joined with the token for the other role. */
export function wrongToken(work: Work): Slip | undefined {
	const { now, check, cards, secrecy } = work;
	if (!readsField(check, 'nodes.*.role', 'machines.*.manager', 'swarm.managers', 'swarm.reachable')) return undefined;
	if (cards.some(({ name }) => /^docker node (?:promote|demote)$/.test(name)) && secrecy === 'shown') return undefined;
	for (const run of work.runs) {
		const { machine, name, code, args } = run;
		const role = now.nodes[machine]?.role;
		if (name !== JOIN || isFailure(code) || (role !== 'manager' && role !== 'worker')) continue;
		// The swarm still lists a machine that has left.
		if (hasLeftSince(work, run)) continue;
		const token = role === 'manager' ? now.swarm.managerToken : now.swarm.workerToken;
		if (token === '' || !args.some((word) => word.endsWith(token))) continue;
		// Unless the cards name the machines, any of them may get either role.
		const joins = cardsNamed(work, JOIN).filter((card) => secrecy !== 'shown' || card.machine === machine);
		const other = role === 'manager' ? '$worker_token' : '$manager_token';
		if (joins.length === 0 || !joins.every((card) => card.args.some((word) => word.endsWith(other)))) continue;
		const repair = `docker node ${role === 'manager' ? 'demote' : 'promote'} ${machine}`;
		return { kind: 'wrongToken', machine, role, repair: ifShown(work, repair) };
	}
	return undefined;
}
