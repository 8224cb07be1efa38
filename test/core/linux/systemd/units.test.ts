import { expect, test } from 'vitest';
import { numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { startMachines } from '../../world/started-machines.ts';

const FOLDER = '/etc/systemd/system/docker.service.d';
const dropIn = (text: string, name = 'a.conf'): string =>
	`mkdir -p ${FOLDER}; printf '%s\n' '${text}' > ${FOLDER}/${name}`;
const flags = (text: string, name?: string): string =>
	dropIn(`[Service]\nExecStart=\nExecStart=/usr/bin/dockerd ${text}`, name);
const APPLY = 'systemctl daemon-reload; systemctl restart docker';
const LABELS = "docker info -f '{{.Labels}}'";

function worker(): Record<'run' | 'ask', (command: string) => string> & { reboot: () => void } {
	const { run, wait } = startMachines('28.2', { workers: 1 });
	const reboot = (): void => {
		run('reboot', 'wrk1');
		wait(60);
	};
	return { run: (command) => run(command, 'wrk1'), ask: (command) => run(command), reboot };
}

test('a drop-in takes effect after daemon-reload or a boot, and the last one wins', () => {
	const { run, reboot } = worker();
	expect(run(`${flags('--label a=1')}; systemctl restart docker`)).toContain('changed on disk');
	expect(run(LABELS)).toBe('[]\n');
	expect(run(`${APPLY}; ${LABELS}`)).toBe('[a=1]\n');
	run(`${flags('\\\r\n  --label="b=two words"\r', 'b.conf')}; ${flags('--label c=3', 'c.txt')}`);
	reboot();
	expect(run(LABELS)).toBe('[b=two words]\n');
	expect(run('systemctl status docker')).toContain('└─a.conf, b.conf\n');
	run('systemctl revert docker');
	expect(run(`systemctl restart docker; ${LABELS}`)).toBe('[]\n');
});

test('flags come from variables and from the unit itself', () => {
	const { run, ask } = worker();
	run(`echo 'OPTS="--log-driver local -H tcp://0.0.0.0:4243"' > /etc/default/docker`);
	run(`sed -i 's/^ExecStart.*/& $OPTS/' /usr/lib/systemd/system/docker.service`);
	run(`${dropIn('[Service]\nEnvironmentFile=/etc/default/docker')}; ${APPLY}`);
	expect(ask("docker -H wrk1:4243 info -f '{{.Name}} {{.LoggingDriver}}'")).toBe('wrk1 local\n');
});

test('"hosts" in daemon.json only works if dockerd is started without -H', () => {
	const { run, ask } = worker();
	run(`echo '{"hosts": ["tcp://0.0.0.0:2375"]}' > /etc/docker/daemon.json; ${APPLY}`);
	expect(run('journalctl -u docker')).toContain('both as a flag and in the configuration file: hosts');
	expect(run(`${flags('')}; ${APPLY}; docker ps`)).toContain('Is the docker daemon running?');
	expect(ask("docker -H wrk1:2375 info -f '{{.Name}}'")).toBe('wrk1\n');
});

// The messages come from `systemd-analyze verify` 252 and dockerd 20.10.24.
test.each([
	['Service has more than one ExecStart= setting', dropIn('[Service]\nExecStart=/usr/bin/dockerd -D'), 'active'],
	['a.conf:1: Assignment outside of section. Ignoring.', dropIn('ExecStart='), 'active'],
	["a.conf:2: Unknown key 'Execstart' in section [Service], ignoring.", dropIn('[Service]\nExecstart='), 'active'],
	['unknown flag: --labels', flags('--labels a=b'), 'failed'],
	['invalid argument "a" for "--label" flag: bad attribute format: a', flags('--label a'), 'failed']
])('the journal says: %s', (message, change, state) => {
	const { run } = worker();
	expect(run(`${change}; ${APPLY}; sleep 10; journalctl -u docker`)).toContain(message);
	expect(run('systemctl show -P ActiveState docker')).toBe(`${state}\n`);
});

test('a disabled Docker starts when a client connects, and a masked one never starts', () => {
	const { run, ask, reboot } = worker();
	const state = (): string => ask("sleep 10; docker node inspect -f '{{.Status.State}}' wrk1");
	expect(run('systemctl disable docker')).toBe(
		'Removed "/etc/systemd/system/multi-user.target.wants/docker.service".\n'
	);
	reboot();
	expect(state()).toBe('down\n');
	expect(run('docker ps')).toContain('CONTAINER ID');
	expect(state()).toBe('ready\n');
	expect(run('systemctl mask --now docker; systemctl start docker')).toContain('Unit docker.service is masked.');
	reboot();
	expect(run('docker ps')).toContain('Is the docker daemon running?');
	run('systemctl unmask docker; systemctl enable docker.service containerd.service');
	reboot();
	expect(state()).toBe('ready\n');
});

test("reload applies labels without stopping containers, but doesn't change the log driver", () => {
	const { run } = worker();
	run(`docker run -d nginx; echo '{"labels": ["a=1"], "log-driver": "local"}' > /etc/docker/daemon.json`);
	expect(run("systemctl reload docker; docker info -f '{{.Labels}} {{.LoggingDriver}} {{.ContainersRunning}}'")).toBe(
		'[a=1] json-file 1\n'
	);
});

test('Docker waits for a mount that it requires, and all tools show the same mounts', () => {
	const { run, reboot } = worker();
	run(`echo '/srv/disk /data none bind,nofail 0 0' >> /etc/fstab; ${dropIn('[Unit]\nRequiresMountsFor=/data/db')}`);
	reboot();
	expect(run('systemctl start docker')).toContain('A dependency job for docker.service failed.');
	run('mkdir /srv/disk');
	reboot();
	expect(run('systemctl is-active docker; mountpoint /data')).toBe('active\n/data is a mountpoint\n');
	for (const list of [
		'mount | cut -d" " -f3',
		'cut -d" " -f2 /proc/mounts',
		'findmnt -no TARGET',
		"df | awk 'NR>1{print $6}'"
	])
		expect(run(list)).toBe('/\n/data\n');
});

test('a port on the loopback address is only open to the machine itself', () => {
	const { run, ask } = worker();
	run(`${flags('-H fd:// -H tcp://127.0.0.1:2375 --insecure-registry store:5000')}; ${APPLY}`);
	expect(run('docker -H localhost:2375 info')).toContain('Insecure Registries:\n  store:5000\n');
	expect(run('ss -ltn')).toContain('127.0.0.1:2375');
	expect(ask('nc -zv wrk1 2375')).toContain('refused');
});

test("systemctl edit adds to a lesson's own drop-in, and needs no daemon-reload", () => {
	const text = '[Service]\nEnvironment=ZONE=a\nExecStart=\nExecStart=/usr/bin/dockerd --label zone=${ZONE}\n';
	const files = [{ machine: 'mgr1', path: `${FOLDER}/a.conf`, text }];
	const cluster = { machines: numberedMachines(1, 0), formed: true, network: '10.0.0.', files };
	const world = new World({ version: 1, seed: 1, era: '29', cluster, lesson: '', inputs: [], end: 0 });
	const machine = world.machine('mgr1');
	expect(machine.engine.config?.labels).toEqual(['zone=a']);
	for (const keys of [
		'sudo systemctl edit docker\r',
		'\x1b[B\x1b[B[Service]\rEnvironment=ZONE=b',
		'\x13\x18',
		'service docker restart\r'
	]) {
		machine.input(keys);
		world.sim.runUntil(world.sim.now + 5000);
	}
	expect(machine.files.read(`${FOLDER}/override.conf`)).toBe('[Service]\nEnvironment=ZONE=b\n');
	expect(machine.engine.config?.labels).toEqual(['zone=b']);
});
