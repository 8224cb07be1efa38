// Runs the firewall script of "Go live" with the real ufw, iptables, sshd and Docker, and scans the servers from outside:
//   npm run lab -- test/real/lab/checks/firewall/scan.ts
import { readFileSync } from 'node:fs';
import { attempt, reboot, rentServers, run, SERVERS, STRANGER, upload, type Server } from './servers.ts';

const SCRIPT = readFileSync('lessons/live-running/files/srv1/firewall.sh', 'utf8');
const FIRST_LESSON = 'lessons/live-firewall/files/srv1';
const [first, second, third] = SERVERS;

/**
 * The TCP ports that also get a slow scan. 700x are host processes, 600x use the routing mesh, 80 and 500x belong to a
 * container with IPv6, and 808x are published in host mode.
 */
const TCP_PORTS = '22,80,2222,2377,5001,6001,7001,7946,8081,22022';
const UDP_PORTS = '5003 6003 7003 8083';
const LISTEN = `
answer() { "\${@:2}" socat "$1,fork,reuseaddr" 'SYSTEM:read line; echo yes' &>/dev/null & }
inside() { echo nsenter -n -t "$(docker inspect -f '{{.State.Pid}}' "$1")"; }
mesh="nsenter --net=/run/docker/netns/ingress_sbox"
timeout 120 sh -c 'until docker ps | grep -q " web\\."; do sleep 1; done'
docker rm -f plain
docker network inspect six || docker network create --ipv6 --subnet fd00:6::/64 six
docker run -d --name plain --network six -p 80:80 -p 5001:80 -p 5003:53/udp nginx
answer TCP6-LISTEN:7001
answer UDP6-RECVFROM:7003
answer UDP6-RECVFROM:53 $(inside plain)
answer UDP4-RECVFROM:53 $(inside $(docker ps -qf name=web))
# Without IPVS, Docker doesn't set up the routing mesh. These rules forward ports to its namespace in the same way.
for port in 'tcp --dport 6001' 'udp --dport 6003'; do
	iptables -t nat -I PREROUTING -m addrtype --dst-type LOCAL -p $port -j DNAT --to-destination 172.18.0.2
	iptables -I FORWARD 2 -p $port -j ACCEPT
done
answer TCP4-LISTEN:6001 $mesh
answer UDP4-RECVFROM:6003 $mesh
# Docker 20.10 only has this chain for IPv4. Current versions add it for IPv6, too.
ip6tables -N DOCKER-USER || true
ip6tables -I FORWARD -j DOCKER-USER
sleep 3`;

let checks = 0;
let failures = 0;
function check(what: string, actual: string | boolean, expected: string | boolean = true): void {
	checks++;
	if (actual !== expected) failures++;
	console.log(actual === expected ? `ok   ${what}` : `FAIL ${what}\n  expected: ${expected}\n  got: ${actual}`);
}

const sorted = (ports: string): string => [...new Set(ports.split(/\s+/))].sort().join(' ');

/** Scans all TCP ports and the listening UDP ports. The fast scan can lose packets, so TCP_PORTS also get a slow one. */
function openPorts(address: string): string {
	const isV6 = address.includes(':');
	return sorted(
		run(
			STRANGER,
			`for port in ${UDP_PORTS}; do
				(echo | socat -t 2 - UDP:${isV6 ? `[${address}]` : address}:$port 2>&1 | grep -q yes && echo $port/udp) &
			done
			wait
			scan() { nmap ${isV6 ? '-6' : ''} -n -Pn -oG - "$@" ${address} 2>&1; }
			(scan -p ${TCP_PORTS}; scan -p- --min-rate 50000 --max-retries 0) | grep -oP '\\d+(?=/open/)'`
		)
	);
}

/**
 * Checks which of a server's ports are open from outside.
 * @param meshPorts ports that are only open over IPv4, because the routing mesh has no IPv6
 */
function checkOpen(when: string, server: Server, ports: string, meshPorts = ''): void {
	const { host, publicInterface, sshPort } = server;
	check(
		`${when}: ${publicInterface}, IPv4`,
		openPorts(`203.0.113.${host}`),
		sorted(`${sshPort} ${ports} ${meshPorts}`.trim())
	);
	check(`${when}: ${publicInterface}, IPv6`, openPorts(`2001:db8::${host}`), sorted(`${sshPort} ${ports}`));
}

function checkTraffic(when: string): void {
	const inWeb = 'docker exec $(docker ps -qf name=web)';
	const peer = run(first.machine, 'docker ps -qf name=web');
	const probes = {
		'a task reaches the internet': `${inWeb} nc -w 3 203.0.113.99 7000 | grep internet`,
		'a container reaches it over IPv6': 'docker exec plain nc -w 3 2001:db8::99 7000 | grep internet',
		'the overlay works': `${inWeb} wget -qO- ${run(first.machine, `docker inspect -f '{{.NetworkSettings.Networks.back.IPAddress}}' ${peer}`)}`,
		'private ports are open to nodes': 'for port in 2377 7946 6001 8081; do : </dev/tcp/10.0.0.1/$port; done'
	};
	for (const [what, line] of Object.entries(probes)) {
		upload(second.machine, 'probe.sh', line);
		check(`${when}: ${what}`, attempt(second.machine, 'timeout 20 bash -e probe.sh').isOk);
	}
	const states = run(first.machine, "docker node ls --format '{{.Status}}' | xargs");
	check(`${when}: the nodes are ready`, states, 'Ready Ready Ready');
}

