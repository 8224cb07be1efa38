import { expect, test } from 'vitest';
import { smallSwarm } from '../../images/small-swarm.ts';

test.each([
	['[curl, -f, localhost]', '0/1'],
	['[cmd, "true"]', '0/1'],
	['[NONE]', '1/1'],
	['[CMD, "true"]', '1/1']
])('a service with the health check %s has %s', (check, replicas) => {
	const swarm = smallSwarm();
	const file = `services: {web: {image: nginx, healthcheck: {test: ${check}, interval: 2s}}}`;
	swarm.run(`echo '${file}' | docker stack deploy -d -c - app`, 60);
	expect(swarm.text("docker service ls --format '{{.Replicas}}'; docker ps -q | wc -l")).toBe(`${replicas}\n1\n`);
	swarm.run('docker stack rm app', 30);
	expect(swarm.text('docker ps -q')).toBe('');
});

test.each(['alpine', 'debian'])('%s has test and [ as programs', (image) => {
	const swarm = smallSwarm();
	swarm.run(`docker run -d --name one -w /etc ${image} sleep 900`);
	const commands = ['test -f passwd', '/usr/bin/test -d passwd', '[ -s passwd ]', '[ -s passwd', 'env test 1 -lt 2'];
	expect(commands.map((command) => swarm.run(`docker exec one ${command}`).code)).toEqual([0, 1, 0, 2, 0]);
	expect(swarm.run('echo /etc | xargs test -d').code).toBe(0);
});

test('Redis overwrites a dump that was copied in while it ran, and loads one that was copied in while it was stopped', () => {
	const swarm = smallSwarm();
	swarm.run('docker run -d --name db redis', 2);
	swarm.run('docker exec db sh -c "redis-cli set a 1; redis-cli save; redis-cli del a"; docker cp db:/data/dump.rdb .');
	swarm.run('docker cp dump.rdb db:/data/; docker restart db', 2);
	expect(swarm.text('docker exec db redis-cli get a')).toBe('\n');
	swarm.run('docker stop db; docker cp dump.rdb db:/data/; docker start db', 2);
	expect(swarm.text('docker exec db redis-cli get a')).toBe('1\n');
	swarm.run('echo text > dump.rdb; docker stop db; docker cp dump.rdb db:/data/; docker start db', 2);
	expect(swarm.text('docker logs db')).toContain('Wrong signature');
});

test.each([
	["nginx sh -c 'exec /docker-entrypoint.sh echo ok'", /^ok\n$/],
	["nginx sh -c './docker-entrypoint.sh echo ok'", /^ok\n$/],
	['nginx sh /docker-entrypoint.sh echo ok', /^ok\n$/],
	["built sh -c '/docker-entrypoint.sh echo ok'", /^ok\n$/],
	["traefik sh -c '/entrypoint.sh echo ok'", /^ok\n$/],
	["mysql:8.0 sh -c '/entrypoint.sh echo ok'", /^ok\n$/],
	['postgres bash docker-entrypoint.sh echo ok', /^ok\n$/],
	["redis sh -c '$(which docker-entrypoint.sh) echo ok'", /^ok\n$/],
	["postgres bash -c '. docker-entrypoint.sh'", /does not simulate/],
	["nginx sh -c 'docker-entrypoint.sh echo ok'", /not found/],
	['--entrypoint /docker-entrypoint.sh redis', /no such file/],
	['-e PATH=/opt alpine sleep 1', /"sleep": executable file not found/],
	['-e PATH=/usr/bin alpine sleep 1', /"sleep": executable file not found/],
	['-e PATH=/usr/bin debian echo ok', /^ok\n$/],
	['-e PATH=/opt alpine /bin/echo ok', /^ok\n$/],
	["-e PATH=/usr/local/bin alpine /bin/sh -c 'sleep 1'", /sleep: not found/],
	['-e PATH=/usr/bin:/bin redis', /"docker-entrypoint.sh": executable file not found/],
	['-e PATH=/usr/bin:/bin nginx', /exec: nginx: not found/]
])('docker run %s finds programs where the real image has them', (rest, output) => {
	const swarm = smallSwarm();
	if (rest.startsWith('built')) swarm.run("printf 'FROM nginx\\nRUN touch /a\\n' | docker build -t built -");
	swarm.run(`docker create ${rest}`);
	expect(swarm.text(`docker run ${rest}`)).toMatch(output);
});
