import { expect, it } from 'vitest';
import { Story } from './story.ts';

it('blames a proxy that is killed in the middle of a request, not the service that it was waiting for', () => {
	const create = 'docker service create -d --network back';
	const { view, sim } = Story.swarm(1, 0)
		.do(`docker network create -d overlay back; ${create} --name bank traefik/whoami`)
		.do("echo 'server { location / { proxy_pass http://bank/?wait=1500ms; } }' | docker config create site -")
		.do(`${create} --name web -p 80:80 --config src=site,target=/etc/nginx/conf.d/default.conf nginx`, 60)
		.do('visitors 80', 5)
		.do('docker kill $(docker ps -qf name=web)', 3).world;
	const failures = sim.trace.retained.flatMap((event) => (event.type === 'visit' && event.failure) || []);
	expect(failures[0]).toMatchObject({ who: 'web.1' });
	const behind = [...view.journeys.ways.values()].filter(({ hops }) => hops.at(-1)!.service === 'bank');
	const blamed = behind.flatMap(({ hops, failedAt }) => (failedAt === undefined ? [] : hops[failedAt]!.service));
	expect(new Set(blamed)).toEqual(new Set(['web']));
});
