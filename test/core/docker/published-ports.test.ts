import { expect, test } from 'vitest';
import { startMachines } from '../world/started-machines.ts';

test.each(['1.12.3', '19.03', '28.2'] as const)('client %s replaces a published port without duplicating it', (era) => {
	const { run } = startMachines(era);
	const ports = (): string[] =>
		[...run('docker service inspect cache').matchAll(/"(?:Target|Published)Port": (\d+)/g)].map(([, port]) => port!);
	run('docker service create --name cache -p 7000:7000 redis');
	run('docker service update --publish-add 7000:7000 cache');
	const before = ports();
	expect(new Set(before)).toEqual(new Set(['7000']));
	expect(run('docker service update --publish-rm 7000 --publish-add 7000:6379 cache')).not.toContain('rror');
	expect(ports()).toHaveLength(before.length);
	expect(new Set(ports())).toEqual(new Set(['6379', '7000']));
	run('docker service update --publish-rm 6379 cache');
	expect(run("docker service inspect -f '{{json .Spec.EndpointSpec}}' cache")).not.toContain('6379');
});
