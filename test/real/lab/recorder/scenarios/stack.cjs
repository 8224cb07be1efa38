const { Lab, Rec, sleep, until, nodesOf, tasksOf, converged, rmAll } = require('../recorder.cjs');
const fs = require('fs'),
	path = require('path');
(async () => {
	const lab = new Lab(process.argv[2] || 'a'),
		r = new Rec(lab, 'stack');
	const R = (n, c, o) => r.run(n, c, { timeout: 60000, ...o }),
		B = (n, c, o) => r.both(n, c, { timeout: 60000, ...o }),
		M = (c, o) => R('mgr1', c, o),
		put = (f, s) => {
			fs.writeFileSync(path.join(lab.dir, 'mgr1/root', f), s);
			r.event('file ' + f, { content: s });
		};
	const y = (img, n) => `version: "3.8"
services:
  web:
    image: ${img}
    ports:
      - target: 80
        published: 5001
        mode: host
    networks: [counter-net]
    environment:
      COLOR: blue
    secrets: [app_secret]
    configs:
      - source: app_config
        target: /etc/app.conf
    deploy:
      replicas: ${n}
      update_config:
        parallelism: 2
        delay: 2s
        failure_action: rollback
        order: stop-first
      restart_policy:
        condition: on-failure
        delay: 5s
        max_attempts: 3
        window: 120s
      placement:
        constraints: ["node.role == worker"]
      resources:
        limits: { cpus: "0.50", memory: 50M }
        reservations: { memory: 20M }
      labels: { tier: front }
  redis:
    image: redis:latest
    networks: [counter-net]
    volumes:
      - type: volume
        source: counter-vol
        target: /data
    deploy:
      placement:
        constraints: ["node.role == manager"]
networks:
  counter-net:
volumes:
  counter-vol:
secrets:
  app_secret:
    file: ./secret.txt
configs:
  app_config:
    file: ./app.conf
`;
	await M('docker stack');
	await B('mgr1', 'docker stack ls');
	await B('mgr1', 'docker stack deploy');
	await B('mgr1', 'docker stack deploy foo');
	await B('mgr1', 'docker stack deploy -c nosuch.yml foo');
	await B('mgr1', 'docker stack ps nosuch');
	await B('mgr1', 'docker stack services nosuch');
	await B('mgr1', 'docker stack rm nosuch');
	await B('mgr1', 'docker stack rm');
	await B('mgr1', 'docker stack foo');
	put('docker-stack.yml', y('nigelpoulton/tu-demo:v1', 3));
	put('bad.yml', 'version: "3.8"\nservices:\n  web:\n    imagee: foo\n');
	put('bad2.yml', 'version: "3.8"\nservices:\n web:\n  image: x\n   ports: 80\n');
	put('bad3.yml', 'version: "2"\nservices:\n  web:\n    image: x\n');
	put('bad4.yml', 'services:\n  web:\n    image: nigelpoulton/tu-demo:v1\n    networks: [nope]\n');
	put(
		'build.yml',
		'version: "3.8"\nservices:\n  web:\n    build: .\n    container_name: x\n    restart: always\n    depends_on: [db]\n    image: nigelpoulton/tu-demo:v1\n  db:\n    image: redis:latest\n'
	);
	put(
		'ext.yml',
		'version: "3.8"\nservices:\n  web:\n    image: nigelpoulton/tu-demo:v1\n    networks: [outer]\nnetworks:\n  outer:\n    external: true\n'
	);
	put('noimage.yml', 'version: "3.8"\nservices:\n  web:\n    command: ls\n');
	put('novers.yml', 'services:\n  web:\n    image: nigelpoulton/tu-demo:v1\n');
	put('empty.yml', '');
	for (const f of ['bad', 'bad2', 'bad3', 'bad4', 'ext', 'noimage', 'empty'])
		await B('mgr1', `docker stack deploy -c ${f}.yml foo`);
	await M('docker stack deploy -c docker-stack.yml "bad name"');
	await M('docker stack deploy -c docker-stack.yml app', { note: 'secret.txt and app.conf missing' });
	put('secret.txt', 'hunter2\n');
	put('app.conf', 'color=blue\n');
	await M('docker stack config -c docker-stack.yml');
	await M('docker stack deploy -c docker-stack.yml app', { chunks: true });
	for (let i = 0; i < 6; i++) {
		await M('docker stack services app');
		await M('docker stack ps app');
		await sleep(1200);
	}
	for (const c of [
		'docker stack ls',
		'docker stack services app',
		'docker stack ps app',
		'docker stack ps --no-trunc app',
		'docker stack ps -q app',
		'docker stack ps -f desired-state=running app',
		"docker stack ps --format '{{json .}}' app",
		"docker stack ls --format '{{json .}}'",
		"docker stack services --format '{{json .}}' app",
		'docker stack services -q app',
		'docker stack services --filter name=web app',
		'docker service ls',
		'docker network ls',
		'docker secret ls',
		'docker config ls',
		'docker service inspect app_web',
		'docker service inspect --pretty app_web',
		'docker service inspect --pretty app_redis'
	])
		await B('mgr1', c);
	await M('docker service inspect app_redis');
	await M('docker network inspect app_counter-net');
	await M('docker secret inspect app_app_secret');
	await M('docker config inspect app_app_config');
	await R('wrk1', 'docker ps');
	await R('wrk1', 'docker stack ls');
	await M('docker service logs app_web --tail 1', { timeout: 8000 });
	await M('docker volume ls');
	await M('docker stack deploy -c docker-stack.yml app', { note: 'no change' });
	await M('docker stack ps app');
	put('docker-stack.yml', y('nigelpoulton/tu-demo:v2', 3));
	await M('docker stack deploy -c docker-stack.yml app', { note: 'image v2' });
	for (let i = 0; i < 8; i++) {
		await M('docker stack ps app', { http: i === 0 });
		await sleep(1500);
	}
	await M('docker service inspect --pretty app_web');
	await M('docker stack deploy -c docker-stack.yml --detach=false app', { tty: true });
	put('secret.txt', 'changed\n');
	await M('docker stack deploy -c docker-stack.yml app', { note: 'secret content changed' });
	await M('docker network rm app_counter-net');
	await M('docker secret rm app_app_secret');
	await M('docker service scale app_web=5', { tty: true });
	await M('docker stack services app');
	await M('docker stack deploy -c build.yml legacy');
	await M('docker stack deploy -c novers.yml nov');
	await M('cat novers.yml | docker stack deploy -c - viastdin');
	await M('docker stack ls');
	put('prune.yml', 'version: "3.8"\nservices:\n  db:\n    image: redis:latest\n');
	await M('docker stack deploy --prune -c prune.yml legacy');
	await M('docker stack services legacy');
	await M('docker stack rm app', { chunks: true });
	await M('docker stack ls');
	await M('docker stack ps app');
	await M('docker network ls');
	await M('docker stack rm legacy nov viastdin', {});
	await M('docker stack services legacy');
	await M('docker volume ls');
	await rmAll(lab);
	console.log('DONE stack');
})().catch((e) => {
	console.error(e);
	process.exit(1);
});
