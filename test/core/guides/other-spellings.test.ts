// Tests commands and images that public tutorials assume will work.
import { expect, test } from 'vitest';
import { smallSwarm } from '../images/small-swarm.ts';

const SOCKET = '-v /var/run/docker.sock:/var/run/docker.sock';

test('Compose can be installed by hand', () => {
	const file = '/usr/local/bin/docker-compose';
	const steps = [
		`curl -sSL https://github.com/docker/compose/releases/latest/download/docker-compose-linux-x86_64 -o ${file}`,
		`chmod +x ${file}`,
		`ln -s ${file} /usr/bin/docker-compose`,
		'cd /opt',
		'docker-compose -v'
	];
	expect(smallSwarm().text(steps.join(' && '))).toMatch(/^Docker Compose version/);
});

test('tar fails on the placeholder that a simulated download returns', () => {
	const swarm = smallSwarm();
	const unpack = (flags: string): string => swarm.text(`curl -s example.com/app.tgz | tar ${flags} 2>&1; echo $?`);
	expect(unpack('xz')).toMatch(/not in gzip format\n.*\n2\n$/s);
	expect(unpack('x')).toMatch(/does not look like a tar archive\n.*\n2\n$/s);
});

test.each(['manomarks', 'bretfisher'])('%s/visualizer is the visualizer', (owner) => {
	const swarm = smallSwarm();
	swarm.run(`docker run -d -p 5000:8080 ${SOCKET} ${owner}/visualizer`, 30);
	expect(swarm.text('curl -s 127.0.0.1:5000')).toContain('<h2>mgr1');
});

test("Docker's image passes commands to the client", () => {
	const swarm = smallSwarm();
	expect(swarm.text(`docker run -q ${SOCKET} docker node ls`)).toContain('Leader');
	expect(swarm.text('docker run -q docker:cli docker-compose version')).toContain('Docker Compose version');
});

test.each([
	['dockersamples/atsea_db', 'running'],
	['postgres:9.6.16', 'running'],
	['postgres:10.4-alpine', 'running'],
	['postgres:9.6.17', 'exited'],
	['postgres:9.4', 'exited'],
	['postgres:13.0', 'exited']
])('without a password, %s is %s', (image, state) => {
	const swarm = smallSwarm();
	swarm.run(`docker run -d --name db ${image}`, 30);
	expect(swarm.text('docker inspect -f {{.State.Status}} db')).toBe(`${state}\n`);
});

test('root can set the hostname without a permission error', () => {
	expect(smallSwarm().text('hostname boss 2>&1; hostname')).toBe('boss\n');
});

test('a service can mount paths that exist on every real machine', () => {
	const swarm = smallSwarm();
	const paths =
		'/sys /dev/disk /lib/modules /etc/localtime /etc/timezone /etc/machine-id /var/lib/docker/volumes /var/lib/docker/containers';
	const mounts = paths.split(' ').map((path) => `--mount type=bind,src=${path},dst=${path},ro`);
	swarm.run(`docker service create -d --name watch ${mounts.join(' ')} alpine sleep 1d`, 20);
	expect(swarm.text("docker service ps watch --no-trunc --format '{{.Error}}{{.CurrentState}}'")).toMatch(/^Running/);
});

test.each([
	['sudo yum install -y docker-ce', 'steps for Debian'],
	['systemctl stop firewalld.service', 'ufw status'],
	['ifconfig eth0', 'ip addr'],
	['apt-get purge -y ufw', 'ufw disable'],
	['vagrant up', 'skip creating them'],
	['newgrp docker', 'the user root'],
	['docker build https://example.com/app.git', 'drop their folder'],
	["printf 'FROM alpine\\nADD https://example.com/a /' > Dockerfile; docker build .", 'drop their folder'],
	["echo 'services: {a: {build: https://example.com/a.git}}' > compose.yaml; docker-compose build", 'drop their folder']
])('%s gets a note that says what to do next', (line, advice) => {
	const swarm = smallSwarm();
	swarm.text(`${line} || true`);
	expect(swarm.notes()).toContain(advice);
});
