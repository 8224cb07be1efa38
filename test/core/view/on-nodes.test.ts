// Tests what the Replicas and Raft diagrams show about a machine besides its running tasks.
import { expect, test } from 'vitest';
import { headlineAt } from '../../../src/app/simulation/session/headline.ts';
import { Trace } from '../../../src/core/sim/trace.ts';
import { managerView } from '../../../src/core/view/perspectives/manager-view.ts';
import { explain } from '../../../src/languages/narration/explain.ts';
import { imageName } from '../../../src/core/view/text/names.ts';
import { ageOfImage, imagesView, withImages } from '../../../src/core/view/replicas/images.ts';
import { raftView } from '../../../src/core/view/raft/raft.ts';
import { replicasView, type ReplicasViewModel } from '../../../src/core/view/replicas/replicas.ts';
import { incidentView } from '../../../src/core/view/perspectives/incident-view.ts';
import { CLUSTER_TEXTS } from '../../../src/languages/narration/cluster-texts.ts';
import { replicasText } from '../../../src/languages/narration/replicas-text.ts';
import { Story } from './story.ts';

const shapeOf = (): 'worker' => 'worker';
const view = ({ world }: Story): ReplicasViewModel => replicasView(world.view, shapeOf);
const headline = ({ world }: Story): string => explain(headlineAt(world.sim.trace.retained).event!, 'en');

test("plain containers and images are shown, but not in an incident or in a manager's view", () => {
	const { world } = Story.swarm(1, 1).do('docker run -d --name mine nginx');
	const counts = [world.view, incidentView(world.view), managerView(world.view, 'mgr1')].map((cluster) => [
		replicasView(cluster, shapeOf).nodeRows[0]!.containers.length,
		imagesView(cluster).machines.size
	]);
	expect(counts).toEqual([
		[1, 1],
		[0, 0],
		[0, 0]
	]);
});

test.each(['127.0.0.1:5000', 'registry:5004'])('an image goes from one node to another through %s', (registry) => {
	const name = `${registry}/web:v1`;
	const story = Story.swarm(1, 1).do('docker service create -d --name registry -p 5000:5000 registry:3');
	const on = (machine: string) =>
		imagesView(story.world.view)
			.machines.get(machine)
			?.find((image) => imageName(image) === name);
	story.do(`docker pull nginx && docker tag nginx ${name}`);
	expect(on('mgr1')?.digest).toBe('');
	expect(headline(story.do(`docker push ${name}`, 90))).toContain(`mgr1 pushed ${name}`);
	const { digest } = on('mgr1')!;
	expect(imagesView(story.world.view).registries.at(-1)!.images).toEqual([{ repository: 'web', tag: 'v1', digest }]);
	expect(headline(story.do(`wrk1$ docker pull ${name}`))).toContain(
		`wrk1 pulled ${name} (digest ${digest.slice(7, 14)})`
	);
	expect(on('wrk1')).toEqual(on('mgr1'));
	story.do(`wrk1$ docker rmi ${name}`);
	expect(on('wrk1')).toBeUndefined();
});

test("a private registry's password is shown where it is: on the machine that logged in, in a service, and with its tasks", () => {
	const registry = 'docker-registry-cn.easemob.com';
	const create = `docker service create -d --with-registry-auth --name redis --constraint node.role==worker ${registry}/redis`;
	const story = Story.swarm(1, 1);
	const events: unknown[] = [];
	story.world.sim.trace.listen((event) => event.type.startsWith('image.') && events.push(event));
	const holders = (cluster = story.world.view): unknown[] => {
		const { registries, logins } = imagesView(cluster);
		const machines = [...logins.values()].flat().map(({ machine, service }) => `${machine} ${service}`.trim());
		return [...registries.flatMap(({ users = [] }) => users.map(({ hasLogin }) => hasLogin)), ...machines];
	};
	story.do(create);
	expect(holders()).toEqual([false]);
	story.do(`docker login -u learner -p wrong ${registry}`);
	expect(holders()).toEqual([false]);
	story.do(`docker login -u learner -p swarmlab ${registry}`);
	expect(holders()).toEqual([false, 'mgr1']);
	story.do(`docker service rm redis; ${create}`, 60);
	expect(holders()).toEqual([true, 'mgr1', 'wrk1 redis']);
	expect(replicasText(withImages(view(story), story.world.view), 'en').sentence).toContain(
		`and the service redis has it. mgr1 is logged in to ${registry}. wrk1 has received the password`
	);
	expect(holders(incidentView(story.world.view))).toEqual([]);
	story.do(`docker logout ${registry}`);
	expect(holders()).toEqual([true, 'wrk1 redis']);
	story.do('docker service rm redis');
	expect(holders()).toEqual([]);
	expect(JSON.stringify(events)).not.toContain('swarmlab');
});

