import { expect, test } from 'vitest';
import { startMachines, type StartedMachines } from './started-machines.ts';

/** Lets two managers go back to a backup without its newest secrets, and elect a leader while mgr1 is stopped. */
function outvoted(): StartedMachines {
	const machines = startMachines('28.2', { managers: 3 });
	const { run, wait } = machines;
	for (const name of ['mgr2', 'mgr3']) run('tar -czf swarm.bkp /var/lib/docker/swarm', name);
	run('for n in 1 2 3 4 5 6 7 8 9; do echo $n | docker secret create lost$n -; done');
	for (const name of ['mgr1', 'mgr2', 'mgr3']) run('systemctl stop docker.socket docker', name);
	for (const name of ['mgr2', 'mgr3'])
		run('rm -r /var/lib/docker/swarm && tar -xzf swarm.bkp -C / && systemctl start docker', name);
	wait(40);
	return machines;
}

test('a restored leader crashes when it meets a manager that has committed more', () => {
	const { run, wait, view } = outvoted();
	const leader = view.leader()!.machine;
	expect(run('docker secret ls -q', leader)).toBe('');
	run('systemctl start docker');
	wait(15);
	expect(run('journalctl -u docker', leader)).toContain('need non-empty snapshot');
});

test('a manager whose committed entries differ gets no flood of appends', () => {
	const { run, wait, view, events } = outvoted();
	run('for n in $(seq 20); do echo $n | docker secret create new$n -; done', view.leader()!.machine);
	run('systemctl start docker');
	wait(12);
	const before = events();
	wait(2);
	expect(events() - before).toBeLessThan(200);
	expect(run('docker secret ls', 'mgr2')).not.toContain('lost');
});
