// Rules that the recordings of Docker 20.10 can't show. Sources: moby 28.2.2 and 29.5.2.
import { expect, test } from 'vitest';
import { createWorld } from '../../../../src/cli/create-world.ts';

test.each([
	['28.2', ''],
	['29', 'backend\n']
])('Docker %s lists %j for a part of the name of an unused overlay', (era, listed) => {
	const world = createWorld({ era });
	world.run('docker network create -d overlay backend');
	for (const part of ['back', 'end'])
		expect(world.run(`docker network ls -f name=${part} --format '{{.Name}}'`).stdout).toBe(listed);
});

test.each([
	['28.2', 1],
	['29', 0]
])('a new alias in a start-first update on Docker %s gets %d notes', (era, count) => {
	const world = createWorld({ era });
	world.run('docker network create -d overlay back');
	world.run('docker service create --name web --update-order start-first --network back nginx');
	world.run('docker service update --network-rm back --network-add name=back,alias=www web');
	expect(world.notes().filter((note) => note.includes('aliases of web'))).toHaveLength(count);
});

test.each([
	['start-first', 1],
	['stop-first', 0]
])('a second published port with %s gets %d notes', (order, count) => {
	const world = createWorld();
	world.run(`docker service create --name web --update-order ${order} -p 8080:80 nginx`);
	world.run('docker service update --publish-add 8081:80 web');
	expect(world.notes().filter((note) => note.includes('ports of web'))).toHaveLength(count);
});

test('on an internal network, the reverse lookup of an unknown address fails at once', () => {
	const world = createWorld();
	world.run('docker network create --internal back');
	expect(world.run('docker run --network back busybox nslookup 10.9.9.9').stdout).toContain('SERVFAIL');
});
