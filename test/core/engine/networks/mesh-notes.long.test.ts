import { expect, it } from 'vitest';
import { startMachines, type StartedMachines } from '../../world/started-machines.ts';

const WEB = 'docker service create -q --name web -p 8080:80 --constraint node.role==manager nginx:alpine';
const GET = String.raw`printf 'GET / HTTP/1.0\r\n\r\n'`;

it.each([
	'curl -s localhost:8080',
	'curl -s shop.localhost:8080',
	'wget -qO- localhost:8080',
	`${GET} | nc localhost 8080`,
	`${GET} | telnet localhost 8080`,
	'docker run --network host alpine wget -qO- localhost:8080'
])('localhost answers on a port of the mesh, with one note: %s', (command) => {
	const swarm = startMachines('28.2');
	swarm.run(WEB);
	const output = swarm.run(`for i in 1 2; do ${command}; done`);
	expect(output).toContain('Welcome to nginx');
	expect(output).not.toContain('Swarmlab');
	expect(swarm.notes()).toEqual([expect.stringContaining('Use 127.0.0.1')]);
});

it('has no note about localhost where real Docker answers', () => {
	const swarm = startMachines('28.2');
	swarm.run(`${WEB}; docker service create -q -p 80:80 -p mode=host,published=81,target=80 nginx:alpine`);
	swarm.run('docker run -d --name own -p 82:80 nginx:alpine; sleep 2');
	for (const command of [
		'curl -4 localhost:8080',
		'wget -4 -O- localhost:8080',
		'nc -z localhost 8080 && curl 127.0.0.1:8080',
		'curl localhost:81',
		'curl localhost:82',
		'docker exec own curl localhost'
	])
		expect(swarm.run(command), command).toContain('Welcome to nginx');
	expect(swarm.notes()).toEqual([]);
});

it("doesn't blame localhost for a request that fails for another reason", () => {
	const swarm = startMachines('28.2');
	swarm.run(WEB.replace('8080:80', '8080:81'));
	for (const command of ['curl localhost:8080', 'wget -O- localhost:8080', `${GET} | nc localhost 8080`])
		expect(swarm.run(command), command).not.toContain('Welcome to nginx');
	expect(swarm.notes()).toEqual([]);
});

function withNewIngress(subnet = '10.44.0.0/24'): StartedMachines {
	const swarm = startMachines('28.2', { workers: 1 });
	swarm.run('echo y | docker network rm ingress; sleep 5');
	swarm.run(`docker network create -d overlay --ingress --subnet ${subnet} ingress; ${WEB}`);
	return swarm;
}

it('a node without the new ingress network answers, with a note', () => {
	const swarm = withNewIngress();
	swarm.run('curl mgr1:8080');
	expect(swarm.notes()).toEqual([]);
	expect(swarm.run('curl wrk1:8080')).toContain('Welcome to nginx');
	expect(swarm.notes()).toEqual([expect.stringMatching(/wrk1 .* new ingress network/)]);
});

it.each([
	['mgr1', 'docker service create -q --name all --mode global nginx; docker service rm all'],
	['mgr1', 'docker node update wrk1'],
	['wrk1', 'systemctl restart docker']
])('a node joins the new ingress network after %s$ %s', (machine, cure) => {
	const swarm = withNewIngress();
	expect(swarm.run('docker network ls', 'wrk1')).not.toContain('ingress');
	swarm.run(`${cure}; sleep 15`, machine);
	expect(swarm.run('docker network ls', 'wrk1')).toContain('ingress');
	expect(swarm.run('curl wrk1:8080')).toContain('Welcome to nginx');
	expect(swarm.notes()).toEqual([]);
});

it('mentions an overlapping subnet to those who chose or inspect it', () => {
	const overlap = [expect.stringContaining("overlaps the machines' addresses")];
	const preset = startMachines('28.2', { workers: 1 });
	preset.run(`${WEB}; curl wrk1:8080`);
	expect(preset.notes()).toEqual([]);
	preset.run('docker network inspect ingress');
	expect(preset.notes()).toEqual(overlap);

	const own = startMachines('28.2', { workers: 1, formed: false });
	own.run(`docker swarm init; ${WEB}; curl mgr1:8080`);
	expect(own.notes()).toEqual([]);
	for (const swarm of [own, withNewIngress('10.0.0.0/25')]) {
		expect(swarm.run('curl mgr1:8080', 'wrk1')).toContain('Welcome to nginx');
		expect(swarm.notes()).toEqual(overlap);
	}
});

it('says that a real node needs time after a partition', () => {
	const swarm = startMachines('28.2', { workers: 2 });
	const partition = "fault partition wrk2 '|' mgr1 wrk1; sleep 20; fault heal; sleep 4";
	swarm.run(`${WEB}; ${partition}; curl wrk1:8080; sleep 20; curl wrk2:8080`);
	expect(swarm.notes()).toEqual([]);
	swarm.run(`${partition}; curl wrk2:8080`);
	expect(swarm.notes()).toEqual([expect.stringContaining('a node that was cut off')]);
});
