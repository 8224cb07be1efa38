// Tests that access logs show the source address that a real server would see, which often isn't the client's.
import { expect, test } from 'vitest';
import type { EraId } from '../../../../src/core/era/era.ts';
import { startMachines, type StartedMachines } from '../started-machines.ts';

const clientsIn = (log: string): string[] => [...log.matchAll(/([\d.]+) - - \[/g)].map(([, address]) => address!);

/** Returns an endpoint's IP address, as `docker network inspect` reports it on `machine`. */
function ownAddress({ run }: StartedMachines, network: string, endpoint: string, machine: string): string {
	const format = `{{range .Containers}}{{if eq .Name "${endpoint}"}}{{.IPv4Address}}{{end}}{{end}}`;
	return run(`docker network inspect -f '${format}' ${network}`, machine).split('/')[0]!;
}

test.each(['19.03', '28.2'] as const)(
	'behind the routing mesh of %s, a server sees the address of the node that received the request',
	(era) => {
		const swarm = startMachines(era, { workers: 1 });
		swarm.run('docker service create -q --name web -p 80:80 nginx');
		swarm.wait(20);
		for (const machine of ['mgr1', 'wrk1']) swarm.run(`curl -s ${machine}`);
		const seen = clientsIn(swarm.run('docker service logs web'));
		expect(seen).toEqual(['mgr1', 'wrk1'].map((machine) => ownAddress(swarm, 'ingress', 'ingress-endpoint', machine)));
		expect(new Set(seen).size).toBe(2);
	}
);

test("a port published directly by a container preserves the client's address", () => {
	const { run, wait } = startMachines('28.2', { workers: 1 });
	run('docker run -d --name web -p 8080:80 nginx');
	wait(5);
	run('curl -s mgr1:8080', 'wrk1');
	expect(clientsIn(run('docker logs web'))).toEqual([run("docker node inspect -f '{{.Status.Addr}}' wrk1").trim()]);
});

test("containers see each other's addresses on the network that they share", () => {
	const { run, wait } = startMachines('28.2');
	run('docker network create own');
	run('docker run -d --name web --network own nginx');
	run('docker run -d --name client --network own nginx');
	wait(5);
	run('docker exec client curl -s web');
	run('docker exec web curl -s localhost');
	const address = run("docker inspect -f '{{.NetworkSettings.Networks.own.IPAddress}}' client").trim();
	expect(clientsIn(run('docker logs web'))).toEqual([address, '127.0.0.1']);
});

/**
 * Since Docker 18.09, a node's containers share one load balancer, so servers see the node's address instead of the
 * client's. Source: moby libnetwork/service_linux.go.
 */
test.each<[EraId, string]>([
	['1.12.3', 'client'],
	['28.2', 'node']
])('through a virtual address, Docker %s shows the address of the %s', (era, shown) => {
	const swarm = startMachines(era);
	const { run, wait } = swarm;
	run('docker network create -d overlay own');
	run(`docker service create ${era === '28.2' ? '-d ' : ''}--name web --network own nginx`);
	run(`docker service create ${era === '28.2' ? '-d ' : ''}--name client --network own nginx`);
	wait(60);
	const client = run('docker ps -qf name=client').trim();
	run(`docker exec ${client} curl -s web`);
	const own = run(`docker inspect -f '{{.NetworkSettings.Networks.own.IPAddress}}' ${client}`).trim();
	const expected = shown === 'client' ? own : ownAddress(swarm, 'own', 'own-endpoint', 'mgr1');
	expect(clientsIn(run('docker logs $(docker ps -qf name=web)'))).toEqual([expected]);
});
