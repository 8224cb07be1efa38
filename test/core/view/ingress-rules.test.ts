// What Ingress and the visitors' strip show: the subject, what decides a request, and nothing that's over or withheld.
import { expect, test } from 'vitest';
import { parseExpression } from '../../../src/core/lesson/expressions/parse-expression.ts';
import { ingressView, type IngressFocus, type IngressViewModel } from '../../../src/core/view/ingress/ingress.ts';
import { isInvariantInTrouble } from '../../../src/core/view/ingress/invariant-requests.ts';
import { lastActionIn } from '../../../src/core/view/last-action.ts';
import { actionWordings } from '../../../src/languages/narration/action-text.ts';
import { visitorsStrips } from '../../../src/core/view/requests/visitors.ts';
import { NO_SUBJECT } from '../../../src/core/view/subject.ts';
import { CLUSTER_TEXTS } from '../../../src/languages/narration/cluster-texts.ts';
import { ingressText } from '../../../src/languages/narration/ingress-text.ts';
import { Story } from './story.ts';

const CREATE = 'docker service create -d --name';
const FIREWALL = 'wrk2$ ufw allow 22,2377,4789,7946,8080/tcp && ufw allow 7946/udp && ufw --force enable';
const SERVES = parseExpression("serves('web', 8080)");
const FOUR_REQUESTS = 'for i in 1 2 3 4; do curl -s -m 2 mgr1:8080; done';

const site = (): Story =>
	Story.swarm(1, 2).do(`${CREATE} web -p 8080:80 --replicas 2 --constraint node.role==worker nginx`);
const shown = ({ world }: Story, focus?: IngressFocus): IngressViewModel =>
	ingressView(world.view, () => 'worker', undefined, focus);
const textOf = (view: IngressViewModel): string => JSON.stringify(ingressText(view, 'en'));
const stopsOf = ({ stages }: IngressViewModel): string[][] =>
	stages.map(({ stops }) => stops.filter(({ isAbsent }) => !isAbsent).map((one) => `${one.machine} ${one.name}`));
const statusOf = ({ world }: Story): string =>
	CLUSTER_TEXTS.en.visitors.status(visitorsStrips(world.view)[0]!).join('');

test("the subject's port is drawn before it's published, and then with each service that has it", () => {
	const story = site().do('curl mgr1:8080', 1);
	const subject = { ...NO_SUBJECT, ports: [80] };
	const start = (name: string, node: string): Story =>
		story.do(`${CREATE} ${name} -p mode=host,published=80,target=80 --constraint node.hostname==${node} nginx`);
	story.do('docker service scale -d web=3');
	expect(textOf(shown(story, { subject }))).toContain('No service publishes port 80.');
	start('shop', 'wrk1');
	start('blog', 'wrk2');
	expect(stopsOf(shown(story, { subject }))).toEqual([
		['wrk1 80', 'wrk2 80'],
		['wrk1 shop.1', 'wrk2 blog.1']
	]);
	story.do('docker service scale -d shop=2');
	expect(shown(story, { subject }).pending).toEqual(['shop.2']);
});

test("a command's requests are summed up with their connections, and dated", () => {
	const story = site().do('curl wrk1:8080 wrk1:8080 wrk1:8080', 1);
	expect(shown(story).burst).toMatchObject({ connections: 1, answers: [{ count: 3 }] });
	story.do("curl -H 'Connection: close' wrk1:8080 wrk1:8080", 25);
	expect(shown(story).burst).toMatchObject({ connections: 2, answers: [{ count: 1 }, { count: 1 }] });
	expect(ingressText(shown(story), 'en', { now: story.world.sim.now }).sentence).toContain('20 seconds ago');
	story.do('docker node update --label-add a=b wrk1', 1);
	expect(shown(story)).toMatchObject({ burst: undefined, flight: undefined, traffic: [] });
});

test("the tasks' counts agree with the last command's, and an earlier command's path is marked", () => {
	const view = shown(site().do('curl wrk1:8080', 1).do(FOUR_REQUESTS, 2));
	expect(view.burst!.answers.map(({ count }) => count)).toEqual([2, 2]);
	expect(view.stages.at(-1)!.stops.map(({ count }) => count)).toEqual([2, 2]);
	const earlier = view.traffic.filter(({ isEarlier }) => isEarlier);
	expect(earlier.map(({ from, to }) => [from, to].includes('1 wrk1 8080'))).toEqual([true, true]);
});

