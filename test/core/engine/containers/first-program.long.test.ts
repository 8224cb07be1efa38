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

test.each([
	["postgres:17 sh -c 'exec postgres'", 1, '"root" execution'],
	['-u postgres --entrypoint postgres postgres:17', 2, 'could not access the server configuration file'],
	['--entrypoint mariadbd mariadb:11', 1, 'as root'],
	['--entrypoint mariadbd mariadb:11 --user=mysql', 1, 'finds no database'],
	['mysql:8.4 /usr/sbin/mysqld', 1, 'Failed to find valid data directory']
])('docker run %s fails without its entrypoint', (rest, code, text) => {
	const passwords = '-e POSTGRES_PASSWORD=a -e MYSQL_ROOT_PASSWORD=a';
	expect(smallSwarm().run(`docker run ${passwords} ${rest}`)).toMatchObject({
		code,
		stderr: expect.stringContaining(text)
	});
});

test.each([
	['postgres:17', 'postgres', '/var/lib/postgresql/data', '-u postgres'],
	['mysql:8.4', 'mysqld', '/var/lib/mysql', '']
])('%s opens the data that a wrapper of its entrypoint has created', (image, server, directory, user) => {
	const swarm = smallSwarm();
	const wrapper = `POSTGRES_PASSWORD=a MYSQL_ROOT_PASSWORD=a docker-entrypoint.sh ${server}`;
	swarm.run(`docker run -d --name one -v data:${directory} ${image} sh -c '${wrapper}'`, 30);
	swarm.run(
		`docker rm -f one; docker run -d --name two -v data:${directory} ${user} --entrypoint ${server} ${image}`,
		30
	);
	expect(swarm.text('docker logs two')).toMatch(/ready (to accept|for) connections/);
});

test('without its entrypoint, MongoDB only listens on localhost, and a generic server gets a note', () => {
	const swarm = smallSwarm();
	swarm.run('docker network create back');
	swarm.run('docker run -d --name db --network back -e MONGO_INITDB_ROOT_USERNAME=a --entrypoint mongod mongo:7', 10);
	const ping = `--quiet --eval 'db.runCommand({ping: 1})'`;
	expect(swarm.run(`docker exec db mongosh ${ping}`).code).toBe(0);
	expect(swarm.text(`docker run --network back mongo:7 mongosh --host db ${ping}`)).toContain('ECONNREFUSED');
	swarm.run('docker run -d cassandra; docker run -d couchdb', 5);
	expect(swarm.notes()).not.toContain('entrypoint script');
	swarm.run('docker run -d --entrypoint cassandra cassandra -f', 5);
	expect(swarm.notes()).toContain('starts cassandra as if its entrypoint script had run');
});