const withSetting = (name: string, value: string, script = SCRIPT): string =>
	script.replace(new RegExp(`^${name}=.*`, 'm'), `${name}="${value}"`);

function everywhere(script: string): void {
	upload(first.machine, 'firewall.sh', script);
	run(first.machine, './everywhere.sh firewall.sh');
}

const rules = (): string => run(second.machine, 'iptables -S; ip6tables -S; cat /etc/ufw/after{,6}.rules');

rentServers();
// The third server gets its firewall before it joins the swarm.
upload(third.machine, 'firewall.sh', SCRIPT);
run(third.machine, './firewall.sh');
upload(first.machine, 'everywhere.sh', readFileSync(`${FIRST_LESSON}/everywhere.sh`, 'utf8'));
run(
	first.machine,
	`docker swarm init --advertise-addr 10.0.0.1 --default-addr-pool 10.20.0.0/16
	for n in 2 3; do ssh srv$n docker swarm join --token $(docker swarm join-token -q worker) 10.0.0.1; done
	docker network create -d overlay back
	docker service create -d --no-resolve-image --name web --mode global --network back \\
		-p mode=host,published=8081,target=80 \\
		-p mode=host,published=8083,target=53,protocol=udp nginx`
);
for (const { machine } of SERVERS) run(machine, LISTEN);
checkOpen('without a firewall', second, '80 5001 5003/udp 7001 7003/udp 7946 8081 8083/udp', '6001 6003/udp');

// Give the second server existing firewall rules: the lesson's first attempt, an earlier release's script, and custom ones.
upload(second.machine, 'attempt.sh', readFileSync(`${FIRST_LESSON}/firewall.sh`, 'utf8'));
upload(
	second.machine,
	'keep-rule.sh',
	readFileSync('test/stored/0.3.0-9d972808/scripts/keep-rule.sh', 'utf8').replace('6379', '6001')
);
run(second.machine, './attempt.sh; ./keep-rule.sh');
const bypassing = '2222 80 5001 5003/udp 6001 6003/udp 8081 8083/udp';
check('the old script leaves published ports open', openPorts('203.0.113.2'), sorted(bypassing));
run(
	second.machine,
	`ufw allow 7001 comment 'for a test'; ufw limit 7003/udp; ufw allow 'WWW Full'; ufw allow in on ens3 to any proto tcp
	ufw allow from 2001:db8::/64; ufw allow in on ens10 to any proto esp; ufw deny from 192.0.2.7; ufw allow out 53
	sed -i '0,/^COMMIT/s//-A ufw-after-input -s 192.0.2.8 -j DROP\\n&/' /etc/ufw/after.rules
	ufw default allow incoming`
);

everywhere(SCRIPT);
for (const server of SERVERS) checkOpen('first run', server, '80');
checkTraffic('first run');
const before = rules();
check("the old script's rule is gone", !before.includes('--ctdir'));
check(
	"the owner's other rules stay",
	['192.0.2.7/32', '192.0.2.8/32', 'output -p udp -m udp --dport 53 '].every((rule) => before.includes(rule))
);
check('ESP is allowed between nodes', before.includes('-s 10.0.0.0/24 -i ens10 -p esp -j ACCEPT'));
everywhere(SCRIPT);
check('a second run changes nothing', rules(), before);

for (const [name, value] of [
	['NODES', '10.9.0.0/24'],
	['NODES', '203.0.113.0/24'],
	['NODES', '10.0.0.0/24 srv4'],
	['NODES', ''],
	['PUBLIC', '80'],
	['PUBLIC', '80/tcp,443/tcp'],
	['PUBLIC', '8080:80/tcp'],
	['PUBLIC', '80:8080/tcp'],
	['PUBLIC', '70000/tcp'],
	['TRUSTED', 'docker+,br-+'],
	['TRUSTED', 'a-name-that-is-too-long']
] as const) {
	upload(second.machine, 'wrong.sh', withSetting(name, value));
	const { isOk, output } = attempt(second.machine, './wrong.sh');
	check(`${name}="${value}" fails, and changes nothing (${output})`, !isOk && rules() === before);
}

const edited = withSetting('PUBLIC', '5001/tcp 6001/tcp 6003/udp 7001/tcp 8083/udp');
everywhere(withSetting('NODES', '10.0.0.1 10.0.0.2 10.0.0.3', edited));
for (const server of [first, second]) checkOpen('after an edit', server, '5001 7001 8083/udp', '6001 6003/udp');
check('a neighbour on the private network is a stranger', openPorts('10.0.0.2'), openPorts('203.0.113.2'));
checkTraffic('after an edit');

everywhere(SCRIPT);
checkOpen('after undoing the edit', second, '80');
reboot(second);
run(second.machine, LISTEN);
checkOpen('after a reboot', second, '80');
checkTraffic('after a reboot');

// With IPV6=no, ufw also wipes Docker's IPv6 rules, so test with a host process's port (7001) instead of a container's.
run(second.machine, 'sed -i s/^IPV6=.*/IPV6=no/ /etc/default/ufw; ufw reload');
upload(second.machine, 'firewall.sh', withSetting('PUBLIC', '7001/tcp'));
run(second.machine, './firewall.sh');
checkOpen('from the console, after IPV6=no', second, '7001');
run(second.machine, 'iptables -D FORWARD -j DOCKER-USER');
check("it fails if Docker doesn't use its chain", !attempt(second.machine, './firewall.sh').isOk);

console.log(`${checks - failures} of ${checks} checks passed`);
process.exitCode = failures > 0 ? 1 : 0;
