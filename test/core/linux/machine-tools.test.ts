import { expect, test } from 'vitest';
import { DEFAULT_ERA } from '../../../src/core/era/era.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';
import { smallSwarm } from '../images/small-swarm.ts';

/**
 * Runs each command line and checks its output. The expected ssh and scp messages come from OpenSSH 9.2, and the columns
 * of ss, netstat and ip come from a real swarm.
 */
function check(swarm: ReturnType<typeof smallSwarm>, cases: readonly [line: string, printed: string | RegExp][]): void {
	for (const [line, printed] of cases) {
		if (typeof printed === 'string') expect(swarm.text(line), line).toBe(printed);
		else expect(swarm.text(line), line).toMatch(printed);
	}
	console.log(`${cases.length} lines`);
}

test('ssh, scp and docker reach another machine, unless the network blocks them', () => {
	check(smallSwarm({ workers: 1 }), [
		[
			"echo hi | ssh -o StrictHostKeyChecking=no root@wrk1 'cat > f; hostname; cat f; exit 3'; echo $?",
			'wrk1\nhi\n3\n'
		],
		['ssh wrk1 nope 2> /dev/null; echo $?; ssh wrk1 yes | head -1', '127\ny\n'],
		[
			"printf 'a\\nb\\n' | while read l; do ssh -n wrk1 echo $l; done; printf 'a\\nb\\n' | while read l; do ssh wrk1 echo $l; done",
			'a\nb\na\n'
		],
		['openssl rand 999 > r; ssh wrk1 cat < r | cmp - r && echo same', 'same\n'],
		['ssh ubuntu@wrk1 true; echo $?', '255\nubuntu@wrk1: Permission denied (publickey).\n'],
		['ssh nope true', 'ssh: Could not resolve hostname nope: Name or service not known\n'],
		['ssh wrk1 -p 2222 true', 'ssh: connect to host wrk1 port 2222: Connection refused\n'],
		[
			'mkdir -p d/e; echo a > d/e/x.yml; chmod 600 d/e/x.yml; scp -r d wrk1:/tmp; ssh wrk1 stat -c %a /tmp/d/e/x.yml',
			'600\n'
		],
		["scp 'wrk1:/tmp/d/e/*.yml' . && cat x.yml", 'a\n'],
		['scp nope wrk1:; echo $?', '255\nscp: stat local "nope": No such file or directory\n'],
		['scp d wrk1:x', 'scp: local "d" is not a regular file\nscp: failed to upload file d to x\n'],
		['scp r wrk1:no/r', 'scp: dest open "no/r": No such file or directory\nscp: failed to upload file r to no/r\n'],
		['scp wrk1:nope .', 'scp: nope: No such file or directory\n'],
		["docker -H ssh://wrk1 info --format '{{.Name}}'", 'wrk1\n'],
		[
			'docker context create far --docker host=ssh://root@wrk1 &> /dev/null; echo in | docker -c far run -qi --rm alpine cat',
			'in\n'
		],
		['ssh wrk1 docker save alpine | docker load', /Loaded image: alpine:latest/],
		[
			'ssh wrk1 systemctl stop docker 2> /dev/null; docker -c far ps',
			/^Cannot connect to the Docker daemon at http:\/\/docker.example.com/
		],
		[
			'(sleep 1; fault partition wrk1 > /dev/null) & ssh wrk1 sleep 500; echo $?',
			'255\nTimeout, server wrk1 not responding.\n'
		],
		['ssh -o ConnectTimeout=3 wrk1 true', 'ssh: connect to host wrk1 port 22: Connection timed out\n'],
		[
			'docker -c far ps',
			/^error during connect: Get .* has exited with exit status 255, .*stderr=ssh: connect to host wrk1 port 22/
		]
	]);
});

test('ssh without a command opens a remote shell that handles Ctrl-C and can be exited', () => {
	const cluster = { machines: numberedMachines(1, 1), formed: true, network: DEFAULT_NETWORK };
	const world = new World({
		version: RECORDING_VERSION,
		seed: 1,
		era: DEFAULT_ERA,
		cluster,
		lesson: '',
		inputs: [],
		end: 0
	});
	const terminal = world.terminal('mgr1');
	let printed = '';
	terminal.onOutput((text) => (printed += text));
	const type = (keys: string): string => {
		printed = '';
		terminal.input(keys);
		world.sim.runUntil(world.sim.now + 1000);
		return printed;
	};
	type('');
	expect(type('ssh wrk1\r')).toContain('root@wrk1');
	type('sleep 100\r');
	expect(type('\x03')).toMatch(/\^C.*root@wrk1/s);
	terminal.resize(61, 20);
	expect(type('echo "$HOSTNAME is $COLUMNS wide"\r')).toContain('wrk1 is 61 wide\r\n');
	expect(type('exit\r')).toMatch(/logout\r\nConnection to wrk1 closed.\r\n.*root@mgr1/s);
	type('ssh wrk1\r');
	type('sleep 100\r');
	expect(type('~.')).toMatch(/Connection to wrk1 closed.\r\n.*root@mgr1/s);
	expect(type('ssh wrk1 ps aux\r')).not.toContain('sleep 100');
});

