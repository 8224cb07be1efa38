import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { startMachines } from '../../world/started-machines.ts';

/** Masks numbers, and removes the HTTP details, which our tcpdump doesn't decode. */
const formOf = (line: string): string => line.replace(/: HTTP.*/, '').replace(/\d+/g, 'N');
const REAL = new Set(readFileSync('test/support/data/diagnostics/tcpdump.txt', 'utf8').split('\n').map(formOf));

const { run } = startMachines('29', { workers: 1 });
run(
	'docker network create -d overlay --attachable --subnet 10.9.0.0/24 yard; docker run -d --name client --net yard nginx:alpine'
);
run(
	'docker service create --name web --network yard --constraint node.role==worker nginx; docker pull nicolaka/netshoot'
);
run('docker run -d -p 8080:80 nginx; docker pull nicolaka/netshoot', 'wrk1');
const FETCH = 'docker exec client curl -m 2 web';

/** Returns tcpdump's output on wrk1 while mgr1 runs a command. */
function capture(options: string, command: string, before = ''): string {
	return run(`${before} timeout 8 tcpdump ${options} & sleep 3; ssh mgr1 '${command}' >/dev/null 2>&1; wait`, 'wrk1');
}

test('every line has the same format as real tcpdump output', () => {
	const plain = 'curl wrk1:81; ping -c 1 wrk1; echo hi | nc -u -w 1 wrk1 9999';
	const text = [
		capture('-n not port 22', `curl wrk1:8080; ${FETCH}; docker exec client ping -c 1 tasks.web; ${plain}`),
		capture('-qnni eth0', plain),
		capture('-i any icmp or port 81 or 7946', plain)
	].join('');
	const forms = new Set(text.split('\n').map(formOf));
	expect([...forms].filter((form) => !REAL.has(form))).toEqual([]);
	for (const part of [
		'vni 4097\nIP 10.9.0.',
		'.2377: Flags [P.]',
		'mgr1.7946 > wrk1.7946',
		'[R.]',
		'9999: UDP, length 3',
		'echo reply'
	])
		expect(text).toContain(part);
	console.log(`${forms.size} forms of lines, of ${REAL.size} recorded ones`);
});

test.each([
	['icmp', 2],
	['-c 1 icmp', 1],
	['-Q out icmp', 1],
	['-i lo', 0],
	['src host mgr1 and icmp', 1],
	['tcp dst port 81 or 82', 2],
	['udp port 81', 0],
	["'portrange 81-82 && !(dst wrk1)'", 2],
	['icmp or port 81 and src mgr1', 2],
	['net 172.16.0.0/12', 0]
])('tcpdump %s captures %i packets', (options, count) => {
	expect(capture(options, 'ping -c 1 wrk1; nc -z wrk1 81; nc -z wrk1 82')).toContain(
		`\n${count} packet${count === 1 ? '' : 's'} captured`
	);
});

test('tcpdump refuses the same arguments as the real one', () => {
	expect(
		run('tcpdump prot 3; tcpdump port 99999; tcpdump port foo; tcpdump -c x; tcpdump -i eth9').split(/^tcpdump: /m)
	).toEqual([
		'',
		"can't parse filter expression: syntax error\n",
		'illegal port number 99999 > 65535\n',
		"unknown port 'foo'\n",
		'invalid packet count x\n',
		'eth9: No such device exists\n(No such device exists)\n'
	]);
});

test('tcpdump in a container shows the address that the container dialled, and can be stopped', () => {
	const vip = run('docker exec client getent hosts web').split(/\s/)[0]!;
	run(
		`docker run -d --name dump --net container:client nicolaka/netshoot tcpdump -ni eth0; sleep 1; ${FETCH}; docker stop dump`
	);
	expect(run('docker logs dump')).toContain(`> ${vip}.80: Flags [S]`);
	expect(run('docker wait dump')).toBe('0\n');
});

test("a container's pings and UDP packets show on its bridge and in its own namespace", () => {
	const send = 'docker exec probe sh -c "ping -c 1 wrk1; echo hi | nc -u -w 1 wrk1 99" > /dev/null';
	run('docker run -d --name probe nicolaka/netshoot sleep 1d');
	for (const dump of ['timeout 5 tcpdump -ni docker0', 'docker exec probe timeout 5 tcpdump -n'])
		expect(run(`${dump} src net 172.17 & sleep 1; ${send}; wait`), dump).toMatch(
			/echo request.*\n.*\.99: UDP, length 3/
		);
});

test('a packet that the firewall drops reaches the machine, but not the task', () => {
	const inside = 'docker run --rm --net container:$(docker ps -qf name=web) nicolaka/netshoot';
	expect(capture('-n port 80', FETCH, inside)).toContain('Flags [S.]');
	run('iptables -I INPUT -p udp --dport 4789 -j DROP', 'wrk1');
	expect(capture('-n port 80', FETCH, inside)).toContain('\n0 packets captured');
	for (const where of ['', 'docker run --rm --net host nicolaka/netshoot'])
		expect(capture('-n udp port 4789', FETCH, where).match(/Flags \S+/g)).toEqual(['Flags [S],']);
});
