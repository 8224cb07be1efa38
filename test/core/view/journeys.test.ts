// Tests journeys (a request's path through all its hops), and how the Ingress diagram shows them.
import { expect, test } from 'vitest';
import { EventFilter } from '../../../src/app/simulation/worker/event-filter.ts';
import { ClusterView, type SeenEvent } from '../../../src/core/view/cluster.ts';
import { ingressView } from '../../../src/core/view/ingress/ingress.ts';
import { incidentView } from '../../../src/core/view/perspectives/incident-view.ts';
import { Story } from './story.ts';

/** Returns the Ingress diagram's own part of its view model, without the rows that it shares with Replicas. */
const ingress = (view: ClusterView) => ({ ...ingressView(view, () => 'worker'), replicas: undefined });
const CREATE = 'docker service create -d';
const ON_WORKER = '--constraint node.role==worker';
const ON_MANAGER = '--constraint node.role==manager';

/** Formats the last request's path: the receiver of each hop, and any failure. */
function lastWay({ world }: Story): string {
	const { from, hops } = [...world.view.journeys.ways.values()].at(-1)!;
	const stops = hops.map(({ to, name, failure }) => `${to?.name ?? name}${failure ? ` (${failure})` : ''}`);
	return [from.name, ...stops].join(' > ');
}

test('a request through HAProxy is one request, and every published port is shown', () => {
	const config = String.raw`defaults\n mode http\nlisten all\n bind *:80\n server one 10.0.0.1:8080 check\n`;
	const story = Story.swarm(1, 1)
		.do(`${CREATE} --name web -p 8080:80 -p 81:81 ${ON_WORKER} traefik/whoami`)
		.do(`printf '${config}' > lb.cfg`, 1)
		.do('docker run -d --name lb -p 8000:80 -v /root/lb.cfg:/usr/local/etc/haproxy/haproxy.cfg haproxy')
		.do('curl -s localhost:8000; wget -qO- localhost:8000', 1);
	expect(lastWay(story)).toBe('mgr1 > mgr1 > lb > mgr1 > web.1');
	const view = ingress(story.world.view);
	expect(view).toMatchObject({ requests: 2, failures: 0 });
	expect(view.ports.map(({ port }) => port).sort()).toEqual([8080, 81]);
	expect(lastWay(story.do('curl -s localhost:81', 1))).toBe('mgr1 > mgr1 > web.1 (not listening)');
	expect(lastWay(story.do('curl -s wrk1:82', 1))).toBe('mgr1 > wrk1 (closed)');
	story.do('docker service update -d --publish-rm 80 web').do('curl -s localhost:8000', 5);
	expect(lastWay(story)).toBe('mgr1 > mgr1 > lb (no server)');
	expect(ingress(story.world.view)).toMatchObject({ requests: 5, failures: 3 });
});

test.each(['docker service update -d --publish-add 80:80 web', 'docker run -d -p 80:80 nginx'])(
	'a port is no longer drawn as closed after %s',
	(command) => {
		const story = Story.swarm(1, 0).do(`${CREATE} --name web nginx`).do('curl localhost', 1).do('docker ps', 1);
		expect(ingress(story.world.view).flight?.failure).toBe('closed');
		expect(ingress(story.do(command).world.view)).toMatchObject({ flight: undefined, last: [{ failure: 'closed' }] });
	}
);

test('a request is followed through Traefik, and its failure is shown at the right hop', () => {
	const labels =
		"-l 'traefik.http.routers.a.rule=Host(`shop.test`)' -l traefik.http.services.a.loadbalancer.server.port=80";
	const socket = '--mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock';
	const story = Story.swarm(1, 1)
		.do('docker network create -d overlay front; docker network create -d overlay back', 1)
		.do(`${CREATE} --name shop --network back ${labels} ${ON_WORKER} traefik/whoami`, 1)
		.do(`${CREATE} --name proxy --network front -p 80:80 ${socket} ${ON_MANAGER} traefik:v3.4 --providers.swarm`, 60);
	const ask = (host: string): string => lastWay(story.do(`curl -s -m 3 -H 'Host: ${host}' wrk1`, 4));
	expect(ask('other.test')).toBe('mgr1 > wrk1 > proxy.1 (no proxy route)');
	expect(ask('shop.test')).toMatch(/^mgr1 > wrk1 > proxy.1 > [\d.]+ \(no common network\)$/);
	story.do('docker service update -d --network-add front --network-rm back shop', 60);
	expect(ingress(story.world.view)).toMatchObject({
		flight: undefined,
		last: [{ address: 'shop.test', isPast: true }, {}]
	});
	expect(ask('shop.test')).toBe('mgr1 > wrk1 > proxy.1 > shop.1');
	const inside = (url: string): string => lastWay(story.do(`docker exec $(docker ps -q) wget -qO- ${url}`, 3));
	expect(inside('http://shop')).toBe('proxy.1 > shop.1');
	expect(inside('http://shpo')).toBe('proxy.1 > shpo (unknown name)');
});

