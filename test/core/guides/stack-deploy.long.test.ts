// Follows Docker's guide "Deploy a stack to a swarm" from start to end, with applications of our own.
import { expect, test } from 'vitest';
import { startMachines, type StartedMachines } from '../world/started-machines.ts';

const COMPOSE_FILE = `services:
  web:
    image: 127.0.0.1:5000/counter
    build: .
    ports:
      - "8000:8000"
  redis:
    image: redis:alpine
`;

/** A visit counter, written as a shell script so that the simulation can run it. */
const SHELL_APP = {
	'count.sh': `#!/bin/sh
while read -r line && [ "\${#line}" -gt 1 ]; do :; done
printf 'HTTP/1.0 200 OK\\r\\n\\r\\nVisit number %s\\n' "$(redis-cli -h redis incr visits)"
`,
	Dockerfile: `FROM redis:alpine
COPY count.sh /app/
RUN chmod +x /app/count.sh
CMD ["nc", "-lk", "-p", "8000", "-e", "/app/count.sh"]
`
};

/** A Python application like the one in Docker's guide. Swarmlab can't run its Python code. */
const PYTHON_APP = {
	'app.py': 'import flask, redis\n\nflask.Flask("counter").run("0.0.0.0", 8000)\n',
	'requirements.txt': 'flask\nredis\n',
	Dockerfile: `# syntax=docker/dockerfile:1
FROM python:3.4-alpine
ADD . /code
WORKDIR /code
RUN pip install -r requirements.txt
CMD ["python", "app.py"]
`
};

/**
 * Runs the steps of Docker's guide, and returns five HTTP responses: two from the app under Compose, and three from the
 * deployed stack (one through each node).
 */
function followGuide(machines: StartedMachines, app: Record<string, string>): string[] {
	const run = (command: string): string => {
		const output = machines.run(`{ ${command}; } 2>&1; echo "exit $?"`);
		expect(output, command).toMatch(/exit 0\n$/);
		return output.replace(/exit 0\n$/, '');
	};
	const visit = (host: string): string => run(`curl -sSf http://${host}:8000`);

	run('docker service create --name registry --publish published=5000,target=5000 registry:2');
	expect(run('docker service ls')).toMatch(/registry +replicated +1\/1/);
	expect(run('curl -s http://localhost:5000/v2/')).toBe('{}');

	run('mkdir counter; cd counter');
	for (const [name, text] of Object.entries({ ...app, 'compose.yml': COMPOSE_FILE })) {
		machines.run(`cat > ${name} <<'END'\n${text}END`);
	}
	expect(run('docker compose up -d')).toMatch(/Image 127.0.0.1:5000\/counter Built[^]*Container counter-web-1 Started/);
	machines.wait(5);
	expect(run('docker compose ps')).toMatch(
		/counter-redis-1 .* Up .*6379\/tcp\ncounter-web-1 .* Up .*0.0.0.0:8000->8000\/tcp/
	);
	const answers = [visit('localhost'), visit('localhost')];
	expect(machines.run('curl -sS http://wrk1:8000'), 'Compose only uses one machine').toContain('curl: (7)');
	expect(run('docker compose down --volumes')).toContain('Network counter_default Removed');

	expect(run('docker compose push')).toContain('127.0.0.1:5000/counter Pushed');
	expect(run('curl -s http://localhost:5000/v2/_catalog')).toContain('["counter"]');

	expect(run('docker stack deploy --compose-file compose.yml counter')).toContain(
		'Ignoring unsupported options: build'
	);
	machines.wait(60);
	expect(run('docker stack services counter')).toMatch(
		/counter_redis +replicated +1\/1.*\n.*counter_web +replicated +1\/1/
	);
	// The other nodes get the image from the registry.
	run('docker service scale counter_web=3');
	expect(run("docker service ps counter_web --format '{{.Node}}' | sort -u")).toContain('wrk');
	answers.push(visit('localhost'), visit('wrk1'), visit('wrk2'));

	expect(run('docker stack rm counter')).toContain('Removing network counter_default');
	run('docker service rm registry');
	expect(run('docker swarm leave --force')).toBe('Node left the swarm.\n');
	return answers;
}

test('the counter increases with Compose, starts again in the stack, and works through every node', () => {
	const machines = startMachines('29', { workers: 2 });
	expect(followGuide(machines, SHELL_APP)).toEqual([1, 2, 1, 2, 3].map((count) => `Visit number ${count}\n`));
});

test('the guide also works with a Python application, which runs as a labelled stand-in', () => {
	const machines = startMachines('28.2', { workers: 2 });
	const answers = followGuide(machines, PYTHON_APP);
	expect(answers).toHaveLength(5);
	for (const answer of answers) expect(answer).toContain('Swarmlab is standing in for python app.py');
});
