// The expected lines are from curl 7.88.1 and GNU wget 1.21.3, and the outcomes on the mesh from Docker 28.5.
import { beforeAll, expect, it } from 'vitest';
import { startMachines, type StartedMachines } from '../world/started-machines.ts';

const URL = '127.0.0.1:8080';
let swarm: StartedMachines;
beforeAll(() => {
	swarm = startMachines('28.2', { workers: 1 });
	for (const line of [
		'docker network create -d overlay --attachable app',
		'docker service create -q --name web --replicas 4 --network app -p 8080:80 traefik/whoami',
		'docker run -d --name client --network app -p 81:80 nginx',
		'docker run -d -p 127.0.0.1:82:80 nginx',
		'docker exec client mkdir /usr/share/nginx/html/folder; sleep 3'
	])
		swarm.run(line);
});

it.each([
	[`curl -s ${URL}{,,,}`, 1],
	[`curl -s '${URL}/[1-4]'`, 1],
	[`curl -s ${URL} mgr1:8080 ${URL} mgr1:8080`, 2],
	[`curl -s -H 'Connection: close' ${URL}{,,,}`, 4],
	[`curl -s --http1.0 ${URL}{,,,}`, 4],
	[`for i in 1 2 3 4; do curl -s ${URL}; done`, 4],
	[`wget -qO- ${URL}{,,,}`, 1],
	[`wget -qO- -T 2 --no-http-keep-alive ${URL}{,,,}`, 4],
	['docker exec client curl -s web web web web', 1],
	['docker exec client curl -s0 web web web web', 4],
	['docker exec client curl -s0 tasks.web{,,,}', 1]
])('%s reaches %i of four tasks', (command, tasks) => {
	const names = swarm.run(command).match(/^Hostname: .*/gm);
	expect(names).toHaveLength(4);
	expect(new Set(names).size).toBe(tasks);
});

it('says when it reuses a connection', () => {
	expect(swarm.run(`curl -sv ${URL} ${URL} mgr1:8080 2>&1 | grep '#'`).split('\n')).toEqual([
		'* Connected to 127.0.0.1 (127.0.0.1) port 8080 (#0)',
		'* Connection #0 to host 127.0.0.1 left intact',
		'* Re-using existing connection #0 with host 127.0.0.1',
		'* Connection #0 to host 127.0.0.1 left intact',
		'* Connected to mgr1 (10.0.0.1) port 8080 (#1)',
		'* Connection #1 to host mgr1 left intact',
		''
	]);
	expect(swarm.run(`curl -s -o /dev/null -w '%{num_connects}' '${URL}/[1-3]'`)).toBe('100');
	expect(swarm.run(`curl -sf -w '%{num_connects}' mgr1:81/none{,}`)).toBe('11');
	expect(
		swarm.run(`docker exec client curl -sL -o /dev/null -w '%{num_redirects} %{num_connects}' localhost/folder`)
	).toBe('1 1');
	expect(swarm.run(`wget -O- ${URL}{,}`)).toContain(`Reusing existing connection to ${URL}.`);
	expect(swarm.run(`curl -s -o 'page-#1#2' '${URL}/{a,b}[1-2]'; echo page-*`)).toBe(
		'page-a1 page-a2 page-b1 page-b2\n'
	);
});

it('connects again if the server has closed the connection', () => {
	const answer = String.raw`read line; printf "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nhi"; sleep 1`;
	swarm.run(`docker run -d -p 83:80 busybox nc -lk -p 80 -e sh -c '${answer}'; sleep 1`);
	expect(swarm.run(`curl -sS -w '%{num_connects}' mgr1:83{,}`)).toBe('hi1hi1');
});

it('shows every request on a kept connection in the diagrams', () => {
	const journeys = (): number =>
		[...swarm.view.journeys.ways.values()].reduce((sum, { count, hops }) => sum + (hops.length === 2 ? count : 0), 0);
	const before = journeys();
	swarm.run(`curl -s ${URL}{,,}`);
	expect(journeys() - before).toBe(3);
	const requests = swarm.view.requests.slice(-3);
	expect(requests).toMatchObject(Array(3).fill({ status: 200, port: 8080, taskId: requests[0]!.taskId }));
});

it.each([
	[
		"curl -sS -m 3 -w '%{remote_ip}' 'http://[::1]:8080'",
		'::1curl: (28) Operation timed out after 3000 milliseconds with 0 bytes'
	],
	['curl -6sv -m 1 localhost:8080', 'Trying [::1]:8080...\n* Connected to localhost (::1) port 8080'],
	["curl -sS -m 1 'https://[::1]:8080'", '(28) Connection timed out after 1000 milliseconds'],
	["wget -T 2 -t 1 'http://[::1]:8080'", 'Read error (Connection timed out) in headers.\nGiving up.'],
	["docker run --network host alpine wget -T 2 'http://[::1]:8080'", 'download timed out'],
	['nc -zv ::1 8080', 'succeeded'],
	["curl -sS '[::1]:81'", 'Welcome to nginx'],
	["curl -sS '[::1]:82'", '(7) Failed to connect to ::1 port 82'],
	["curl -sS '[::1]:99'", '(7) Failed to connect to ::1 port 99'],
	["curl -sv '[2001:db8::1]'", 'Network is unreachable'],
	[`curl -6sS ${URL}`, "(7) Couldn't connect to server"],
	["docker exec client curl -sS '[::1]'", 'Welcome to nginx']
])('IPv6: %s', (command, expected) => {
	expect(swarm.run(command)).toContain(expected);
});