test("image events don't change a trace's hash or sequence numbers", () => {
	const [plain, told] = [new Trace({ now: 0 }), new Trace({ now: 0 })];
	told.emit({ type: 'image.list', where: 'mgr1', images: [] });
	expect(told.emit({ type: 'net.heal' })).toBe(plain.emit({ type: 'net.heal' }));
	expect(told.hash()).toBe(plain.hash());
});

test('the failure that pauses an update stays visible until the next version', () => {
	const story = Story.swarm(1, 0).do('docker service create -d --name web --replicas 2 httpd:2.2.32');
	const rejected = (): number => view(story).nodeRows[0]!.tasks.filter(({ state }) => state === 'rejected').length;
	story.do('docker service update -d --image registry:5004/none:v2 web', 90);
	expect(view(story).services[0]!.update).toMatchObject({ state: 'paused', underWay: 0 });
	expect(rejected()).toBe(1);
	story.do('docker service update -d --image httpd:2.4.16 web', 3);
	expect(rejected()).toBe(0);
});

test("a machine that has created its own swarm isn't shown as a worker", () => {
	const story = Story.swarm(1, 2).do('wrk1$ docker swarm leave').do('wrk1$ docker swarm init');
	const { workers, outsiders } = raftView(story.world.view, shapeOf);
	expect(workers.map(({ mark }) => mark.machine)).toEqual(['wrk2']);
	expect(outsiders.map(({ mark }) => CLUSTER_TEXTS.en.raft.outsider(mark))).toEqual(['in another swarm']);
	expect(CLUSTER_TEXTS.en.machine.head(view(story).nodeRows[1]!.mark)).toBe('Down, in another swarm');
});

test('visitor strips share a time axis, and show immediately when requests succeed again', () => {
	const story = Story.swarm(1, 0).do('visitors 8080', 20).do('visitors 8081', 10);
	const [first, second] = view(story).visitors.map(({ ticks }) => ticks.at(-1)!.n - ticks.at(-1)!.place);
	expect(second).toBe(first);
	story.do('docker service create -d --name web -p 8080:80 nginx', 0);
	const said = Array.from({ length: 80 }, () =>
		CLUSTER_TEXTS.en.visitors.status(view(story.do('', 0.5)).visitors[0]!).join('')
	);
	expect(said[0]).toMatch(/^Failing for/);
	const [, failed, total] = /Working again after (\d+) of (\d+)/.exec(said.join())!;
	expect(Number(total) - Number(failed)).toBe(3);
});

test('a task without a digest is marked once the registry has another image under its name', () => {
	const name = '127.0.0.1:5000/web:v1';
	const push = (image: string): string => `docker pull ${image} && docker tag ${image} ${name} && docker push ${name}`;
	const story = Story.swarm(1, 0).do('docker service create -d --name registry -p 5000:5000 registry:3');
	const { view } = story.world;
	const versions = (): string[] =>
		replicasView(view, () => 'worker').nodeRows.flatMap(({ tasks }) =>
			tasks.flatMap((task) => CLUSTER_TEXTS.en.replicas.version(task) || [])
		);
	story.do(push('nginx'), 90).do(`docker service create -d --no-resolve-image --name web ${name}`);
	expect(versions()).toEqual([]);
	story.do(push('nginx:alpine'), 90);
	expect(versions()).toEqual(['old :v1']);
	const images = imagesView(view);
	expect(ageOfImage(images, images.registries[0]!.images[0]!)).toBe('new');
	story.do(`docker service scale -d web=2`);
	expect(versions()).toEqual(['old :v1', 'new :v1']);
});

test('the registry shows when a tag no longer points to the image that a service is running', () => {
	const name = '127.0.0.1:5000/web:v1';
	const push = (image: string): string => `docker pull ${image} && docker tag ${image} ${name} && docker push ${name}`;
	const story = Story.swarm(1, 0).do('docker service create -d --name registry -p 5000:5000 registry:3');
	const behind = (): string[] => imagesView(story.world.view).registries[0]!.behind.map(({ service }) => service);
	story.do(push('nginx'), 90).do(`docker service create -d --name web ${name}`);
	expect(behind()).toEqual([]);
	story.do(push('nginx:alpine'), 90);
	expect(behind()).toEqual(['web']);
	story.do(`docker service rm web && docker service create -d --name web ${name}`);
	expect(behind()).toEqual([]);
});

test("a machine whose node was removed isn't said to be in another swarm", () => {
	const story = Story.swarm(1, 1).do('docker node rm --force wrk1');
	const { outsiders } = raftView(story.world.view, shapeOf);
	expect(outsiders.map(({ mark }) => CLUSTER_TEXTS.en.raft.outsider(mark))).toEqual(['was removed']);
	expect(outsiders[0]!.mark.instead).toBeUndefined();
});
