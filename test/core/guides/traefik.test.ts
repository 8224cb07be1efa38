// Follows the steps of Traefik's guide to Swarm (traefik/traefik, docs/content/setup/swarm.md), with files of our own.
import { expect, test } from 'vitest';
import { startMachines } from '../world/started-machines.ts';

const stackFile = (users: string): string => `
services:
  proxy:
    image: traefik:v3.7
    networks: [edge]
    ports:
      - { target: 80, published: 80, mode: host }
      - { target: 443, published: 443, mode: host }
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock:ro
      - ./keys:/keys:ro
      - ./routes:/routes:ro
    command:
      - --entrypoints.plain.address=:80
      - --entrypoints.plain.http.redirections.entrypoint.to=secure
      - --entrypoints.plain.http.redirections.entrypoint.scheme=https
      - --entrypoints.plain.http.redirections.entrypoint.permanent=true
      - --entrypoints.secure.address=:443
      - --entrypoints.secure.http.tls=true
      - --providers.file.filename=/routes/keys.yaml
      - --providers.swarm.endpoint=unix:///var/run/docker.sock
      - --providers.swarm.watch=true
      - --providers.swarm.exposedbydefault=false
      - --providers.swarm.network=town_edge
      - --api.dashboard=true
      - --api.insecure=false
      - --log.level=INFO
      - --accesslog=true
      - --metrics.prometheus=true
    deploy:
      placement:
        constraints: [node.role == manager]
      labels:
        - traefik.enable=true
        - traefik.http.routers.board.rule=Host(\`board.town.localhost\`)
        - traefik.http.routers.board.entrypoints=secure
        - traefik.http.routers.board.service=api@internal
        - traefik.http.routers.board.tls=true
        - traefik.http.routers.board.middlewares=staff@swarm
        - traefik.http.middlewares.staff.basicauth.users=${users}
        - traefik.http.services.proxy.loadbalancer.server.port=8080
  mirror:
    image: traefik/whoami
    networks: [edge]
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.mirror.rule=Host(\`mirror.town.localhost\`)
        - traefik.http.routers.mirror.entrypoints=secure
        - traefik.http.routers.mirror.tls=true
        - traefik.http.services.mirror.loadbalancer.server.port=80
networks:
  edge: { driver: overlay, attachable: true }
`;

test.each(['28.2', '29'] as const)("Traefik's guide to Swarm works from start to end with Docker %s", (era) => {
	const { run, wait } = startMachines(era, { workers: 2 });
	run('mkdir keys routes');
	run(
		'openssl req -x509 -nodes -days 365 -newkey rsa:2048 -keyout keys/town.key -out keys/town.crt -subj "/CN=*.town.localhost"'
	);
	const users = run(String.raw`htpasswd -nb mayor 'K3y@hall' | sed -e 's/\$/\$\$/g'`).trim();
	expect(users).toMatch(/^mayor:\$\$apr1\$\$/);
	run(
		"printf 'tls:\\n  certificates:\\n    - certFile: /keys/town.crt\\n      keyFile: /keys/town.key\\n' > routes/keys.yaml"
	);
	run(`cat > town.yaml <<'END'${stackFile(users)}END`);
	run('docker stack deploy -c town.yaml town');
	wait(60);

	const answer = run('curl -sk https://mirror.town.localhost/');
	expect(answer).toMatch(/^Hostname: [0-9a-f]{12}\n/);
	for (const line of [
		'Host: mirror.town.localhost',
		'Accept-Encoding: gzip',
		'X-Forwarded-Port: 443',
		'X-Forwarded-Proto: https'
	])
		expect(answer).toContain(`\n${line}\n`);
	expect(run('curl -sS https://mirror.town.localhost/')).toContain('self-signed certificate');
	expect(run('curl -s --cacert keys/town.crt https://mirror.town.localhost/')).toContain('Hostname: ');
	expect(run('curl -s http://mirror.town.localhost')).toBe('Moved Permanently');
	expect(run('curl -skL http://mirror.town.localhost')).toContain('Hostname: ');

	expect(run('curl -sk https://board.town.localhost/')).toBe('401 Unauthorized\n');
	expect(run('curl -sk -u mayor:guess https://board.town.localhost/')).toBe('401 Unauthorized\n');
	expect(run("curl -skL -u 'mayor:K3y@hall' https://board.town.localhost/")).toContain('<td>mirror@swarm</td>');

	const log = run('docker service logs --raw town_proxy');
	expect(log).toMatch(/"GET \/ HTTP\/2\.0" 200 \d+ "-" "-" 1 "mirror@swarm" "http:\/\/10\.0\.\d+\.\d+:80" \d+ms/);
	expect(log).not.toContain(' ERR ');
});
