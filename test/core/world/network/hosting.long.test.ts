// Tests swarms on machines with two network interfaces. The expected messages, addresses and sizes come from Docker
// 20.10, iputils 20221126 and iproute2 6.1. The routing mesh couldn't be checked on the real machines.
import { describe, expect, test } from 'vitest';
import { clusterShape } from '../../../../src/core/lesson/parse/cluster-yaml.ts';
import { readRecording, RECORDING_VERSION } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { run as play } from '../../../real/replay/play.ts';

const MACHINES = {
	a: { host: 11, public: '203.0.113.11', names: ['shop.example.com', '*.apps.example.com'] },
	b: { host: 12, public: '203.0.113.12', names: ['shop.example.com'] },
	c: { host: 13, public: '203.0.113.13', mtu: 1400 },
	laptop: { host: 20, outside: true }
};
const STATUS = "curl -so /dev/null -m 3 -w '%{http_code}'";
const fail = (problem: string): never => {
	throw new Error(problem);
};

function start(formed = true): { run: (machine: string, command: string) => string; failures: string[] } {
	const cluster = clusterShape({ machines: MACHINES, formed }, fail);
	const recording = { version: RECORDING_VERSION, seed: 1, era: '29', cluster, lesson: '', inputs: [], end: 0 };
	const world = new World(readRecording(JSON.stringify(recording)));
	const failures: string[] = [];
	world.sim.trace.listen((event) => {
		if (event.type === 'visit') failures.push(`${event.via} ${event.failure?.why ?? 'served'}`);
		if (event.type === 'journey' && event.by === 'command' && event.failedAt !== undefined)
			failures.push(event.hops[event.failedAt]!.failure!);
	});
	return {
		failures,
		run(machine, command) {
			const { stdout, stderr } = play(world, machine, command);
			return (stdout + stderr).trim();
		}
	};
}

test.each([
	{ public: '10.1.1.1' },
	{ public: '203.0.113.11' },
	{ names: ['x.org'] },
	{ mtu: 9 },
	{ role: 'boss' },
	{ installed: '7' }
])('a machine with %j is refused', (keys) => {
	expect(() => clusterShape({ machines: { ...MACHINES, d: { host: 14, ...keys } } }, fail)).toThrow(
		`\`${Object.keys(keys)[0]}\` of the machine \`d\``
	);
});

describe('from outside', () => {
	test('only public addresses and names lead to the servers', () => {
		const { run } = start();
		run('a', 'docker service create --name web -p 80:80 nginx; docker run -d -p 10.0.0.11:81:80 nginx; sleep 3');
		const open = ['203.0.113.12', 'shop.example.com', 'x.apps.example.com'];
		const reached = (from: string): string[] =>
			[...open, 'typo.example.com', '10.0.0.11', 'a', '10.0.0.11:81', '203.0.113.11:81'].filter(
				(to) => run(from, `${STATUS} ${to}`) === '200'
			);
		expect(reached('laptop')).toEqual(open);
		expect(reached('b')).toEqual([...open, '10.0.0.11', 'a', '10.0.0.11:81']);
		expect(run('laptop', 'dig +short shop.example.com')).toBe('203.0.113.11\n203.0.113.12');
		expect(run('laptop', 'docker run -q alpine wget -qO- shop.example.com')).toContain('Welcome');
		expect(run('laptop', `${STATUS} https://www.docker.com`)).toBe('200');
		expect(run('laptop', 'ssh -o StrictHostKeyChecking=no root@shop.example.com hostname -I')).toContain(
			'203.0.113.11 10.0.0.11'
		);
		expect(run('a', 'ip route get 8.8.8.8; ip route get 10.0.0.12')).toMatch(/via 203.0.113.1 dev eth0[^]*dev eth1/);
	});

	test("visitors rotate through a name's addresses, and skip an unreachable one", () => {
		const { run, failures } = start();
		run(
			'a',
			'docker service create --constraint node.hostname==a -p 80:80 nginx; visitors http://shop.example.com; sleep 5'
		);
		expect(new Set(failures)).toEqual(new Set(['a served', 'b served']));
		run('a', 'sleep 0.1; fault power off b');
		failures.length = 0;
		run('a', 'sleep 5');
		expect(new Set(failures)).toEqual(new Set(['a served']));
	});
});

