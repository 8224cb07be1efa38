import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { startMachines } from '../../world/started-machines.ts';

const RECORDED = readFileSync('test/support/data/diagnostics/dockerd.txt', 'utf8').split(/^## /m).slice(1);
const MACHINES = ['mgr1', 'mgr2', 'mgr3', 'wrk1'];

/** Masks a log line's IDs, numbers and error details. Session IDs are removed, because we don't log them. */
const formOf = (line: string): string =>
	line
		.replace(/^time=\S+ | session(\.id|ID)=\w+/g, '')
		.replace(/ error=("(\\.|[^"\\])*"|\S+)/, ' error=…')
		.replace(/(after|returned) error: .*/, '$1 error')
		.replace(/\{.*\}/, '{}')
		.replace(/\w{25,}|\w*\d[\w.]*/g, 'N');

const ON_WORKER = 'docker service create -d --restart-condition none --constraint node.hostname==wrk1';
const join = (role: string, node: string): string =>
	`ssh ${node} docker swarm join --token $(docker swarm join-token -q ${role}) mgr1:2377`;

/** Each scene has a name, a command for mgr1, a duration in seconds, and lines that both the real and our log must contain. */
const SCENES: [string, string, number, string[]][] = [
	['init', 'docker swarm init', 2, ['became leader at term 2', 'dispatcher starting']],
	['managers-join', `${join('manager', 'mgr2')}; ${join('manager', 'mgr3')}`, 2, ['became follower', 'elected leader']],
	['worker-joins', join('worker', 'wrk1'), 3, ['was successfully registered', 'joined gossip cluster']],
	[
		'rejected',
		`${ON_WORKER} nginx:nope; ${ON_WORKER} --mount type=bind,src=/nope,dst=/x nginx; ${ON_WORKER} alpine false`,
		8,
		[
			'pulling image failed',
			'error="No such image: nginx:nope"',
			'bind source path does not exist: /nope',
			'task: non-zero exit (1)'
		]
	],
	[
		'gossip-closed',
		'fault block wrk1 7946',
		20,
		['Was able to connect', 'no acks received', 'NodeActive --> NodeFailed']
	],
	['opened', 'fault heal', 8, ['NodeFailed --> NodeActive']],
	[
		'worker-cut',
		'fault partition wrk1',
		30,
		['heartbeat to manager', 'DeadlineExceeded', 'suspect timeout reached (0 peer']
	],
	['worker-back', 'fault heal', 20, ['was successfully registered', 'NodeFailed --> NodeActive']],
	[
		'leader-stops',
		'systemctl stop docker',
		30,
		[
			'Daemon shutdown complete',
			'Manager shut down',
			'Node leave event',
			'cast MsgVote for',
			'has received 2 MsgVoteResp',
			'connection refused'
		]
	],
	[
		'quorum-lost',
		"ssh $(ssh mgr2 docker node ls | grep Reachable | grep -o 'mgr.') systemctl stop docker",
		45,
		[
			'quorum is not active',
			'no cluster leader',
			'is starting a new election',
			'error sending message to peer',
			'The swarm does not have a leader'
		]
	],
	['quorum-back', 'for n in 1 2 3; do ssh mgr$n systemctl start docker; done', 30, ['Starting up', 'became leader']],
	['leaves', 'ssh wrk1 docker swarm leave', 3, ['NodeActive --> NodeLeft']]
];

test('the daemons log the same messages as real ones in the same scenes', () => {
	const { run, wait } = startMachines('20.10', { managers: 3, workers: 1, formed: false });
	// Pull the images first, because the real machines already had them when their logs were recorded.
	run('docker pull nginx; docker pull alpine', 'wrk1');
	const real = new Set(RECORDED.flatMap((part) => part.split('\n').map(formOf)));
	const seen = new Map<string, number>();
	const forms = new Set<string>();
	for (const [scene, command, seconds, musts] of SCENES) {
		run(command);
		wait(seconds);
		const lines = MACHINES.flatMap((machine) => {
			const all = run('journalctl -t dockerd -o cat', machine).trim().split('\n');
			const added = all.slice(seen.get(machine));
			seen.set(machine, all.length);
			return added;
		});
		for (const must of musts) {
			expect
				.soft(
					RECORDED.some((part) => part.startsWith(`${scene} `) && part.includes(must)),
					`real ${scene}: ${must}`
				)
				.toBe(true);
			expect
				.soft(
					lines.some((line) => line.includes(must)),
					`${scene}: ${must}`
				)
				.toBe(true);
		}
		// The real daemons had their sockets under /var/run, so adjust our path before comparing.
		for (const line of lines) forms.add(formOf(line.replace('on /run/', 'on /var/run/')));
	}
	expect([...forms].filter((form) => !real.has(form))).toEqual([]);
	console.log(`${forms.size} forms of lines in ${SCENES.length} scenes, of ${real.size} recorded ones`);
});

test('journalctl selects by time, priority, boot and pattern, and follows', () => {
	const { run, wait, notes } = startMachines('29', { workers: 1 });
	wait(600);
	expect(run('journalctl -u docker --since "5 min ago"')).toBe('-- No entries --\n');
	const followed = run('timeout 20 journalctl -fu docker -n 0 & sleep 1; fault power off wrk1 >/dev/null; wait');
	expect(followed).toContain('NodeFailed');
	for (const since of ['-5m', '"1 minute ago"', '09:05', '"2026-06-01 09:05:00"'])
		expect(run(`journalctl -u docker.service --no-pager --since ${since}`), since).toBe(followed);
	expect(run('journalctl --since today --until -5m -g nodefailed; echo $?')).toBe('-- No entries --\n1\n');
	expect(run('journalctl --since soon')).toBe('Failed to parse timestamp: soon\n');
	run('docker service create -d --restart-condition none alpine false; sleep 10');
	expect(run('journalctl -u docker -p err')).toBe('-- No entries --\n');
	expect(notes()).toEqual([expect.stringContaining('-g level=error')]);
	expect(run('journalctl -g level=error -o json | jq -r .MESSAGE')).toContain('fatal task error');
	run('reboot');
	wait(60);
	expect(run('journalctl -b | grep -c fatal; journalctl -b -1 | grep -c fatal; journalctl | grep -c "^-- Boot"')).toBe(
		'0\n1\n1\n'
	);
});

test("a machine's journal says why it couldn't join", () => {
	const { run } = startMachines('29', { workers: 1, formed: false });
	const token = run('docker swarm init > /dev/null; docker swarm join-token -q worker').trim();
	const joining = `docker swarm join --token ${token} mgr1:2377 2> /dev/null; journalctl -u docker -n 2`;
	run('docker swarm join-token --rotate worker');
	expect(run(joining, 'wrk1')).toContain('A valid join token is necessary');
	expect(run(`timedatectl set-ntp false; date -s '3 days ago'; ${joining}`, 'wrk1')).toContain('is not yet valid');
});

test("a blocked gossip UDP port is logged on both nodes until it's opened", () => {
	const { run } = startMachines('29', { workers: 1 });
	const recent = 'sleep 10; journalctl -u docker --since -5s';
	run('iptables -I INPUT -p udp --dport 7946 -j DROP', 'wrk1');
	for (const node of ['mgr1', 'wrk1']) expect(run(recent, node)).toContain('over TCP but UDP probes failed');
	run('iptables -F INPUT', 'wrk1');
	expect(run(recent)).toBe('-- No entries --\n');
});
