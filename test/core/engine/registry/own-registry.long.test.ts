// Compares a self-hosted registry with the real one (test/support/data/registry), and tests its common uses in a swarm.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { machines } from '../build/machines.ts';
import { marked, recordedCommands } from '../../images/catalog/recording.ts';

/** An htpasswd entry for the user "u" with the password "password". */
const ACCOUNT = 'u:$2y$05$abcdefghijklmnopqrstuuWG29KuyeAicPCJODk1zjyGvyQUU2awu';
const AUTH =
	'-v ~/auth:/auth -e REGISTRY_AUTH=htpasswd -e REGISTRY_AUTH_HTPASSWD_REALM=Registry -e REGISTRY_AUTH_HTPASSWD_PATH=/auth/htpasswd';
const WRITE_ACCOUNT = `mkdir auth; echo '${ACCOUNT}' > auth/htpasswd`;

/** Normalizes output for comparison, ignoring IDs, dates and the order of headers. */
function essence(lines: readonly string[]): string[] {
	const plain = lines.map((line) =>
		line
			.replace(/_state=[^&\s]*|Date: .*/, '')
			.replace(/\b[0-9a-f]{12}:|\b[0-9a-f]{64}\b|\b[0-9a-f-]{36}\b/g, 'ID')
			.replace(/size: 52\d/, 'size: 52x')
			.trimEnd()
	);
	return plain[0]?.startsWith('| HTTP') ? plain.sort() : plain;
}

test.for(['http', 'engine'])("%s: the responses match the real registry's", (name) => {
	const { sh } = machines('20.10', 2);
	sh(`${WRITE_ACCOUNT}; docker pull busybox; docker run -d -p 15731:5000 registry:2`, 'wrk2');
	// Remove the hostname's loopback entry, to match the real machine on which the output was recorded.
	sh('sed -i /^127.0.1.1/d /etc/hosts', 'wrk2');
	sh(`docker run -d -p 15732:5000 ${AUTH} registry:2`, 'wrk2');
	const commands = recordedCommands(readFileSync(`test/support/data/registry/${name}.txt`, 'utf8'));
	for (const { command, lines } of commands)
		expect.soft(essence(marked(sh(command, 'wrk2'))), command).toEqual(essence(lines));
	console.log(`${name}: ${commands.length} commands`);
	expect(commands.length).toBeGreaterThan(20);
});

const build = (text: string, name: string): string =>
	`printf 'FROM nginx:alpine\\nRUN echo ${text} > /usr/share/nginx/html/index.html\\n' | docker build -q --push -t ${name} -`;

test.for(['28.2', '29'] as const)('%s: a service keeps its digest when its tag is pushed again', (era) => {
	const { sh, wait } = machines(era, 1);
	sh('docker service create -q --name registry -p 5000:5000 registry:3');
	expect(sh(build('one', '127.0.0.1:5000/site')).code).toBe(0);
	sh('docker service create -q --name site -p 80:80 --constraint node.role==worker 127.0.0.1:5000/site');
	const digest = /Docker-Content-Digest: (\S+)/.exec(
		sh('curl -sI 127.0.0.1:5000/v2/site/manifests/latest').stdout
	)![1]!;
	expect(sh('docker service inspect site').stdout).toContain(`127.0.0.1:5000/site:latest@${digest}`);
	sh(build('two', '127.0.0.1:5000/site'));
	sh('docker service update -q --force site');
	wait(2);
	expect(sh('curl -s 127.0.0.1').stdout).toBe('one\n');
	sh('docker service update -q --image 127.0.0.1:5000/site site');
	wait(2);
	expect(sh('curl -s 127.0.0.1').stdout).toBe('two\n');
	expect(sh('docker service logs --raw registry').stdout).toMatch(/"PUT \/v2\/site\/manifests\/latest HTTP\/1.1" 201/);
});