describe('with two addresses', () => {
	test('init needs an explicit address, and join picks the one that reaches the manager', () => {
		const { run } = start(false);
		for (const flags of ['', '--listen-addr eth1'])
			expect(run('a', `docker swarm init ${flags}`)).toContain(
				'multiple addresses on different interfaces (203.0.113.11 on eth0 and 10.0.0.11 on eth1) - specify one with --advertise-addr'
			);
		expect(run('a', 'docker swarm init --advertise-addr 198.51.100.7')).toContain('must specify a listening address');
		expect(run('a', 'docker swarm init --advertise-addr eth2')).toContain('must be a non-zero IP address');
		expect(run('a', 'docker swarm init --advertise-addr eth1')).toContain('10.0.0.11:2377');
		const join = `docker swarm join --token ${run('a', 'docker swarm join-token -q manager')}`;
		run('b', `${join} 10.0.0.11:2377`);
		run('c', `${join} 203.0.113.11:2377`);
		expect(run('a', "sleep 3; docker node inspect -f '{{.Status.Addr}} {{.ManagerStatus.Addr}}' b c")).toBe(
			'10.0.0.12 10.0.0.12:2377\n203.0.113.13 203.0.113.13:2377'
		);
		expect(run('a', "docker network inspect -f '{{.Peers}}' ingress")).toContain('203.0.113.13');
		expect(run('laptop', `${join} 10.0.0.11:2377`)).toContain('Timeout was reached');
	});

	test('--listen-addr closes the port on the other address, and --data-path-addr moves overlay traffic', () => {
		const { run } = start(false);
		run(
			'a',
			'docker swarm init --advertise-addr eth1 --listen-addr eth1 --data-path-addr eth0 --default-addr-pool 10.9.0.0/16'
		);
		const join = `docker swarm join --data-path-addr eth0 --token ${run('a', 'docker swarm join-token -q worker')}`;
		expect(run('c', `${join} 203.0.113.11:2377`)).toContain('connection refused');
		expect(run('c', `${join} 10.0.0.11:2377`)).toContain('joined');
		run('a', 'docker network create -d overlay --attachable net; docker run -d --name web --net net nginx');
		// Large packets get through, because overlay traffic on eth0 avoids the link with the small MTU.
		expect(run('c', 'docker run --net net alpine ping -c1 -s 1400 web')).toContain(' 0% packet loss');
	});

	test.each([
		['', '000', ['overlap']],
		['--default-addr-pool 10.9.0.0/16', '200', []]
	])('a task and a machine on the private network, after init %s', (pool, status, why) => {
		const { run, failures } = start(false);
		run('b', 'docker run -d -p 81:80 nginx');
		run('a', `docker swarm init --advertise-addr eth1 ${pool}; docker service create -p 80:80 nginx`);
		expect(run('a', `docker exec $(docker ps -q) ${STATUS} 10.0.0.12:81`)).toBe(status);
		expect(failures).toEqual(why);
		expect(run('b', `${STATUS} 10.0.0.11`)).toBe(status);
		expect(run('laptop', `${STATUS} 203.0.113.11`)).toBe('200');
	});
});

describe('a link with an MTU of 1400', () => {
	test('can be measured with ping', () => {
		const { run } = start(false);
		const ping = (flags: string): string => run('a', `ping -c1 -W1 ${flags}`);
		for (const flags of ['-M do -s 1372 c', '-M do -s 1472 b', '-s 2000 b', '-s 1472 203.0.113.13'])
			expect(ping(flags)).toContain('1 received');
		for (const flags of ['-M do -s 1373 c', '-s 2000 c']) expect(ping(flags)).toContain('0 received, 100%');
		expect(ping('-M do -s 1473 b')).toMatch(/\+1 errors[^]*ping: local error: message too long, mtu=1500/);
		expect(ping('-M x b')).toBe('ping: invalid -M argument: x');
		expect(run('a', 'ip link set dev eth1 mtu 1400; ip link show eth1')).toContain('mtu 1400');
		expect(ping('-M do -s 1373 c')).toContain('mtu=1400');
		expect(run('a', 'ip link set eth7 mtu 1400')).toBe('Cannot find device "eth7"');
		run('b', 'fault power off a; fault repair');
		expect(run('a', 'ip link show eth1')).toContain('mtu 1500');
	});

	test.each([
		[1500, 1500, false],
		[1400, 1500, true],
		[1500, 1400, true]
	])('with an overlay MTU of %i and an interface MTU of %i, a large response arrives: %s', (overlay, card, arrives) => {
		const { run, failures } = start();
		run(
			'a',
			`ip link set eth1 mtu ${card}; docker network create -d overlay --attachable -o com.docker.network.driver.mtu=${overlay} net`
		);
		run(
			'a',
			'mkdir w; echo hi > w/small; seq 5000 > w/large; docker run -d --name web --net net -v ~/w:/usr/share/nginx/html nginx; sleep 3'
		);
		const get = (from: string, file: string): string =>
			run(from, `docker run -q --net net nginx curl -sm 3 web/${file} | wc -c`);
		expect([get('c', 'small'), get('b', 'large'), get('c', 'large')]).toEqual(['3', '23893', arrives ? '23893' : '0']);
		expect(failures).toEqual(arrives ? [] : ['too large']);
	});
});
