// Tests the visible changes in Docker 29. test/real/conformance/scripts/new-in-29.txt has the comparison with the real client.
// Source for the engine's behaviour: moby docker-v29.5.2.
import { describe, expect, test } from 'vitest';
import { startMachines } from '../started-machines.ts';

describe("containerd's image store", () => {
	test('an image has its digest as its ID, and both its sizes in the list', () => {
		const { run } = startMachines('29');
		const digest = /Digest: (\S+)/.exec(run('docker pull nginx'))![1]!;
		expect(run('docker image inspect -f "{{.Id}} {{.RepoDigests}}" nginx')).toBe(`${digest} [nginx@${digest}]\n`);
		run('docker run -d nginx');
		const [head, row] = run('docker images').split('\n');
		expect(head).toBe('IMAGE          ID             DISK USAGE   CONTENT SIZE   EXTRA');
		expect(row).toMatch(new RegExp(`^nginx:latest +${digest.slice(7, 19)} +264MB +72.1MB +U +$`));
		expect(run('docker rmi nginx')).toContain('conflict: unable to delete nginx:latest (must be forced) - container');
		run('docker rm -f $(docker ps -q)');
		expect(run('docker rmi nginx')).toBe(`Untagged: nginx:latest\nDeleted: ${digest}\n`);
	});

	test("a task's image is listed under its pinned name, and untagged images only with -a", () => {
		const { run } = startMachines('29');
		run('docker service create -q --name web nginx:1.27; docker commit $(docker ps -q)');
		const names = (flags: string): string[] => run(`docker images ${flags}`).match(/(?<=\n)\S+/g)!;
		expect(names('')).toEqual([expect.stringMatching(/^nginx:1\.27@sha256:\w{64}$/)]);
		expect(names('-a').slice(1)).toEqual(['<untagged>']);
		run('docker service rm web; sleep 15; docker image prune -f');
		expect(names('-a')).toEqual(names(''));
	});

	test("a missing image gets containerd's error message", () => {
		const { run } = startMachines('29');
		expect(run('docker pull -q nginx:nosuch')).toBe(
			'Error response from daemon: failed to resolve reference "docker.io/library/nginx:nosuch": docker.io/library/nginx:nosuch: not found\n'
		);
		expect(run('docker pull -q nosuch')).toMatch(/pull access denied for nosuch, .* 'docker login'\n$/);
	});
});

test("a container's address is only listed per network, except for older clients", () => {
	const { run } = startMachines('29');
	run('docker run -d --name web nginx; docker create --name idle nginx');
	const old = 'docker inspect -f {{.NetworkSettings.IPAddress}} web';
	expect(run(old)).toContain('map has no entry for key "IPAddress"');
	expect(run(`DOCKER_API_VERSION=1.51 ${old}`)).toBe('172.17.0.2\n');
	expect(run("docker inspect -f '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' web idle")).toBe(
		'172.17.0.2\ninvalid IP\n'
	);
});

test('a manager counts the addresses that the whole swarm uses on a network', () => {
	const { run } = startMachines('29', { workers: 1 });
	const use = (network: string): string =>
		run(`docker network inspect -f '{{range .Status.IPAM.Subnets}}{{.}}{{end}}' ${network}`);
	expect(use('bridge')).toBe('{3 65533}\n');
	run('docker network create -d overlay --subnet 10.9.0.0/24 back');
	expect(use('back')).toBe('{3 253}\n');
	// The service uses seven more addresses: its virtual IP, one for each of four tasks, and one for each of two nodes.
	run('docker service create -q --name web --network back --replicas 4 nginx');
	expect(use('back')).toBe('{10 246}\n');
	run('docker service rm web; sleep 20');
	expect(use('back')).toBe('{3 253}\n');
});

test("a service's swap needs a memory limit, and reaches its containers", () => {
	const { run } = startMachines('29');
	expect(run('docker service create -d --memory-swap 32m nginx')).toContain('no memory-limit was set');
	run('docker service create -q --limit-memory 64m --memory-swap 32m --memory-swappiness 10 nginx');
	expect(run('docker inspect -f "{{.HostConfig.MemorySwap}}" $(docker ps -q)')).toBe(`${96 * 2 ** 20}\n`);
	expect(startMachines('28.2').run('docker service create --memory-swap 32m nginx')).toContain('unknown flag');
});

test('an update of the image pins no digest, as in the real client', () => {
	const { run } = startMachines('29');
	run('docker service create -q --name web nginx; docker service update -q --image nginx:1.27 web');
	expect(run('docker service inspect -f {{.Spec.TaskTemplate.ContainerSpec.Image}} web')).toBe('nginx:1.27\n');
});

