import { expect, test } from 'vitest';
import { DEFAULT_NETWORK, numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { adviceAbout } from '../../../src/core/linux/missing-commands.ts';
import { RECORDING_VERSION, type Recording } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';
import { startMachines } from '../world/started-machines.ts';

/** Each case has a command line, the shell's output, and Swarmlab's note. */
const TYPED: [line: string, answer: string, note: string | undefined][] = [
	['docker-compose --version', 'Docker Compose version', undefined],
	['sudo git clone https://github.com/a/b.git', 'git: swarmlab does not simulate', 'drop its folder'],
	['wget -q https://example.com/stacks/app.yml?raw=1; ls', 'app.yml', 'a placeholder instead of app.yml.'],
	['curl -sL get.k3s.io | wc -l', '3', 'a placeholder instead of get.k3s.io.'],
	['curl -s example.com', 'This page stands for example.com', undefined],
	[
		'curl -sLo dc "https://github.com/docker/compose/releases/download/1.29.2/docker-compose-$(uname -s)-$(uname -m)"; chmod +x dc; ./dc version',
		'Docker Compose version',
		'one version of Compose'
	],
	['kubectl get pods', 'bash: kubectl: command not found', 'docker node ls'],
	['kubectl get nodes', 'bash: kubectl: command not found', undefined],
	['sudo emacs stack.yml', 'emacs: swarmlab does not simulate this command', 'nano FILE'],
	['help', 'These shell commands are defined internally.', 'docker --help'],
	['tracepath mgr1', 'tracepath: swarmlab does not simulate', 'ping -M do'],
	['lsof -i', 'lsof: swarmlab does not simulate', 'ss -tulnp'],
	['more x', 'more: swarmlab does not simulate this command', 'less FILE'],
	['echo x | gzip | wc -c', 'gzip: swarmlab does not simulate this command', undefined],
	['sh -c "rsync a b" 2> /dev/null; echo "[$?]"', '[127]', "Swarmlab doesn't have rsync"],
	['apt-get update -qq; apt-get install -y curl git gnupg vim tmux && dpkg -l gnupg', 'ii  gnupg', ': git, tmux'],
	['apt-get install -y htop; echo "[$?]"', '[100]', undefined],
	['sudo grep dockerd /var/log/syslog', 'No such file', 'journalctl -u docker'],
	['cat /proc/mounts', 'ext4', undefined],
	['cat /proc/loadavg', 'No such file', '/proc and /sys'],
	['curl telnet://mgr1:2377', 'not supported', 'nc -zv'],
	['echo | openssl s_client -connect mgr1:2377', 'CONNECTED', 'swarm-node.crt'],
	['dokcer ps', 'bash: dokcer: command not found', undefined],
	[
		'mkdir -p /usr/local/bin; echo "echo mine" > /usr/local/bin/git; chmod +x /usr/local/bin/git; git | tr e E',
		'minE',
		undefined
	],
	['docker run -d --health-cmd "pgrep sleep" --health-interval 1s alpine sleep 60', '', "Swarmlab doesn't have pgrep"],
	['docker run --rm alpine sh -c "rsync; ss"', 'ss: not found', undefined]
];

const recording: Recording = {
	version: RECORDING_VERSION,
	seed: 1,
	era: '28.2',
	cluster: { machines: numberedMachines(1, 0), formed: true, network: DEFAULT_NETWORK },
	lesson: '',
	inputs: [],
	end: 0
};

test('an unsupported command says so, and its advice is only shown once', () => {
	const world = new World(recording);
	let printed = '';
	const terminal = world.terminal('mgr1');
	terminal.onOutput((text) => (printed += text));
	world.sim.runUntil(5000);
	for (const [line, answer, note] of TYPED) {
		const before = world.sim.notes.all().length;
		printed = '';
		terminal.input(`${line}\r`);
		world.sim.runUntil(world.sim.now + 10_000);
		expect(printed).toContain(answer);
		expect(world.sim.notes.all().slice(before), line).toEqual(
			note === undefined ? [] : [expect.stringContaining(note)]
		);
	}
	console.log(`${TYPED.length} dead ends`);
});

test("Docker 1.12 doesn't suggest stacks, which it doesn't have", () => {
	const { capabilities } = new World({ ...recording, era: '1.12.3' }).machine('mgr1').era;
	expect(adviceAbout(['docker-compose', 'up'], 127, capabilities)).toContain('docker service create');
});

test.each([
	['1.12.0-rc1', 'docker service update --force web', 'yet: docker service update --force'],
	['1.12.3', 'docker service create -d nginx', 'yet: docker service create -d'],
	['1.12.3', 'docker service logs web', 'yet: docker service logs'],
	['1.12.3', 'docker secret ls', 'yet: docker secret ls'],
	['20.10', 'docker stack deploy --detach=false -c a.yaml a', 'yet: docker stack deploy --detach'],
	['1.12.3', 'docker service update --froce web; docker service lgos; docker sercet ls', ''],
	['28.2', 'power on mgr1', 'Use: fault power on mgr1'],
	['28.2', 'repair power on mgr1', 'Use: fault power on mgr1'],
	['28.2', 'fault repair power on mgr1', 'Use: fault power on mgr1'],
	['28.2', 'kill task web.1', 'Use: fault kill task web.1'],
	['28.2', 'heal', 'Use: fault heal'],
	['28.2', 'start nginx; kill 999; fault power on nosuch', '']
] as const)('Docker %s: the note after "%s" says "%s"', (era, command, tip) => {
	const swarm = startMachines(era);
	swarm.run(command);
	expect(swarm.notes()).toEqual(tip ? [expect.stringContaining(tip)] : []);
});
