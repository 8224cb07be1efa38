import { expect, test } from 'vitest';
import { createWorld, type World } from '../../../src/cli/create-world.ts';
import { summariseService } from '../../../src/core/swarm/manager/trace/summarise.ts';
import { serviceSpecFromApi } from '../../../src/core/engine/cluster/convert/service.ts';
import type { Service } from '../../../src/core/swarm/objects.ts';

const STACK = `services:
  web:
    image: nginx
    hostname: front
    environment: [COLOR=a=b]
    secrets: [pw]
    networks: [back]
    volumes: [pages:/pages, { type: tmpfs, target: /cache }]
    healthcheck: { test: [CMD, curl, -f, localhost], interval: 2s }
    stop_grace_period: 1m
    stop_signal: SIGINT
    logging: { driver: json-file, options: { max-size: 1m } }
    deploy:
      labels: { team: tea }
      placement:
        constraints: [node.labels.zone == a]
        preferences: [spread: node.labels.rack]
        max_replicas_per_node: 2
      resources: { limits: { memory: 1G }, reservations: { cpus: "0.25", memory: 64M } }
      restart_policy: { condition: on-failure }
      update_config: { order: start-first, failure_action: rollback, monitor: 20s }
  far:
    image: nginx
    volumes: [far:/far]
    deploy: { replicas: 0 }
networks: { back: { attachable: true, driver_opts: { encrypted: "" } } }
secrets: { pw: { external: true } }
volumes:
  pages:
  far: { driver_opts: { type: nfs, o: addr=10.0.0.1, device: ":/srv" } }
`;

function worldAfter(...commands: string[]): World {
	const world = createWorld({ cluster: '1m1w', era: '29' });
	for (const command of commands) expect(world.run(command).code, command).toBe(0);
	world.wait('30s');
	return world;
}

test('goals see what a stack file has set', () => {
	const { services, nodes, networks, tasks, machines } = worldAfter(
		'docker node update --label-add zone=a wrk1',
		'echo x | docker secret create pw -',
		`echo '${STACK}' | docker stack deploy -c - shop`
	).snapshot();
	expect(services['shop_web']).toMatchObject({
		stack: 'shop',
		digest: expect.stringMatching(/^sha256:[0-9a-f]{64}$/) as string,
		env: { COLOR: 'a=b' },
		labels: { team: 'tea' },
		hostname: 'front',
		secrets: ['pw'],
		mounts: [
			{ type: 'volume', source: 'shop_pages', target: '/pages', shared: false },
			{ type: 'tmpfs', source: '', target: '/cache', shared: false }
		],
		constraints: ['node.labels.zone==a'],
		spread: ['node.labels.rack'],
		maxPerNode: 2,
		reserved: { cpus: 0.25, memory: 64 },
		limit: { cpus: 0, memory: 1024 },
		healthcheck: 'curl -f localhost',
		order: 'start-first',
		onFailure: 'rollback',
		monitor: 20,
		grace: 60,
		stopSignal: 'SIGINT',
		restart: 'on-failure',
		logOptions: { 'max-size': '1m' }
	});
	expect(services['shop_far']?.mounts?.[0]?.shared).toBe(true);
	expect(nodes['wrk1']?.labels).toEqual({ zone: 'a' });
	expect(networks['shop_back']).toMatchObject({ attachable: true, encrypted: true, internal: false });
	expect(tasks.map(({ node, health }) => [node, health])).toEqual([['wrk1', 'healthy']]);
	expect(machines['wrk1']?.volumes).toEqual({ shop_pages: { kind: 'named', count: 0, unit: 'files' } });
});

test("settings that a service omits have Docker's defaults", () => {
	expect(worldAfter('docker service create -d --name web nginx').snapshot().services['web']).toMatchObject({
		stack: '',
		secrets: [],
		healthcheck: '',
		order: 'stop-first',
		onFailure: 'pause',
		monitor: 5,
		grace: 10,
		restart: 'any',
		limit: { cpus: 0, memory: 0 }
	});
});

test("a service's variables aren't in the JSON of its events", () => {
	const TaskTemplate = { ContainerSpec: { Image: 'nginx', Env: ['PASSWORD=hunter2'] }, ForceUpdate: 0 };
	const spec = serviceSpecFromApi({ Name: 'web', Labels: {}, TaskTemplate, Mode: { Global: {} } });
	const facts = { epochMs: 0, orderOf: () => 0, predecessorOf: () => '' };
	const summary = summariseService({ id: 'a', spec } as Service, facts);
	expect(summary.settings?.value.env).toEqual({ PASSWORD: 'hunter2' });
	expect(JSON.stringify(summary)).not.toMatch(/hunter2|settings/);
});