test("ss, netstat, ip and df reflect the machine's state", () => {
	const swarm = smallSwarm({ workers: 1 });
	swarm.run('docker service create -q --name web -p 8080:80 nginx; docker run -qd --name own -p 81:80 nginx', 5);
	check(swarm, [
		['ss -ulnH', 'UNCONN 0 0 0.0.0.0:4789 0.0.0.0:*\nUNCONN 0 0       *:7946       *:*\n'],
		[
			'ss -tlnp',
			/^State {2}Recv-Q Send-Q Local Address:Port Peer Address:PortProcess .*\*:2377 +\*:\* +users:\(\("dockerd".*\*:8080 /s
		],
		['netstat -tlnp | grep :81', /^tcp {8}0 {6}0 0\.0\.0\.0:81 {14}0\.0\.0\.0:\* {15}LISTEN {6}\d+\/docker-proxy/],
		["ssh wrk1 ss -tlnH | awk '{print $4}' | xargs", '0.0.0.0:22 [::]:22 *:7946 *:8080\n'],
		["ssh wrk1 'docker swarm leave > /dev/null; ss -tulnH' | wc -l", '2\n'],
		[
			'ip -br a | head -3',
			'lo               UNKNOWN        127.0.0.1/8 \neth0             UP             10.0.0.1/24 \ndocker0          UP             172.17.0.1/16 \n'
		],
		["ip -o -4 addr show eth0 | awk '{print $4}'; ip route get 1 | awk '{print $7; exit}'", '10.0.0.1/24\n10.0.0.1\n'],
		['ip a show eth9', 'Device "eth9" does not exist.\n'],
		['ip link set eth0 down', 'ip: swarmlab does not simulate link set eth0 down\n'],
		['docker run -q --rm --network host alpine ip -o a | grep -c docker_gwbridge', '1\n'],
		[
			"docker run --rm --tmpfs /t:size=1m alpine sh -c 'head -c 8192 /dev/zero > /t/f; df /t | tail -1' | xargs",
			'tmpfs 1024 8 1016 1% /t\n'
		],
		["fault fill disk mgr1 > /dev/null; df -h / | awk 'NR == 2 {print $4, $5}'", '0 100%\n']
	]);
});

test('an image only has the tools that the real one has, and a script in it can serve HTTP', () => {
	const swarm = smallSwarm();
	const has = (image: string, before = ''): string =>
		`docker run -q --rm ${image} sh -c '${before} for c in base64 envsubst htpasswd httpd ip jq openssl ss; do command -v $c > /dev/null && echo $c; done' | xargs`;
	swarm.run(
		`
		mkdir -p w/cgi-bin; echo hi > w/index.html
		printf '#!/bin/sh\\necho Content-type: text/plain; echo; echo $QUERY_STRING; cat' > w/cgi-bin/a; chmod +x w/cgi-bin/a
		docker run -qd -p 81:80 -v $PWD/w:/w busybox httpd -f -h /w
		docker run -qd -p 82:80 alpine nc -lk -p 80 -e sh -c 'read line; echo >> /n; printf "HTTP/1.1 200 OK\\n\\n"; wc -l < /n'
		docker run -qd -p 83:80 alpine sh -c 'printf "HTTP/1.1 200 OK\\n\\nonce\\n" | nc -l -p 80; sleep 99'`,
		1
	);
	check(swarm, [
		[has('alpine'), 'base64 ip\n'],
		[has('busybox'), 'base64 httpd ip\n'],
		[has('debian'), 'base64\n'],
		[has('nginx'), 'base64 envsubst openssl\n'],
		[has('httpd:2.4'), 'base64 htpasswd httpd openssl\n'],
		[has('alpine', 'apk add -q jq gettext iproute2;'), 'base64 envsubst ip jq ss\n'],
		['docker run --rm -u 1000 alpine apk add jq', /^ERROR: Unable to lock database: Permission denied/],
		["curl -s localhost:81; curl -s -d body 'localhost:81/cgi-bin/a?q=1'", 'hi\nq=1\nbody'],
		["curl -s -o /dev/null -w '%{http_code}' --path-as-is localhost:81/../etc/passwd", '404'],
		['curl -s localhost:82 localhost:82', '1\n2\n'],
		['curl -s localhost:83; sleep 1; curl -s localhost:83 || echo closed', 'once\nclosed\n'],
		['curl -s --unix-socket /var/run/docker.sock http://localhost/info | jq -r .Name', 'mgr1\n']
	]);
});
