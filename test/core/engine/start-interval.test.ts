import { expect, it } from 'vitest';
import { startMachines } from '../world/started-machines.ts';

it.each([
	['28.2', '--health-start-period 10m', 5],
	['29', '--health-start-period 1s', 5],
	['28.2', '--health-start-period 10m --health-interval 1s', 5],
	['28.2', '--health-start-period 10m --health-start-interval 2s', 2],
	['28.2', '--health-start-interval 2s', 30],
	['20.10', '--health-start-period 10m', 30]
] as const)('Docker %s with %s runs the first health check after %i s', (era, flags, seconds) => {
	const machine = startMachines(era, { formed: false });
	machine.run(`docker run -d --health-cmd true ${flags} busybox sleep 99; sleep ${seconds - 1}`);
	expect(machine.run('docker ps')).toContain('(health: starting)');
	expect(machine.run('sleep 1.5; docker ps')).toContain('(healthy)');
});
