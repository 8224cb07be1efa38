import { expect, test } from 'vitest';
import { startMachines } from '../../world/started-machines.ts';

const NODES = "docker node ls --format '{{.Status}}' | xargs";

test('ufw breaks the overlay at once, and the cluster when Docker restarts', () => {
	const { run, wait } = startMachines('29', { workers: 1 });
	const page = (): string => run("curl -so /dev/null -m 2 -w '%{http_code}' 10.0.0.1");
	run('docker service create -p 80:80 --constraint node.role==worker nginx; ufw enable');
	wait(60);
	expect([run(NODES), page()]).toEqual(['Ready Ready\n', '000']);
	run('ufw allow 4789/udp');
	expect(page()).toBe('200');
	run('ufw allow 4789/udp; ufw enable; systemctl restart docker', 'wrk1');
	wait(40);
	expect(run(NODES)).toBe('Ready Down\n');
	// A worker doesn't need to open port 2377.
	run('ufw allow 2377/tcp; ufw allow 7946');
	wait(60);
	expect([run(NODES), page()]).toEqual(['Ready Ready\n', '200']);
});

test('a reboot keeps faults and saved rules, and iptables can undo a fault', () => {
	const { run, wait } = startMachines('29', { workers: 1 });
	const afterReboot = (): string[] => {
		run('fault power off mgr1; fault power on mgr1', 'wrk1');
		wait(5);
		return run('iptables -S').match(/(?<=--dport )\d+/g) ?? [];
	};
	run('fault block mgr1 4789; iptables -A DOCKER-USER -p tcp --dport 81 -j DROP');
	expect(afterReboot()).toEqual(['4789']);
	run('iptables -D INPUT 1; ufw allow 82/tcp; ufw enable; fault heal');
	expect(afterReboot()).toEqual(['82']);
	run('systemctl disable ufw');
	expect(afterReboot()).toEqual([]);
	run('apt-get update; apt-get install -y iptables-persistent');
	expect(run('ufw status')).toContain('command not found');
	run('iptables -A DOCKER-USER -p tcp --dport 83 -j DROP; netfilter-persistent save');
	expect(afterReboot()).toEqual(['83']);
});

test("containers' traffic is forwarded, and needs Docker's rules", () => {
	const { run } = startMachines('29', { workers: 1 });
	run('docker run -d --name box --restart always alpine sleep 1000');
	const reaches = (address: string): boolean => run(`docker exec box nc -zv -w 1 ${address} 22`).includes('open');
	run('iptables -I DOCKER-USER -i eth0 -j DROP');
	expect(reaches('10.0.0.2')).toBe(false);
	run('iptables -I DOCKER-USER -m state --state ESTABLISHED -j ACCEPT');
	expect(reaches('10.0.0.2')).toBe(true);
	run('iptables -F');
	expect(reaches('10.0.0.2')).toBe(false);
	run('systemctl restart docker; sleep 3; ufw default deny outgoing; ufw enable');
	expect([reaches('10.0.0.2'), reaches('172.17.0.1')]).toEqual([true, false]);
});

test('containers exchange UDP over an overlay, which needs ESP if it is encrypted', () => {
	const { run, wait } = startMachines('29', { workers: 1 });
	run(
		'docker network create -d overlay --attachable -o encrypted n; ufw allow 2377,7946/tcp; ufw allow 4789; ufw enable'
	);
	run('docker run -d --name ear --net n alpine nc -lu -p 5000');
	const say = (word: string): string =>
		run(`docker run --rm --net n alpine sh -c 'sleep 1; echo ${word} | nc -u -w 1 ear 5000'`, 'wrk1');
	say('lost');
	run('ufw allow proto esp from 10.0.0.2');
	say('heard');
	wait(1);
	expect(run('docker logs ear')).toBe('heard\n');
});

test('ufw limit refuses the sixth connection, and rules have limits', () => {
	const { run } = startMachines('29', { workers: 1 });
	run('ufw limit ssh; ufw enable');
	expect(run('for i in $(seq 6); do nc -z mgr1 22; echo -n $?; done; sleep 31; nc -z mgr1 22; echo $?', 'wrk1')).toBe(
		'0000010\n'
	);
	const before = run('iptables -S');
	expect(run("(echo '*filter'; yes -- '-A INPUT -j DROP' | head -1100; echo COMMIT) | iptables-restore")).toContain(
		'more than 1000 rules'
	);
	expect(run('iptables -A ufw-user-input -j ufw-before-input')).toContain('Too many links');
	expect(run('iptables -t nat -L')).toContain('does not simulate');
	expect(run('iptables -S')).toBe(before);
});

test("rules must name the swarm's configured port, and disappear when ufw is removed", () => {
	const { run } = startMachines('29', { workers: 1, formed: false });
	run(
		'docker swarm init --data-path-port 7789; ssh wrk1 docker swarm join --token $(docker swarm join-token -q worker) mgr1'
	);
	run('docker service create -p 80:80 --constraint node.role==worker nginx');
	expect(run('ss -uln', 'wrk1')).toContain(':7789');
	const changes = ['ufw allow 4789; ufw enable', 'ufw allow 7789', 'ufw deny 7789', 'apt-get purge -y ufw'];
	const codes = changes.map((change) =>
		run(`(${change}) >/dev/null; curl -so /dev/null -m 2 -w '%{http_code}' 10.0.0.1`)
	);
	expect(codes).toEqual(['000', '200', '000', '200']);
});