test('clients before API 1.40 are refused, until daemon.json lets them in', () => {
	const { run } = startMachines('29');
	const ask = 'DOCKER_API_VERSION=1.24 docker ps -q';
	expect(run(ask)).toBe(
		'Error response from daemon: client version 1.24 is too old. Minimum supported API version is 1.40, please upgrade your client to a newer version\n'
	);
	run(`echo '{"min-api-version": "1.24"}' > /etc/docker/daemon.json; systemctl restart docker`);
	expect(run(ask)).toBe('');
	expect(run('docker version -f {{.Server.MinAPIVersion}}')).toBe('1.24\n');
});

test('nftables is incompatible with swarm mode', () => {
	const { run } = startMachines('29', { formed: false });
	run(`echo '{"firewall-backend": "nftables"}' > /etc/docker/daemon.json; systemctl restart docker`);
	expect(run('docker swarm init')).toContain('--firewall-backend=nftables is incompatible with swarm mode');
});

test.each(['19.03', '20.10', '28.2'] as const)('the client %s works with engines of 29', (client) => {
	const { run } = startMachines('29', { client });
	run('docker run -d --name one nginx; docker service create -q --name web --replicas 2 nginx');
	expect(run('docker service ls --format {{.Replicas}}')).toBe('2/2\n');
	expect(run('docker inspect -f {{.NetworkSettings.IPAddress}} one')).toBe('172.17.0.2\n');
	expect(run('docker images')).toMatch(/^REPOSITORY .*\nnginx +latest .* 264MB\n/);
	expect(run('docker system df')).toMatch(/^Containers +3 +3 /m);
});

test.each(['20.10', '28.2'] as const)('the client 29 works with engines of %s', (era) => {
	const { run } = startMachines(era, { client: '29' });
	run('docker service create -q --name web --replicas 2 nginx; docker pull nginx');
	expect(run('docker service ls --format {{.Replicas}}')).toBe('2/2\n');
	expect(run('docker images')).toMatch(/^nginx:latest +\w{12} +192MB +0B/m);
	expect(run('docker service create --memory-swap 1m nginx')).toContain('"--memory-swap" requires API version 1.52');
});

describe.each(['20.10', '28.2', '29'] as const)('containers on Docker %s', (era) => {
	const isOld = era === '20.10';

	test('resolv.conf follows the networks, until the container edits it', () => {
		const { run } = startMachines(era);
		const server = (name: string): string => run(`docker exec ${name} grep ^nameserver /etc/resolv.conf`);
		run('docker network create own; for c in one two; do docker run -d --name $c nginx; done');
		run('docker run -d --name host --network host nginx; docker run -d --name given --dns 9.9.9.9 nginx');
		expect([server('one'), server('host')]).toEqual(Array(2).fill(run('cat /etc/resolv.conf')));
		expect(server('given')).toBe('nameserver 9.9.9.9\n');
		run('docker exec two sh -c "echo nameserver 1.1.1.1 > /etc/resolv.conf"');
		run('docker network connect own one; docker network connect own two; docker restart two');
		expect([server('one'), server('two')]).toEqual(['nameserver 127.0.0.11\n', 'nameserver 1.1.1.1\n']);
		expect(run('docker exec one cat /etc/resolv.conf').includes('(internal resolver)')).toBe(!isOld);
	});

	test("ps shows an image's ID while its name is gone", () => {
		const { run } = startMachines(era);
		run('docker pull nginx; docker tag nginx shop; docker run -d shop; docker rmi shop');
		expect(run('docker ps --format {{.Image}}')).toBe(run('docker images -q nginx'));
		expect(run('docker tag nginx shop; docker ps --format {{.Image}}')).toBe('shop\n');
	});

	test("errors have this version's words and codes", () => {
		const { run } = startMachines(era);
		run('docker run -d --name one nginx');
		expect(run('for p in nosuch /etc/hosts; do docker exec one $p >/dev/null; echo $?; done')).toBe(
			isOld ? '126\n126\n' : '127\n126\n'
		);
		expect(run('docker exec one nosuch').includes(': unknown')).toBe(era !== '29');
		expect(run('docker run --network nosuch nginx').includes('failed to set up container networking')).toBe(!isOld);
		expect(run('docker pause one; docker rm one')).toContain(
			isOld ? 'You cannot remove a paused' : '"one": container is paused and must be unpaused first'
		);
		expect(run('docker push -a nothere')).toContain('An image does not exist locally');
		expect(run('docker info').includes('  compose: Docker Compose (Docker Inc.)\n')).toBe(era === '29');
	});
});
