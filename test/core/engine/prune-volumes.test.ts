import { expect, test } from 'vitest';
import { startMachines } from '../world/started-machines.ts';

test.each([
	['20.10', 'volume prune', 'all local volumes', 'memory\n'],
	['20.10', 'system prune --volumes', 'all volumes', 'memory\n'],
	['29', 'volume prune', 'anonymous local volumes', 'data\nmemory\n'],
	['29', 'volume prune -a', 'all local volumes', 'memory\n'],
	['29', 'system prune --volumes', 'all anonymous volumes', 'data\nmemory\n']
] as const)('in Docker %s, %s removes %s, except those with mount options', (era, command, warning, left) => {
	const { run } = startMachines(era, { formed: false });
	run('docker volume create data; docker volume create -o type=tmpfs -o device=tmpfs memory');
	expect(run(`echo y | docker ${command}`)).toContain(`${warning} not used`);
	expect(run('docker volume ls -q')).toBe(left);
});
