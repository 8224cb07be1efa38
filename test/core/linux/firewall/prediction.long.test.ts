// Predicts whether nc can connect, using only the output of ss and iptables, and compares that with the actual result.
import { BlockList } from 'node:net';
import { expect, test } from 'vitest';
import { createRng, type Rng } from '../../../../src/core/sim/rng.ts';
import { accessTo } from '../../../../src/core/view/ingress/firewall.ts';
import { startMachines } from '../../world/started-machines.ts';

const PORTS = [22, 2377, 7946, 8080, 8081, 8082, 9000, 9001];
const CLIENTS = { wrk1: '10.0.0.2', wrk2: '10.0.0.3' };

/** A packet's properties, keyed by the iptables option that matches each one. */
type Packet = Record<string, string | number>;

function holds(wanted: string, value: string | number | undefined): boolean {
	return wanted.split(',').some((one) => {
		const [first = '', last = first] = one.split(/[:/]/);
		if (typeof value === 'number') return Number(first) <= value && value <= Number(last);
		if (!one.includes('/')) return new RegExp(`^${one.replace('+', '.*')}$`).test(value ?? '');
		const network = new BlockList();
		network.addSubnet(first, Number(last));
		return network.check(value!);
	});
}

function verdict(listed: string, chain: string, packet: Packet): string | undefined {
	for (const [, conditions, target] of listed.matchAll(new RegExp(`^-A ${chain} (.*)-j (\\S+)`, 'gm'))) {
		const applies = [...conditions!.matchAll(/(! )?-+(\S+) (\S+)/g)].every(
			([, not, option, wanted]) => option === 'm' || holds(wanted!, packet[option!.replace('ports', 'port')]) === !not
		);
		if (!applies) continue;
		if (target === 'RETURN') break;
		const found = /^(ACCEPT|DROP|REJECT)$/.test(target!) ? target : verdict(listed, target!, packet);
		if (found) return found;
	}
	return new RegExp(`^-P ${chain} (\\w+)`, 'm').exec(listed)?.[1];
}

function predict(sockets: string, listed: string, client: string, port: number): string {
	const socket = new RegExp(` (?:\\*|0\\.0\\.0\\.0):${port} .*`).exec(sockets)?.[0];
	const isMesh = listed.includes(`DOCKER-INGRESS -p tcp -m tcp --dport ${port} `);
	const [d, o, dport] = socket?.includes('docker-proxy')
		? [/^-A DOCKER -d (\S+)\/32/m.exec(listed)![1]!, 'docker0', 80]
		: isMesh
			? ['172.18.0.2', 'docker_gwbridge', port]
			: ['10.0.0.1', '', port];
	const both = { p: 'tcp', ctorigdstport: port };
	const there = verdict(listed, o ? 'FORWARD' : 'INPUT', {
		...both,
		s: client,
		d,
		i: 'eth0',
		o,
		sport: 40000,
		dport,
		ctstate: 'NEW'
	});
	const answer = { ...both, s: d, d: client, i: o, o: 'eth0', sport: dport, dport: 40000, ctstate: 'ESTABLISHED' };
	if (there === 'REJECT') return 'refused';
	if (there === 'DROP' || verdict(listed, o ? 'FORWARD' : 'OUTPUT', answer) !== 'ACCEPT') return 'timed out';
	return socket ? 'succeeded' : 'refused';
}

function randomChange(rng: Rng): string {
	const pick = <T>(all: readonly T[]): T => all[Math.floor(rng.between(0, all.length))]!;
	const port = pick([...PORTS, 80]);
	const source = pick(['10.0.0.2', '10.0.0.3', '10.0.0.0/24', '10.1.0.0/16']);
	const chain = pick(['INPUT', 'DOCKER-USER']);
	const ports = pick([
		`--dport ${port}`,
		`! --dport ${port}`,
		'-m multiport --dports 22,8081:9000',
		`-m conntrack --ctorigdstport ${port}`
	]);
	const from = pick(['', `-s ${source}`, `! -s ${source}`, '-i eth0', '-i eth1']);
	const rule = `iptables -${pick(['I', 'A'])} ${chain} ${from} -p ${pick(['tcp', 'tcp', 'udp'])} ${ports} -j ${pick(['ACCEPT', 'DROP', 'REJECT', 'RETURN'])}`;
	const action = pick(['allow', 'deny', 'reject']);
	return pick([
		rule,
		rule,
		rule,
		`iptables -D ${chain} 1`,
		`iptables -I OUTPUT -p tcp --sport ${port} -j DROP`,
		`ufw ${action} ${port}`,
		`ufw ${action} from ${source}`,
		`ufw default ${action}`,
		`ufw ${pick(['enable', 'enable', 'disable'])}`,
		`fault ${pick(['block', 'unblock'])} mgr1 ${pick([2377, 7946])}`,
		`docker ${pick(['start', 'kill'])} ${pick(['published', 'local', 'direct'])}`
	]);
}

test('in random worlds, ss and iptables predict whether nc can connect', () => {
	const counts = new Map<string, number>();
	for (let seed = 1; seed <= 6; seed++) {
		const rng = createRng(seed);
		const { run, wait, view } = startMachines(seed % 2 ? '29' : '20.10', { workers: 2 });
		run('docker service create --name mesh -p 8080:80 --constraint node.role==manager nginx');
		run('docker run -d --name published -p 8081:80 nginx; docker run -d --name local -p 127.0.0.1:8082:8082 nginx');
		run('docker run -d --name direct --net host busybox httpd -f -p 9000');
		for (let round = 0; round < 10; round++) {
			run(`${randomChange(rng)}; ${randomChange(rng)}`);
			wait(2);
			const [sockets, listed] = [run('ss -tlnp'), run('iptables -S').replace(/^-A DOCKER .* 8082 .*/m, '')];
			const missed = new Set<number>();
			for (const [client, address] of Object.entries(CLIENTS)) {
				const got = run(`nc -zv -w 1 10.0.0.1 ${PORTS.join(' ')}`, client).match(/succeeded|refused|timed out/g)!;
				expect(got, `seed ${seed}, ${client}\n${sockets}${listed}`).toEqual(
					PORTS.map((port) => predict(sockets, listed, address, port))
				);
				for (const outcome of got) counts.set(outcome, (counts.get(outcome) ?? 0) + 1);
				for (const [i, port] of PORTS.entries()) if (got[i] !== 'succeeded') missed.add(port);
			}
			// The diagrams must match the prediction for every listening port.
			for (const port of [22, 2377, 7946, 8080, 8081].filter((one) => sockets.includes(`:${one} `)))
				expect(Boolean(accessTo(view, 'mgr1', port)?.neighbours), `seed ${seed}, ${port}\n${listed}`).toBe(
					missed.has(port)
				);
		}
	}
	console.log('connections as predicted:', counts);
	expect([...counts.values()].filter((count) => count > 100)).toHaveLength(3);
});
