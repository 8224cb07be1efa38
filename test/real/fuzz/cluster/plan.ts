import { createRng, type Rng } from '../../../../src/core/sim/rng.ts';
import { numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { randomCommand } from './commands.ts';
import { randomFault } from './faults.ts';
import { restoringSteps } from './restores.ts';

/** One step of a plan: a command or fault, and how long to wait after it. */
export type Step = { name: string; waitMs: number } & ({ machine: string; command: string } | { fault: string });

/** A cluster's size and the steps to run on it. Any step can be removed to minimize a failure. */
export interface Plan {
	seed: number;
	managers: number;
	workers: number;
	steps: readonly Step[];
	/** Services that may never fit. They're removed after the last repair, as soon as there's a leader. */
	oversized?: readonly string[];
}

const MANAGERS = [1, 3, 3, 3, 3, 3, 5] as const;
const STEPS = 11;
const LONGEST_WAIT_MS = 7_000;
/** A shorter maximum wait, used for a third of the steps so that operations overlap. */
const HURRIED_MS = 300;

/** Seeds that are multiples of this number run out of addresses. */
const CROWDED_EVERY = 10;
const CROWDED_SERVICES = ['web', 'app'];
/** Other seeds that are multiples of this number restore old backups. */
const RESTORED_EVERY = 9;

/** Generates a random cluster size and steps. The same seed always gives the same plan. */
export function planOf(seed: number): Plan {
	const rng = createRng(`cluster ${seed}`);
	const managers = MANAGERS[rng.int(MANAGERS.length)]!;
	const workers = rng.int(3);
	const names = numberedMachines(managers, workers).map(({ name }) => name);
	if (seed % CROWDED_EVERY === 0)
		return { seed, managers, workers, steps: crowdedSteps(names, rng), oversized: CROWDED_SERVICES };
	const steps: Step[] = [firstService(names, rng)];
	if (seed % RESTORED_EVERY === 0) return { seed, managers, workers, steps: [...steps, ...restoringSteps(names, rng)] };
	let isLossy = false;
	while (steps.length < STEPS) {
		const waitMs = rng.int(rng.int(3) === 0 ? HURRIED_MS : LONGEST_WAIT_MS);
		if (rng.int(5) < 3) {
			steps.push({ ...randomCommand(names, isLossy, rng), waitMs });
			continue;
		}
		const fault = randomFault(names, rng);
		if (fault.name === 'heal' || fault.name === 'repair') isLossy = false;
		else if (fault.name.startsWith('drop')) isLossy = true;
		steps.push({ ...fault, waitMs });
	}
	return { seed, managers, workers, steps };
}

/** Returns a plan's first step, which creates a service so that faults have tasks to affect. */
function firstService(names: readonly string[], rng: Rng): Step {
	const port = ['', '-p 80 ', '-p 8000:80 '][rng.int(3)]!;
	const command = `docker service create -d --name web --replicas ${1 + rng.int(5)} ${port}nginx`;
	return { name: 'service create', machine: names[0]!, command, waitMs: rng.int(LONGEST_WAIT_MS) };
}

/** Returns steps in which tasks, services, nodes and containers compete for the addresses of two small networks. */
function crowdedSteps(names: readonly string[], rng: Rng): Step[] {
	const run = (name: string, rest: string, waitMs = 1000): Step => ({
		name,
		machine: names[0]!,
		command: `docker ${name} ${rest}`,
		waitMs
	});
	const modes = ['--endpoint-mode vip', '--endpoint-mode dnsrr', '-p 80'];
	const steps = CROWDED_SERVICES.flatMap((service, n) => [
		run('network create', `-d overlay --attachable --subnet 10.9.${n}.0/29 net${n}`),
		run(
			'service create',
			`-d --name ${service} --replicas ${2 + rng.int(6)} ${modes[rng.int(3)]!} --network net${n} nginx`
		)
	]);
	while (steps.length < STEPS) {
		const n = rng.int(2);
		const service = CROWDED_SERVICES[n]!;
		const choices = [
			run('service scale', `-d ${service}=${rng.int(8)}`),
			run('service update', `-d --network-add net${1 - n} ${service}`),
			run('service update', `-d --force --update-order start-first ${service}`),
			run('run', `-d --network net${n} --ip 10.9.${n}.${2 + rng.int(5)} nginx`),
			randomFault(names, rng),
			randomFault(names, rng)
		];
		// A task is only rejected after it has waited 30 seconds for its node to get an address.
		steps.push({ ...choices[rng.int(choices.length)]!, waitMs: rng.int(20_000) });
	}
	// A new leader has to find out which addresses are in use.
	for (const name of ['kill', 'start']) steps.push({ name, fault: `${name} ${names[0]!}`, waitMs: 5000 });
	return [...steps, { name: 'repair', fault: 'repair', waitMs: 60_000 }];
}

export const stepText = (step: Step): string =>
	'fault' in step ? `fault ${step.fault}` : `${step.machine}$ ${step.command}`;