test('a request between two services is drawn with their network', () => {
	const story = Story.swarm(1, 1).do('docker network create -d overlay back', 1);
	story.do(`${CREATE} db --network back -p 6379:6379 --constraint node.role==worker redis`, 1);
	story.do(`${CREATE} app --network back --constraint node.role==manager redis`).do('redis-cli -h wrk1 ping', 1);
	story.do('docker exec {{container app}} redis-cli -h db ping', 1);
	expect(stopsOf(shown(story))).toEqual([['mgr1 app.1'], ['wrk1 db.1']]);
	expect(shown(story).stages[1]!.network).toBe('back');
});

test("a puzzle shows the lost packet without its rule, and the failure ends with the firewall's repair", () => {
	const story = site().do(FIREWALL, 1).do(FOUR_REQUESTS, 6);
	const failures = (focus?: IngressFocus): number => shown(story, focus).traffic.filter((one) => one.failures).length;
	expect(textOf(shown(story))).toContain('4789/udp');
	expect(textOf(shown(story, { hidesDiagnosis: true }))).not.toContain('4789');
	expect(failures({ hidesDiagnosis: true })).toBe(1);
	story.do('wrk2$ ufw allow 80/tcp', 1);
	expect([failures(), isInvariantInTrouble(SERVES, story.world.view)]).toEqual([1, true]);
	story.do('wrk2$ ufw allow 4789/udp', 1).do(FOUR_REQUESTS, 6);
	expect([failures(), isInvariantInTrouble(SERVES, story.world.view)]).toEqual([0, false]);
	expect(shown(story).access['wrk2']!.cards[0]!.isOn).toBe(true);
});

test("an invariant minds the requests that hang at its port, but not those to a container's port with that number", () => {
	const story = site().do('curl -m 9 172.17.0.9:8080', 2);
	expect(story.world.view.journeys.recent).toMatchObject([{ count: 0 }]);
	expect(isInvariantInTrouble(SERVES, story.world.view)).toBe(false);
	story.do('fault block wrk1 4789', 0).do('fault block wrk2 4789', 10).do('curl -m 9 mgr1:8080', 2);
	expect(isInvariantInTrouble(SERVES, story.world.view)).toBe(true);
});

test("an invariant at a proxy's port only minds the requests for its own services", () => {
	const story = Story.swarm(1, 1).do('docker network create -d overlay edge', 1);
	const socket = '--mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock';
	story.do(
		`${CREATE} proxy --network edge -p 80:80 --constraint node.role==manager ${socket} traefik:v3.7 --providers.swarm`
	);
	const labels = `-l 'traefik.http.routers.a.rule=Host(\`admin.test\`)' -l traefik.http.services.a.loadbalancer.server.port=80`;
	story.do(`${CREATE} admin --network edge --constraint node.role==worker ${labels} nginx`);
	story.do('fault block wrk1 4789', 1).do("curl -m 9 -H 'Host: admin.test' mgr1", 2);
	const isInTrouble = (name: string): boolean =>
		isInvariantInTrouble(parseExpression(`serves('proxy', 80) && services.${name}.running > 0`), story.world.view);
	expect([isInTrouble('admin'), isInTrouble('shop')]).toEqual([true, false]);
});

test("the last action names a firewall's change without its rules, and several requests as such", () => {
	const story = site().do(FIREWALL, 1);
	const { view, sim } = story.world;
	const wordings = (): string[] => actionWordings(lastActionIn(view, sim.now)!, sim.now, 'en');
	expect(wordings()).toEqual(['Just now: The firewall on wrk2 was changed']);
	story.do(FOUR_REQUESTS, 6);
	expect(wordings()).toEqual(['Just now: You sent requests to mgr1:8080']);
});

test.each(['host', 'ingress'])(
	'an open prediction hides whether a node without a task has a port in %s mode',
	(mode) => {
		const story = Story.swarm(1, 1);
		story.do(`${CREATE} web -p mode=${mode},published=8081,target=80 --constraint node.role==worker nginx`);
		story.do('curl wrk1:8081', 1);
		const nodes = () => shown(story, { isAsked: true }).ports[0]!.nodes;
		expect(nodes().map(({ state, next }) => [state === 'unknown', next])).toEqual([
			[true, undefined],
			[false, undefined]
		]);
		story.do('curl mgr1:8081', 1);
		expect(nodes()[0]!.state).toBe(mode === 'host' ? 'host-elsewhere' : 'open');
	}
);

