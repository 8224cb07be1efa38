// Tests debugging with netshoot, and the nodes' certificate files. The expected messages come from a real Docker 20.10.
import { expect, test } from 'vitest';
import { startMachines } from '../started-machines.ts';

const INSIDE = 'docker run -q --rm --net container:web';

test('netshoot has the addresses, names and ports of the container whose network it joins', () => {
	const { run, notes } = startMachines('29');
	run(
		'docker network create yard; docker run -d --name web -h shop --net yard nginx; docker run -d --name db --net yard redis'
	);
	const address = (name: string): string =>
		run(`docker inspect -f '{{.NetworkSettings.Networks.yard.IPAddress}}' ${name}`);
	const inside = (command: string): string => run(`${INSIDE} nicolaka/netshoot ${command}`);
	expect(inside('hostname')).toBe('shop\n');
	expect(inside('ip -br addr')).toContain(address('web').trim());
	expect(inside('dig +short db')).toBe(address('db'));
	expect(inside('ss -tln')).toContain(':80 ');
	expect(inside('curl -sI localhost')).toContain('200 OK');
	expect(inside('nc -zv db 6379')).toContain('succeeded');
	expect(notes()).toEqual([]);
	expect(inside('nmap db')).toContain('does not simulate nmap');
	expect(run('echo "echo hi" | docker run -i nicolaka/netshoot')).toBe('hi\n');
	expect(run(`${INSIDE} nginx`)).toContain('already in use');
	expect(run(`${INSIDE} -h other alpine`)).toContain('conflicting options: hostname and the network mode');

	for (let i = 0; i < 2; i++) {
		run(`${INSIDE} -d --name side redis; sleep 2`);
		expect(run('docker exec db redis-cli -h web ping')).toBe('PONG\n');
		expect(run('docker rm -f side; docker exec db redis-cli -h web ping')).toContain('refused');
	}
	run(`${INSIDE} -d --name stays nicolaka/netshoot sleep 1d; docker stop web`);
	expect(inside('true')).toContain('cannot join network of a non running container');
	expect(run('docker start web; docker exec stays ip -br addr')).not.toContain('eth0');
});

test.each(['reboot', 'systemctl restart docker', 'fault kill $(hostname)'])(
	'containers on an overlay come back after %s',
	(command) => {
		const { run, wait } = startMachines('29', { workers: 1 });
		run('docker network create -d overlay --attachable yard');
		for (const node of ['mgr1', 'wrk1']) run(`docker run -d --name on-${node} --restart always --net yard nginx`, node);
		for (const node of ['wrk1', 'mgr1']) {
			run(command, node);
			wait(60);
			run('systemctl start docker; sleep 30', node);
			expect(run('docker exec on-mgr1 curl -sSI -m 3 on-wrk1'), node).toContain('200 OK');
			expect(run('docker exec on-wrk1 curl -sSI -m 3 on-mgr1', 'wrk1'), node).toContain('200 OK');
		}
	}
);

test("each node's certificate files belong to its swarm, also after a rotation", () => {
	const { run } = startMachines('29', { workers: 1 });
	const swarm = run("docker info -f '{{.Swarm.Cluster.ID}}'").trim();
	for (const change of ['true', 'docker swarm ca --rotate']) {
		run(change);
		for (const [node, role] of [
			['mgr1', 'manager'],
			['wrk1', 'worker']
		]) {
			const there = (command: string): string => run(`cd /var/lib/docker/swarm/certificates; ${command}`, node);
			expect(there('cat swarm-root-ca.crt')).toBe(run('docker swarm ca'));
			const text = there('openssl x509 -noout -text -in swarm-node.crt');
			expect(text).toContain(`Subject: O = ${swarm}, OU = swarm-${role}, CN = `);
			expect(text).toContain(`DNS:swarm-${role}`);
			expect(there('openssl verify -CAfile swarm-root-ca.crt swarm-node.crt')).toContain('OK');
		}
	}
});