test("pushed images last as long as the registry's volume, and only exist on its node", () => {
	const { sh, wait } = machines('28.2', 1);
	const catalog = (): string => (wait(2), sh('curl -s 127.0.0.1:5000/v2/_catalog').stdout);
	const push = 'docker push -q 127.0.0.1:5000/tool';
	sh('docker service create -q --name registry -p 5000:5000 --constraint node.role==manager registry:2');
	sh(`docker pull alpine; docker tag alpine 127.0.0.1:5000/tool; ${push}`);
	expect(catalog()).toContain('tool');
	sh('docker service update -q --mount-add src=images,dst=/var/lib/registry registry');
	expect(catalog()).not.toContain('tool');
	sh(`${push}; docker service update -q --force registry`);
	expect(catalog()).toContain('tool');
	sh('docker service update -q --constraint-rm node.role==manager --constraint-add node.role==worker registry');
	expect(catalog()).not.toContain('tool');
	expect(sh('docker pull 127.0.0.1:5000/tool', 'wrk1').stderr).toContain('manifest unknown');
	sh('docker service update -q --constraint-rm node.role==worker --replicas 2 registry');
	wait(2);
	expect(sh('docker pull busybox; docker tag busybox 127.0.0.1:5000/b; docker push 127.0.0.1:5000/b').stderr).toContain(
		'blob upload invalid'
	);
	sh('docker service rm registry');
	wait(3);
	expect(sh(push).stderr).toContain('dial tcp 127.0.0.1:5000: connect: connection refused');
});

test('another machine needs insecure-registries, or has to trust the certificate', () => {
	const { sh } = machines('28.2', 1);
	sh(
		'mkdir certs; openssl req -x509 -newkey rsa:2048 -nodes -keyout certs/key -out certs/crt -subj /CN=mgr1 -addext subjectAltName=DNS:mgr1'
	);
	sh('docker run -d -p 5000:5000 registry:2');
	sh(
		'docker run -d -p 443:5000 -v ~/certs:/c -e REGISTRY_HTTP_TLS_CERTIFICATE=/c/crt -e REGISTRY_HTTP_TLS_KEY=/c/key registry:2'
	);
	sh('docker pull alpine; docker tag alpine mgr1:5000/a; docker tag alpine mgr1:443/a', 'wrk1');
	expect(sh('docker push mgr1:5000/a', 'wrk1').stderr).toContain('server gave HTTP response to HTTPS client');
	expect(sh('docker push mgr1:443/a', 'wrk1').stderr).toContain('x509: certificate signed by unknown authority');
	const certificate = sh('cat certs/crt').stdout;
	sh(`mkdir -p /etc/docker/certs.d/mgr1:443; echo '${certificate}' > /etc/docker/certs.d/mgr1:443/ca.crt`, 'wrk1');
	expect(sh('docker push mgr1:443/a', 'wrk1').stdout).toContain('latest: digest');
	sh(`echo '{"insecure-registries": ["mgr1:5000"]}' > /etc/docker/daemon.json; systemctl restart docker`, 'wrk1');
	expect(sh('docker push mgr1:5000/a', 'wrk1').stdout).toContain('latest: digest');
});

test('with a password, workers only get the image through --with-registry-auth', () => {
	const { sh, wait } = machines('28.2', 1);
	sh(
		`${WRITE_ACCOUNT}; docker service create -q -p 5000:5000 --constraint node.role==manager ${AUTH.replace('-v ~/auth:/auth', '--mount type=bind,src=$HOME/auth,dst=/auth')} registry:2`
	);
	sh('echo password | docker login -u u --password-stdin 127.0.0.1:5000');
	expect(sh(build('secret', '127.0.0.1:5000/site')).code).toBe(0);
	sh('docker service create -d --name site --constraint node.role==worker 127.0.0.1:5000/site');
	wait(10);
	expect(sh('docker service ps --no-trunc site').stdout).toContain('No such image');
	sh('docker service update -d --with-registry-auth --force site');
	wait(20);
	expect(sh('docker service ls -f name=site').stdout).toContain('1/1');
	expect(sh("echo 'FROM 127.0.0.1:5000/site' | docker build --pull -").code).toBe(0);
});

test('unsupported settings get a note', () => {
	const { sh, notes } = machines();
	sh('docker run -d -e REGISTRY_PROXY_REMOTEURL=https://registry-1.docker.io -e REGISTRY_HTTP_SECRET=x registry:3');
	expect(notes()).toBe("Swarmlab doesn't simulate the registry's setting proxy.remoteurl, so it has no effect here.");
});