test('visitors who avoid dead nodes come through a balancer, and those of one node do not', () => {
	const story = site().do('visitors 8080', 10);
	const entrances = (): string[] =>
		shown(story).traffic.flatMap(({ from, to }) => (from.startsWith('0 ') ? to.split(' ')[1]! : []));
	expect([shown(story).flight!.entry, entrances()]).toEqual(['balancer', ['mgr1', 'wrk1', 'wrk2']]);
	story.do('fault power off wrk2', 60);
	expect(entrances()).toEqual(['mgr1', 'wrk1']);
	story.do('visitors off', 1).do('visitors mgr1:8080', 5);
	expect(shown(story).flight!.entry).toBeUndefined();
});

test("a request that's hanging hasn't succeeded", () => {
	const story = site().do('visitors mgr1:8080', 10);
	expect(statusOf(story)).toBe('All requests succeed');
	story.do('fault block wrk2 4789', 3.2);
	expect([statusOf(story), isInvariantInTrouble({ site: 'mgr1:8080' }, story.world.view)]).toEqual([
		'Requests are hanging',
		true
	]);
	story.do('fault heal', 60);
	expect(statusOf(story)).not.toContain('hanging');
});

test('a page with the wrong content is not called a failed request', () => {
	expect(statusOf(site().do('visitors 8080 --expect 555-0142', 5))).toBe('10 of 10 requests got the wrong page');
});

test.each(['wrk1', 'wrk2'])(
	'nothing leads into %s once Docker has stopped there, before the managers notice',
	(node) => {
		const story = site().do('visitors 8080', 20).do(`fault stop ${node}`, 1);
		for (let i = 0; i < 10; i++) {
			const { flight, traffic, stages } = shown(story.do('true', 2));
			const dead = stages.flatMap(({ stops }) => stops.filter(({ machine }) => machine === node).map(({ key }) => key));
			expect(traffic.filter(({ to }) => dead.includes(to))).toEqual([]);
			expect(flight!.path.filter(({ to, isAnswered }) => isAnswered && to?.machine === node)).toEqual([]);
		}
	}
);

test("a replacement doesn't inherit its slot's count, and a summary tells namesakes apart", () => {
	const story = site().do('visitors 8080', 20).do('fault kill task web.1', 3);
	const counts = shown(story)
		.stages.at(-1)!
		.stops.map(({ name, count }) => [name, count > 0]);
	expect(Object.fromEntries(counts)).toEqual({ 'web.1': false, 'web.2': true });
	const global = Story.swarm(1, 1).do(`${CREATE} web -p 8080:80 --mode global nginx`).do(FOUR_REQUESTS, 2);
	expect(
		shown(global)
			.burst!.answers.map(({ by }) => by)
			.sort()
	).toEqual(['web (mgr1)', 'web (wrk1)']);
});

test("the picture doesn't show a failed visit once the strip says that the site is working again", () => {
	const story = site().do('visitors mgr1:8080 --timeout 1s', 10).do('fault block wrk1 4789', 0);
	story.do('fault block wrk2 4789', 5).do('fault heal', 0).do('docker service scale -d web=0', 10);
	story.do('docker service scale -d web=1', 0);
	const seen = new Set<string>();
	for (let i = 0; i < 40; i++)
		seen.add(
			`${statusOf(story.do('true', 0.25)).split(' ')[0]} ${shown(story).flight?.failure ? 'failed' : 'answered'}`
		);
	expect(seen).toContain('Failing failed');
	expect(seen).toContain('Working answered');
	expect(seen).not.toContain('Working failed');
});

test('only a machine with a firewall has one in front of its port', () => {
	const story = site().do(FIREWALL, 1).do('ufw allow 4789/udp', 1).do(`${CREATE} db -p 6379:6379 redis`);
	const { stops } = shown(story, { subject: { ...NO_SUBJECT, ports: [6379] } }).stages[0]!;
	expect(stops.filter(({ gate }) => gate).map(({ machine }) => machine)).toEqual(['wrk2']);
});

test('the last action names the requests of a loop once', () => {
	const { view, sim } = site().do('for node in mgr1 wrk1 wrk2; do curl $node:8080; done', 1).world;
	expect(actionWordings(lastActionIn(view, sim.now)!, sim.now, 'en')).toEqual([
		'Just now: You sent requests to 3 addresses'
	]);
});
