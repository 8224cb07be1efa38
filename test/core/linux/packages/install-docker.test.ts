import { expect, test } from 'vitest';
import type { EraId } from '../../../../src/core/era/era.ts';
import { World } from '../../../../src/common/eager-world.ts';

/** Starts one machine in a Docker 29 world. @returns a function that runs a command on it */
function server(installed: false | EraId): (command: string) => string {
	const machines = [{ name: 'box', role: 'manager' as const, host: 1, installed }];
	const cluster = { machines, formed: false, network: '10.0.0.' };
	const world = new World({ version: 1, seed: 1, era: '29', cluster, lesson: '', inputs: [], end: 0 });
	return (command) => {
		let output: string | undefined;
		world.run('box', command, ({ stdout, stderr }) => (output = stdout + stderr));
		while (output === undefined) world.sim.step();
		return output;
	};
}

const URL = 'https://download.docker.com/linux/debian';
const KEY = `install -m 0755 -d /etc/apt/keyrings; curl -fsSL ${URL}/gpg -o /etc/apt/keyrings/docker.asc`;
const list = (key: string, url = URL): string =>
	`echo "deb [arch=$(dpkg --print-architecture) signed-by=${key}] ${url} $(lsb_release -cs) stable" > /etc/apt/sources.list.d/docker.list`;
const LIST = list('/etc/apt/keyrings/docker.asc');
const INSTALL = 'apt-get update; apt-get install -y docker-ce docker-ce-cli containerd.io docker-compose-plugin';
const VERSIONS = "docker version -f '{{.Client.Version}} {{.Server.Version}}'";

test.each([
	['a list', `${KEY}; ${LIST}; ${INSTALL}`, '29.5.2'],
	[
		'deb822',
		`${KEY}; printf 'Types: deb\nURIs: ${URL}\nSuites: bookworm\nComponents: stable\nSigned-By: /etc/apt/keyrings/docker.asc\n' > /etc/apt/sources.list.d/d.sources; ${INSTALL}`,
		'29.5.2'
	],
	[
		'gpg',
		`apt install -y ca-certificates curl gnupg lsb-release; curl -sL ${URL}/gpg | sudo gpg --dearmor -o /usr/share/keyrings/d.gpg; ${list('/usr/share/keyrings/d.gpg')}; ${INSTALL}`,
		'29.5.2'
	],
	[
		'apt-key',
		`curl -sL ${URL}/gpg | apt-key add -; add-apt-repository "deb ${URL} bookworm stable"; apt install -y docker-ce`,
		'29.5.2'
	],
	['the script', 'curl -fsSL https://get.docker.com | sh', '29.5.2'],
	['the script with a version', 'wget -qO get.sh get.docker.com; sudo sh get.sh --version 28.2', '28.2.2'],
	["Debian's package", 'apt install -y docker.io', '20.10.24+dfsg1']
])('a fresh server gets Docker with %s', (_, commands, version) => {
	const run = server(false);
	expect(run('docker ps; systemctl status docker')).toMatch(/command not found\n.*could not be found/);
	const said = run(`set -e; ${commands}; usermod -aG docker $USER; echo done`);
	expect(said).toContain('done\n');
	expect(run(`${VERSIONS}; systemctl is-enabled docker`), said).toBe(`${version} ${version}\nenabled\n`);
	expect(run('docker run hello-world')).toContain('Hello from Docker!');
});

test.each([
	["'docker-ce' has no installation candidate", KEY],
	['NO_PUBKEY', LIST],
	['is not signed', `${KEY}; chmod 600 /etc/apt/keyrings/*; ${LIST}`],
	['is not signed', `curl -so /tmp/d.gpg ${URL}/gpg; ${list('/tmp/d.gpg')}`],
	['does not have a Release file', `${KEY}; ${LIST.replace('debian', 'ubuntu')}`],
	['Malformed entry 1', `echo deb ${URL} stable > /etc/apt/sources.list.d/d.list`]
])('a mistake during installation: %s', (message, commands) => {
	const run = server(false);
	expect(run(`${commands}; ${INSTALL}`)).toContain(message);
	expect(run('docker ps')).toContain('command not found');
});

test('an upgrade restarts Docker, which keeps its swarm and its image store', () => {
	const run = server('28.2');
	run('docker swarm init; docker run -d --name plain nginx; apt-get update; apt-mark hold docker-ce');
	expect(run('apt-get upgrade -y')).toContain('kept back:\n  docker-ce\n');
	expect(run(VERSIONS)).toBe('29.5.2 28.2.2\n');
	expect(run('apt list --upgradable')).toMatch(/^docker-ce\/bookworm 5:29\S+ amd64 \[upgradable from: 5:28/m);
	expect(run('apt-get install -y docker-ce')).toContain('Held packages were changed');
	run('apt-mark unhold docker-ce; apt-get install -y docker-ce; sleep 10');
	expect(run("docker node ls --format '{{.EngineVersion}}'; docker info -f '{{.Driver}}'; docker ps -q")).toBe(
		'29.5.2\noverlay2\n'
	);
	expect(run("apt-get install -y 'docker-ce=5:28*'")).toContain('without --allow-downgrades');
});

test('following a guide leaves an existing Docker unchanged, and Docker can be removed', () => {
	const run = server('29');
	const id = run('docker pull -q nginx >/dev/null; docker run -d nginx');
	expect(run('apt-get remove docker.io docker-doc podman-docker containerd runc')).toContain('0 to remove');
	expect(run(`${KEY}; ${LIST}; ${INSTALL}`)).toContain('docker-ce is already the newest version');
	expect(run('docker ps -q --no-trunc')).toBe(id);
	run('apt-get purge -y docker-ce docker-ce-cli');
	expect(run('systemctl is-active docker; docker ps')).toMatch(/^inactive\n.*command not found/);
	run(INSTALL);
	expect(run('docker ps -aq --no-trunc')).toBe(id);
});

// The expected results come from apt 2.6.1, with two versions of a package available.
test('pins decide which version apt installs', () => {
	const run = server('28.2');
	const pin = (rule: string, priority: number, packages = 'docker-ce*'): string =>
		run(
			`printf 'Package: ${packages}\\r\\nPin: ${rule}\\nPin-Priority: ${priority}\\n' > /etc/apt/preferences.d/docker; apt-cache policy docker-ce`
		);
	run('apt-get update');
	expect(pin('version 28.*', 1001)).toContain('Candidate: 5:29');
	expect(pin('version *', 50)).toContain('Candidate: 5:29');
	expect(pin('origin "download.docker.com"', 1, '*')).toMatch(/Candidate: 5:28.*\*\*\* \S+ 100\n/s);
	expect(pin('version *', 0)).toContain('E: No priority (or zero) specified for pin');
	expect(pin('version *', -1)).toContain('Candidate: (none)');
	expect(run('apt-get install docker-ce')).toContain("Package 'docker-ce' has no installation candidate");
	expect(pin('version 5:28.*', 1001)).toMatch(/\*\*\* 5:28\S+ 1001\n/);
	expect(run(`apt-get upgrade -y; apt-get install -y docker-ce; ${VERSIONS}`)).toContain('28.2.2 28.2.2');
	expect(run(`apt-get install -y 'docker-ce=5:29*'; ${VERSIONS}`)).toContain('28.2.2 29.5.2');
	expect(pin('version 5:28.*', 999)).toContain('Candidate: 5:29');
	expect(pin('version 5:28.*', 1000)).toContain('Candidate: 5:28');
	expect(run('apt-get upgrade -y')).toContain('1 downgraded');
});
