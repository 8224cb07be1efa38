// Tests the log entries that explain failures for which Docker's commands show no reason.
import { expect, test } from 'vitest';
import { startMachines } from '../world/started-machines.ts';

test('the kernel log distinguishes container OOM kills from host OOM kills, and is cleared by a reboot', () => {
	const { run, wait, notes } = startMachines('29', { formed: false });
	expect(run('dmesg')).toBe('');
	expect(notes()).toEqual([expect.stringContaining('kernel only logs')]);
	run('docker run --name limited -m 32m alpine tail /dev/zero; docker run alpine tail /dev/zero');
	expect(run('dmesg | grep Killed').trim().split('\n')).toEqual([
		expect.stringMatching(
			/^\[ +\d+\.\d{6}\] Memory cgroup out of memory: Killed process \d+ \(tail\) .* anon-rss:32768kB/
		),
		expect.stringMatching(/\] Out of memory: Killed process \d+ \(tail\)/)
	]);
	expect(run('dmesg -T | grep $(docker ps -aq -f name=limited)')).toMatch(
		/^\[Mon Jun {2}1 09:\d\d:\d\d 2026\] oom-kill:constraint=CONSTRAINT_MEMCG,/
	);
	expect(run('journalctl -k | grep -c "mgr1 kernel: "; journalctl -u docker | grep -c kernel')).toBe('4\n0\n');
	run('reboot');
	wait(60);
	expect(run('dmesg; journalctl | grep -c Killed')).toBe('2\n');
});

// The expected log lines come from a real Docker 20.10.
test("the leader's journal says why tasks stay New", () => {
	const { run, wait } = startMachines('29');
	run(
		'docker network create -d overlay --subnet 10.20.0.0/29 small; docker service create --name web --network small nginx'
	);
	run('docker service scale -d web=5; sleep 5; docker service create -d --network small nginx');
	wait(400);
	run('docker network create -d overlay other; sleep 1');
	const task =
		'msg="task allocation failure" error="failed to allocate network IP for task ID network ID: could not find an available IP"';
	const service = 'msg="Failed allocation for service ID" error="could not find an available IP while allocating VIP"';
	expect(run("journalctl -u docker | grep -o 'level=error.*'").replace(/\w{25}/g, 'ID')).toBe(
		[task, task, service].map((line) => `level=error ${line} module=node node.id=ID\n`).join('')
	);
});
