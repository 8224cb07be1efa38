import type { Service } from '../../../../src/core/api/wire/service.ts';
import type { Task } from '../../../../src/core/api/wire/task.ts';
import { startMachines } from '../../world/started-machines.ts';
import {
	createCommand,
	hasEnded,
	KEEP_HISTORY,
	resultOf,
	SETTLE_SECONDS,
	updateCommand,
	type Case,
	type Result
} from './grid.ts';

/** Starts a Docker 20.10 swarm with two workers, and returns a function that runs one rolling update on it. */
export function simulation(): (each: Case) => Result {
	const { run, wait } = startMachines('20.10', { workers: 2 });
	run(KEEP_HISTORY);
	for (const machine of ['mgr1', 'wrk1', 'wrk2']) run('docker pull alpine', machine);
	const ask = <T>(path: string): T =>
		JSON.parse(run(`curl -s --unix-socket /var/run/docker.sock http://docker${path}`)) as T;
	return (each) => {
		const service = (): Service => ask(`/services/${each.name}`);
		run(createCommand(each));
		wait(8);
		const before = ask<Task[]>('/tasks');
		run(updateCommand(each));
		for (let polls = 0; polls < 150 && !hasEnded(service()); polls++) wait(2);
		wait(SETTLE_SECONDS);
		const result = resultOf(service(), before, ask('/tasks'));
		run(`docker service rm ${each.name}`);
		return result;
	};
}
