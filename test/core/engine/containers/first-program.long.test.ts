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
