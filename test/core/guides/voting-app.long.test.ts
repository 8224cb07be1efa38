// Tests Docker's sample voting app, deployed with the services, networks and ports of its docker-stack.yml.
import { expect, test } from 'vitest';
import { smallSwarm, type SmallSwarm } from '../images/small-swarm.ts';

const STACK = `version: '3.9'
networks: { frontend: {}, backend: {} }
volumes: { db-data: {} }
services:
  vote:
    image: dockersamples/examplevotingapp_vote
    networks: [frontend]
    ports: ['8080:80']
    deploy: { replicas: 2 }
  redis:
    image: redis:alpine
    networks: [frontend]
  worker:
    image: dockersamples/examplevotingapp_worker
    networks: [frontend, backend]
    deploy: { replicas: 2 }
  db:
    image: postgres:15-alpine
    networks: [backend]
    environment: { POSTGRES_USER: postgres, POSTGRES_PASSWORD: postgres }
    volumes: ['db-data:/var/lib/postgresql/data']
  result:
    image: dockersamples/examplevotingapp_result
    networks: [backend]
    ports: ['8081:80']
`;

function deployed(
	file: string,
	workers: number
): SmallSwarm & { vote(voter: string, option: string): string; result(): string } {
	const swarm = smallSwarm({ workers });
	swarm.run(`cat > stack.yml <<'EOF'\n${file}EOF`);
	expect(swarm.run('docker stack deploy -d -c stack.yml poll', 90).code).toBe(0);
	return {
		...swarm,
		vote: (voter, option) =>
			swarm.text(`curl -s -o /dev/null -w '%{http_code}' -b ${voter} -c ${voter} -d vote=${option} 127.0.0.1:8080`, 1),
		result: () =>
			swarm.text("curl -s 127.0.0.1:8081 | grep -oE '[0-9.]+%<|[0-9]+ votes?|No votes yet' | tr -d '<' | xargs")
	};
}

test('votes go from the form through Redis and PostgreSQL to the result', () => {
	const app = deployed(STACK, 2);
	expect(app.text("docker stack services poll --format '{{.Name}} {{.Replicas}}'")).toBe(
		'poll_db 1/1\npoll_redis 1/1\npoll_result 1/1\npoll_vote 2/2\npoll_worker 2/2\n'
	);
	const containers = app.text("for i in 1 2 3 4; do curl -s 127.0.0.1:8080 | grep -o 'container ID [0-9a-f]*'; done");
	expect(new Set(containers.trim().split('\n')).size).toBe(2);
	expect(app.result()).toBe('50.0% 50.0% No votes yet\n');
	expect([app.vote('ann', 'a'), app.vote('bob', 'a'), app.vote('cy', 'b')]).toEqual(['200', '200', '200']);
	expect(app.result()).toBe('67.0% 33.0% 3 votes\n');
	app.vote('ann', 'b');
	expect(app.result()).toBe('33.0% 67.0% 3 votes\n');
	expect(app.text("docker service logs poll_worker 2>&1 | grep -c 'Processing vote'")).toBe('4\n');
	expect(app.notes()).toBe('');
	app.run('docker stack rm poll', 30);
	expect(app.text('docker service ls -q; docker ps -q')).toBe('');
});

test('each service handles missing dependencies as its real source does', () => {
	const app = deployed(STACK, 0);
	const log = (service: string): string => app.text(`docker service logs --raw poll_${service} 2>&1`);
	const inside = (service: string, command: string): string =>
		app.text(`docker exec $(docker ps -qf name=poll_${service}) ${command}`);

	app.run('docker service scale -d poll_db=0', 20);
	expect(log('worker')).toMatch(/NpgsqlException[^]*Waiting for db/);
	expect(log('result')).toContain('Connection terminated unexpectedly');
	expect(app.vote('ann', 'a')).toBe('200');
	expect(inside('redis', 'redis-cli llen votes')).toBe('1\n');
	expect(app.result()).toContain('No votes yet');
	app.run('docker service scale -d poll_db=1', 20);
	expect(app.result()).toBe('100.0% 0.0% 1 vote\n');
	expect(inside('db', "psql -U postgres -Atc 'select vote, count(id) from votes group by vote'")).toBe('a|1\n');

	app.run('docker service rm poll_redis', 20);
	expect(app.text("curl -s -o /dev/null -w '%{http_code}' 127.0.0.1:8080")).toBe('200');
	expect(app.vote('bob', 'b')).toBe('500');
	expect(log('vote')).toContain('Error -2 connecting to redis:6379');
	expect(log('worker')).toContain('Reconnecting Redis');
	app.run('docker service update -d --force poll_worker', 20);
	expect(log('worker')).toContain('Name or service not known');
	expect(app.text("docker service ps --format '{{.Error}}' poll_worker")).toContain('non-zero exit (1)');
});

test('with another password, all services run and no vote is counted', () => {
	const app = deployed(STACK.replace('POSTGRES_PASSWORD: postgres', 'POSTGRES_PASSWORD: other'), 0);
	expect(app.vote('ann', 'a')).toBe('200');
	expect(app.result()).toContain('No votes yet');
	expect(app.text('docker service logs --raw poll_worker 2>&1 | sort -u')).toBe('Waiting for db\n');
});

test("the app also runs with the image names and old databases of Bret Fisher's course", () => {
	const file = STACK.replaceAll('dockersamples', 'bretfisher')
		.replace('_worker', '_worker:java')
		.replace('redis:alpine', 'redis:3.2')
		.replace('15-alpine', '9.4')
		.replace(/POSTGRES_USER.*postgres/, 'POSTGRES_HOST_AUTH_METHOD: trust');
	const app = deployed(file, 1);
	expect(app.vote('ann', 'b')).toBe('200');
	expect(app.result()).toBe('0.0% 100.0% 1 vote\n');
});
