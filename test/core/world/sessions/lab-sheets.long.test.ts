// Tests variations on the scripts in test/real/field/coursework. Gateways, ports, renaming and recovery were compared with
// Docker 20.10.24.
import { describe, expect, test } from 'vitest';
import { numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { startMachines } from '../started-machines.ts';

const NODES = 'docker node ls --format "{{.Hostname}} {{.Status}}"';
const FORCE = 'docker swarm init --force-new-cluster';

function withTerminal(): { world: World; type: (line: string) => string } {
	const cluster = { machines: numberedMachines(1, 1), formed: true, network: '10.0.0.' };
	const world = new World({ version: 1, seed: 1, era: '29', cluster, lesson: '', inputs: [], end: 0 });
	let shown = '';
	world.terminal('mgr1').onOutput((text) => (shown += text));
	const type = (line: string): string => {
		shown = '';
		world.terminal('mgr1').input(`${line}\r`);
		world.sim.runUntil(world.sim.now + 25_000);
		return shown;
	};
	return { world, type };
}

describe('--force-new-cluster', () => {
	test('with two interfaces, it needs an address, and a failure stops the manager', () => {
		const { run } = startMachines('29', { machines: [{ ...numberedMachines(1, 0)[0]!, public: '203.0.113.10' }] });
		expect(run(FORCE)).toContain('multiple addresses on different interfaces');
		expect(run(`${FORCE} --advertise-addr eth1`)).toContain('not a swarm manager');
		expect(run(`systemctl restart docker; ${FORCE} --advertise-addr eth1`)).toContain('Swarm initialized');
	});

	test("it doesn't unlock a swarm, and no note suggests leaving", () => {
		const { run, notes } = startMachines('29');
		expect(run(`${FORCE} --advertise-addr 10.0.0.9`)).toContain('Swarm initialized');
		expect(notes().join()).toMatch(/no machine.*Real Docker keeps the old one/);
		expect(notes().join()).not.toContain('leave');
		expect(run(`docker swarm update --autolock; sleep 2; systemctl restart docker; ${FORCE}`)).toContain(
			'not a swarm manager'
		);
	});
});

test.each(['20.10', '29'] as const)("Docker %s reports a Debian server's kernel, not the lab's", (era) => {
	const { run } = startMachines(era, { formed: false });
	expect(run('docker info -f "{{.CgroupDriver}} {{.CgroupVersion}} {{.SecurityOptions}}"')).toMatch(
		/^systemd 2 .*apparmor.*cgroupns/
	);
	run('docker run -d --name web nginx');
	expect(run('docker inspect -f "{{.AppArmorProfile}} {{.HostConfig.CgroupnsMode}}" web')).toBe(
		'docker-default private\n'
	);
	expect(run('docker network inspect -f "{{(index .IPAM.Config 0).Gateway}}" bridge')).toBe('172.17.0.1\n');
});

test.each([
	['sudo telinit 0', 'Down'],
	['/sbin/init 0', 'Down'],
	['systemctl isolate poweroff.target', 'Down'],
	['init 6', 'Ready'],
	['systemctl start runlevel6.target', 'Ready']
])('after %s, the node ends up %s', (command, state) => {
	const { run } = startMachines('29', { workers: 1 });
	expect(run(command, 'wrk1')).toBe('');
	expect(run(`sleep 25; ${NODES}`)).toContain('wrk1 Down');
	expect(run(`sleep 25; ${NODES}`)).toContain(`wrk1 ${state}`);
});

test('every way to send SIGHUP reloads the same daemon, and the managers learn its labels', () => {
	const { run, notes } = startMachines('29');
	const pid = run('pidof dockerd');
	[
		'kill -1 $(pgrep dockerd)',
		'sudo kill -SIGHUP $(cat /var/run/docker.pid)',
		'kill -HUP $(sudo pgrep -f /usr/bin/dockerd)',
		'kill -HUP $(systemctl show -p MainPID --value docker)',
		'pkill dockerd -HUP',
		'pkill --signal HUP -F /run/docker.pid',
		'sudo killall -s HUP dockerd',
		'systemctl kill --signal=SIGHUP docker.service'
	].forEach((command, i) => {
		run(`echo '{"labels":["try=${i}"]}' > /etc/docker/daemon.json`);
		expect(run(`${command} && docker info -f '{{.Labels}}'`), command).toBe(`[try=${i}]\n`);
	});
	expect(run('pgrep -x dockerd')).toBe(pid);
	expect(run('sleep 22; docker node inspect -f "{{.Description.Engine.Labels.try}}" self')).toBe('7\n');
	expect(run('systemctl stop docker docker.socket; pidof dockerd || test -e /run/docker.pid || killall dockerd')).toBe(
		'dockerd: no process found\n'
	);
	expect(notes()).toEqual([]);
});

describe('renaming a machine', () => {
	test('only /etc/hostname survives a reboot', () => {
		const { run, wait } = startMachines('29', { formed: false });
		const afterReboot = (command: string): string => {
			run(`${command}; reboot`);
			wait(40);
			return run('echo $HOSTNAME $(uname -n) $(docker info -f {{.Name}})');
		};
		expect(run('hostname a.lab; hostname -s; hostname a_b')).toBe('a\nhostname: the specified hostname is invalid\n');
		expect(run('hostnamectl')).toContain('   Static hostname: mgr1\nTransient hostname: a.lab\n');
		expect(afterReboot('true')).toBe('mgr1 mgr1 mgr1\n');
		expect(afterReboot(String.raw`printf 'b\r\n' > /etc/hostname`)).toBe('b b b\n');
		expect(afterReboot('hostnamectl hostname "C 1"')).toBe('C1 C1 C1\n');
	});

	test('others can join it by its new name, and the routing mesh works', () => {
		const { run } = startMachines('29', { workers: 1, formed: false });
		run('hostnamectl set-hostname boss; docker swarm init');
		expect(
			run('hostname hand; docker swarm join --token $(ssh boss docker swarm join-token -q manager) boss:2377', 'wrk1')
		).toContain('joined');
		run('docker service create -q -p 80:80 --constraint node.hostname==hand nginx');
		expect(run(`${NODES}; curl -s boss`)).toMatch(/^boss Ready\nhand Ready\n.*Welcome to nginx/s);
	});

	test('in a swarm, tasks keep running, and diagrams keep the original name', () => {
		const { world, type } = withTerminal();
		type('docker service create -q --name web --mode global nginx');
		expect(type('hostnamectl set-hostname boss')).not.toContain('root@boss');
		expect(type('exec bash')).toContain('root@boss');
		expect(type('docker service ps --format "{{.Node}}={{.DesiredState}}" web | sort | xargs')).toContain(
			'boss=Running wrk1=Running'
		);
		expect([...world.view.bestStore()!.nodes.values()].map(({ hostname }) => hostname).sort()).toEqual([
			'mgr1',
			'wrk1'
		]);
	});
});

test('gateways respond to clients that have a route to them', () => {
	const { run, notes } = startMachines('29');
	run(
		'docker network create --subnet 172.30.0.0/24 own; docker network create -d overlay --internal --attachable --subnet 10.9.0.0/24 shut'
	);
	run('docker service create -q --name task -p 81:80 alpine sleep 999; docker run -d -p 82:80 nginx');
	const answering = (prefix: string, addresses: string): string =>
		run(`for a in ${addresses}; do ${prefix} ping -c1 -W1 $a &>/dev/null && echo $a; done | xargs`).trim();
	const all = '172.17.0.1 172.18.0.1 172.30.0.1 10.0.0.1 10.0.0.254';
	for (const prefix of ['', 'docker run alpine', 'docker run --network own alpine'])
		expect(answering(prefix, `${all} 172.30.0.9`), prefix).toBe(all);
	expect(answering('docker exec $(docker ps -qf name=task)', all)).toBe(all.replace(' 10.0.0.254', ''));
	expect(answering('docker run --network shut alpine', `10.9.0.1 ${all}`)).toBe('10.9.0.1');
	expect(answering('', '172.17.0.2')).toBe('172.17.0.2');
	expect(answering('docker run --add-host machine:host-gateway alpine', 'machine')).toBe('machine');
	expect(run('curl -s 172.17.0.1:82')).toContain('Welcome');
	expect(run('docker exec $(docker ps -qf name=task) wget -qO- 172.18.0.1:82')).toContain('Welcome');
	expect(notes()).toEqual([]);
});

test.each([
	'ping -c1 192.168.99.100',
	'ssh ubuntu@54.12.7.9 true',
	'curl 10.0.0.50:8080',
	'docker -H tcp://172.31.4.4:2375 ps',
	'docker pull 192.168.99.100:5000/web',
	'docker swarm join --token SWMTKN-1-xxx 54.12.7.9:2377',
	'echo 192.168.56.10 manager >> /etc/hosts; ping -c1 manager'
])('%s gets a note with the addresses that work', (command) => {
	const { run, notes } = startMachines('29', { formed: false });
	run('ping -c1 8.8.8.8; curl 10.0.0.1; curl 127.0.0.1; curl example.com; docker run alpine ping -c1 10.0.0.1');
	run(command);
	expect(notes().filter((note) => note.includes('no machine'))).toEqual([expect.stringContaining('10.0.0.1 (mgr1)')]);
});

test('a reused port leads to the newest service on every node, even after the old service is removed', () => {
	const { run } = startMachines('29', { workers: 1 });
	run(
		'docker service create -q --name old --mode global -p 80:80 --stop-grace-period 60s busybox httpd -f; docker service rm old'
	);
	run('docker service create -q -p 80:80 nginx');
	for (const seconds of [0, 70]) expect(run(`sleep ${seconds}; curl -s mgr1 wrk1 | grep -c '<h1>'`)).toBe('2\n');
});

test('stopping Docker without its socket warns, and Docker stays stopped', () => {
	const { type } = withTerminal();
	expect(
		type('systemctl stop docker.socket docker; docker ps; systemctl start docker; systemctl restart docker')
	).not.toMatch(/Warning|Swarmlab/);
	expect(type('sudo service docker stop')).toMatch(/can still be activated by:.*Swarmlab stops docker.socket/s);
	expect(type('docker ps; echo code $?')).toContain('code 1');
});

test('docker login always warns before it prompts', () => {
	const { type } = withTerminal();
	for (const rest of ['-u me', '-u me', 'ghcr.io', 'https://quay.io/', 'registry.uni.edu:5050']) {
		expect(type(`docker login ${rest}`)).toMatch(/don't enter a real password.*(Username|Password): $/s);
		type('\x03');
	}
	expect(type('docker login registry:5000')).not.toContain('Swarmlab');
});

test.each([
	['20.10', 'Error starting userland proxy: listen tcp4 0.0.0.0:2377: bind'],
	['28.2', 'failed to bind host port for 0.0.0.0:2377:172.17.0.2:80/tcp'],
	['29', 'failed to bind host port 0.0.0.0:2377/tcp']
] as const)("Docker %s doesn't publish its own ports", (era, words) => {
	const { run } = startMachines(era, { machines: [{ ...numberedMachines(1, 0)[0]!, tcp: 2375 }] });
	const publish = (ports: string): string => run(`docker run -d -p ${ports} nginx`);
	expect(publish('2377:80')).toContain(`${words}: address already in use`);
	for (const ports of ['7946:80', '7946:80/udp', '4789:80/udp', '127.0.0.1:2375:80', '22:80'])
		expect(publish(ports), ports).toContain('address already in use');
	for (const ports of ['4789:80', '2375:80/udp']) expect(publish(ports), ports).toMatch(/^\w{64}\n$/);
	expect(publish('2375:80/udp')).toContain('port is already allocated');
	expect(
		run(
			'docker service create -d --name web -p mode=host,published=7946,target=80 nginx; sleep 3; docker service ps --no-trunc web'
		)
	).toContain('address already in use');
	run('docker swarm leave --force');
	expect(publish('2377:80')).toMatch(/^\w{64}\n$/);
	expect(run('docker swarm init')).toContain('listen tcp 0.0.0.0:2377: bind: address already in use');
});

test('a worker joins by a name in its /etc/hosts', () => {
	const { run } = startMachines('29', { workers: 1, formed: false });
	const token = run('docker swarm init >/dev/null; docker swarm join-token -q worker').trim();
	expect(run(`echo 10.0.0.1 manager >> /etc/hosts; docker swarm join --token ${token} manager:2377`, 'wrk1')).toContain(
		'joined'
	);
});

test("reboot --help doesn't reboot", () => {
	expect(startMachines('29').run('reboot --help; sleep 10; hostname')).toBe('reboot [-f]\nmgr1\n');
});