test('a refused login is shown as the reason for failed visits, except in an incident', () => {
	const settings = ['HOST=db', 'USER=root', 'PASSWORD=wrong'].map((one) => `-e WORDPRESS_DB_${one}`).join(' ');
	const story = Story.swarm(1, 1)
		.do('docker network create -d overlay back', 1)
		.do(`${CREATE} --name db --network back -e MYSQL_ROOT_PASSWORD=right mysql:8.4`, 1)
		.do(`${CREATE} --name blog --network back -p 80:80 ${settings} wordpress`, 120)
		.do('visitors on blog.test', 3);
	expect(lastWay(story)).toMatch(/^visitors > \w+ > blog.1 > db.1 \(refused login\)$/);
	expect(story.lines('A visitor')[0]).toContain('because db.1 refused the login from blog.1');
	const hidden = incidentView(story.world.view);
	expect(JSON.stringify([...hidden.journeys.ways, ...hidden.visitors, ingress(hidden)])).not.toMatch(/login|db\.1/);
	expect(ingress(hidden).failures).toBe(ingress(story.world.view).failures);
});

test('connections that a program opens on its own are reported too', () => {
	const story = Story.swarm(1, 0).do(`${CREATE} --name worker dockersamples/examplevotingapp_worker`, 60);
	expect(lastWay(story)).toBe('worker.1 > db (unknown name)');
	expect(story.world.sim.trace.retained.filter(({ type }) => type === 'journey')).toHaveLength(1);
});

test('request counts are exact at high speed, belong to one task, and reset at each step', () => {
	const story = Story.swarm(1, 1);
	const { view, sim } = story.world;
	const events: SeenEvent[] = [...sim.trace.retained];
	sim.trace.listen((event) => events.push(event));
	story.do(`${CREATE} --name web --replicas 2 -p 80:80 traefik/whoami`).do('visitors on shop.test', 10);
	story.do('docker service update -d --force web');
	const fast = new ClusterView();
	for (const event of new EventFilter().thin(events)) fast.apply(event);
	expect(ingress(fast)).toEqual(ingress(view));
	const { served, failed } = view.visitors.get('shop.test')!.tally;
	const { requests, stages } = ingress(view);
	const answerers = events.flatMap((one) =>
		one.type === 'journey' && one.count > 0 && one.failedAt === undefined ? one.hops.at(-1)!.to!.taskId : []
	);
	expect([requests, answerers.length]).toEqual([served + failed, served]);
	const { stops } = stages.at(-1)!;
	expect(stops.map(({ count }) => count)).toEqual(
		stops.map(({ task }) => answerers.filter((id) => id === task!.id).length)
	);
	expect(stops.map(({ count }) => count > 0)).toEqual([true, true]);
	sim.trace.emit({ type: 'lesson.step', lesson: 'any', step: 'next', number: 2 });
	expect(ingress(view)).toMatchObject({ requests: 0, flight: undefined });
});

test('a request that hangs is shown while it waits, and only once afterwards', () => {
	const story = Story.swarm(1, 1).do(`${CREATE} --name web -p 80:80 ${ON_WORKER} nginx`);
	story.do('fault block wrk1 4789', 1).do('curl -m 5 localhost', 2);
	expect(ingress(story.world.view).last).toMatchObject([{ isWaiting: true, failure: undefined }]);
	expect(ingress(story.do('', 5).world.view).last).toMatchObject([{ isWaiting: false, failure: 'unreachable' }]);
});

test.each([
	['fault stop wrk1', 'fault start wrk1'],
	['fault power off wrk1', 'fault power on wrk1']
])('after %s, a port is only shown as open if it really is', (...faults) => {
	const story = Story.swarm(1, 1).do(`${CREATE} --name web -p 80:80 ${ON_MANAGER} nginx`);
	const isOpen = (): boolean => story.world.machine('wrk1').host.isListening('tcp/80');
	for (const fault of faults) {
		story.do(fault, 0);
		for (let second = 0; second < 30; second++)
			expect(ingress(story.do('', 1).world.view).ports[0]!.nodes[1]!.state, `${fault}, ${second} s`).toBe(
				isOpen() ? 'open' : 'none'
			);
	}
});
