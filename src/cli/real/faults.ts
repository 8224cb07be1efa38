import { spawn } from 'node:child_process';
import { FaultError, parseFault, type Fault } from '../../core/world/fault.ts';
import { InputError } from '../../site/input-error.ts';
import type { RealSwarm } from './connect.ts';

/**
 * Breaks or mends something on real machines.
 * @param text as in a lesson, with the leader's name instead of the word `leader`: `power off wrk1`
 * @throws InputError if it can't do that
 */
export type FaultMaker = (fault: Fault, text: string) => Promise<void>;

/** Gives faults to a program, such as a script of yours that knows the machines: PROGRAM power off wrk1. */
export function faultProgram(program: string): FaultMaker {
	return async (_, text) => {
		const { code, said } = await ran(program, text.split(/\s+/));
		if (code !== 0) throw new InputError(`${program} ${text} ended with exit code ${code}: ${said.trim()}`);
	};
}

/**
 * Causes a fault and tells the trace about it. A task's container can be killed through its engine; everything else needs somebody
 * who knows the machines.
 * @throws InputError if nobody can
 */
export async function causeFault(swarm: RealSwarm, text: string, make: FaultMaker | undefined): Promise<void> {
	const leader = swarm.view.leader()?.machine ?? '';
	let fault: Fault;
	try {
		fault = parseFault(
			text,
			swarm.machines.map(({ name }) => name),
			leader
		);
	} catch (error) {
		if (!(error instanceof FaultError)) throw error;
		throw new InputError(error.message);
	}
	if (fault.type === 'kill task') await killTask(swarm, fault.task);
	else if (make) await make(fault, text.replace(/\bleader\b/, leader));
	else throw new InputError(`nobody here can do this: ${text}. Do it yourself, or start with --faults PROGRAM`);
	swarm.tell({ type: 'fault', text, ...(/\bleader\b/.test(text) && { leader }) });
}

async function killTask(swarm: RealSwarm, name: string): Promise<void> {
	for (const machine of swarm.view.machines.values())
		for (const container of machine.containers.values())
			if (container.state === 'running' && container.taskId && container.name.startsWith(`${name}.`)) {
				await swarm.request(machine.name, 'POST', `/containers/${container.id}/kill`);
				return;
			}
	throw new InputError(`there's no running task called ${name}`);
}

/** Runs a program without a shell. */
export function ran(
	program: string,
	argv: readonly string[],
	env: NodeJS.ProcessEnv = process.env
): Promise<{ code: number; said: string }> {
	return new Promise((resolve, reject) => {
		const child = spawn(program, argv, { stdio: ['ignore', 'pipe', 'pipe'], env });
		let said = '';
		child.stdout.on('data', (bytes: Buffer) => (said += bytes.toString()));
		child.stderr.on('data', (bytes: Buffer) => (said += bytes.toString()));
		child.on('error', (error) => reject(new InputError(`can't run ${program}: ${error.message}`)));
		// What it has started may keep the pipes open.
		child.on('exit', (code) => setTimeout(() => resolve({ code: code ?? 137, said }), 50));
	});
}
