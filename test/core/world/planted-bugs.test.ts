// A bug of ours must stop the simulation, so that the page can say so. No `catch` may turn it into an ordinary outcome.
import { afterEach, expect, test, vi } from 'vitest';
import { Raft } from '../../../src/core/raft/raft.ts';
import { Files } from '../../../src/core/sim/fs/files.ts';
import { Dispatcher } from '../../../src/core/swarm/dispatcher/dispatcher.ts';
import { startMachines } from './started-machines.ts';

afterEach(() => void vi.restoreAllMocks());

const bug = (): never => {
	throw new TypeError('planted');
};

test('a bug in Raft is not an ignored message', () => {
	const { run } = startMachines('28.2', { managers: 3 });
	vi.spyOn(Raft.prototype, 'step').mockImplementationOnce(bug);
	expect(() => run('docker node update --label-add a=b mgr1')).toThrow('planted');
});

test('a bug in the handler of a call does not get lost with the reply', () => {
	const { run, wait, fault } = startMachines('28.2', { workers: 1 });
	vi.spyOn(Dispatcher.prototype, 'report').mockImplementationOnce(() => {
		fault('power off wrk1');
		return bug();
	});
	run('docker service create -d --constraint node.role==worker nginx');
	expect(() => wait(20)).toThrow('planted');
});

test.each(['[ -e /etc/hosts ]', 'echo /et?/hosts'])('a bug in the file system is not a missing file: %s', (command) => {
	const { run } = startMachines('28.2', { formed: false });
	for (const name of ['stat', 'exists', 'isDirectory'] as const) {
		const real = Files.prototype[name] as (...args: unknown[]) => never;
		let isPlanted = true;
		vi.spyOn(Files.prototype, name).mockImplementation(function (this: Files, ...args: unknown[]) {
			if (args[0] !== '/etc/hosts' || !isPlanted) return real.apply(this, args);
			isPlanted = false;
			return bug();
		});
	}
	expect(() => run(command)).toThrow('planted');
});
