// Tests that the Networks diagram matches the output of Docker's commands in the same swarm.
import { describe, expect, it } from 'vitest';
import { managerView } from '../../../src/core/view/perspectives/manager-view.ts';
import { networksView, type NetworkMark, type NetworksViewModel } from '../../../src/core/view/networks.ts';
import { attachedTo, networksText } from '../../../src/languages/narration/networks-text.ts';
import { Story } from './story.ts';

const shapeOf = (): 'worker' => 'worker';
const view = ({ world }: Story): NetworksViewModel => networksView(world.view, shapeOf);
const named = ({ networks }: NetworksViewModel, name: string): NetworkMark =>
	networks.find((network) => network.name === name)!;
/** Lists a network's containers in the form "web.1 on wrk1 10.0.1.3". */
const places = (network: NetworkMark): string[] =>
	attachedTo(network)
		.map(({ name, node, address }) => `${name} on ${node} ${address}`)
		.sort();

function printed({ world }: Story, machine: string, command: string): string {
	let text: string | undefined;
	world.run(machine, command, ({ stdout }) => (text = stdout));
	world.sim.runUntil(world.sim.now + 60_000, () => text !== undefined);
	return (text ?? '').trim();
}

const shop = Story.swarm(3, 2)
	.do('docker network create -d overlay --attachable --opt encrypted shop', 5)
	.do('docker network create -d overlay --internal vault', 5)
	.do('docker service create -d --name api --network name=shop,alias=backend --replicas 3 nginx:alpine')
	.do('docker service create -d --name db --network shop --network vault --endpoint-mode dnsrr redis:alpine')
	.do('docker service create -d --name web -p 8080:80 --network shop nginx:alpine');

describe('the networks of a swarm', () => {
	it("names a container's interfaces as the container does", () => {
		const story = Story.swarm(1, 0).do('docker network create -d overlay shop', 5);
		story.do('docker service create -d --name web -p 8080:80 --network shop nginx:alpine');
		const { networks, bridges } = view(story);
		const shown = [...networks, ...bridges].flatMap(attachedTo).map(({ card, address }) => `${card} ${address}`);
		const output = printed(story, 'mgr1', 'docker exec $(docker ps -q) ip -o -4 addr');
		const listed = [...output.matchAll(/(eth\d) +inet ([\d.]+)/g)].map(([, card, address]) => `${card} ${address}`);
		expect(listed).toHaveLength(3);
		expect(shown.sort()).toEqual(listed);
	});

	it('has only the ingress network at first, and nothing without a swarm', () => {
		const fresh = view(Story.swarm(1, 1).do('true'));
		expect(fresh.networks.map(({ name, subnet, services }) => [name, subnet, services])).toEqual([
			['ingress', '10.0.0.0/24', []]
		]);
		const none = view(Story.swarm(1, 1, false).do('true'));
		expect(none).toMatchObject({ inSwarm: false, networks: [] });
		expect(networksText(none, 'en')).toEqual({ sentence: 'No swarm yet.', tables: [] });
	});

	it('lists overlay networks with their options, ingress first', () => {
		expect(
			view(shop).networks.map(({ name, isIngress, attachable, internal, encrypted }) => [
				name,
				isIngress,
				attachable,
				internal,
				encrypted
			])
		).toEqual([
			['ingress', true, false, false, false],
			['shop', false, true, false, true],
			['vault', false, false, true, false]
		]);
		const subnet = printed(shop, 'mgr1', "docker network inspect shop --format '{{(index .IPAM.Config 0).Subnet}}'");
		expect(named(view(shop), 'shop').subnet).toBe(subnet);
	});

	it('has the virtual IPs that Docker has, and the names that containers can resolve', () => {
		const { services } = named(view(shop), 'shop');
		expect(services.map(({ name, names, isRunning }) => [name, names, isRunning])).toEqual([
			['api', ['api', 'tasks.api', 'backend'], true],
			['db', ['db', 'tasks.db'], true],
			['web', ['web', 'tasks.web'], true]
		]);
		expect(services[1]!.vip).toBe('');
		const { node } = attachedTo(named(view(shop), 'shop')).find(({ name }) => name === 'web.1')!;
		const ask = (name: string): string[] => {
			const answer = printed(shop, node, `docker exec $(docker ps -q -f name=web.1) nslookup ${name}`);
			return [...answer.matchAll(/^Address(?: \d+)?: (\d+\.\d+\.\d+\.\d+)$/gm)].map(([, address]) => address!).sort();
		};
		const addressesOf = (service: string): string[] =>
			attachedTo(named(view(shop), 'shop'))
				.filter(({ task }) => task?.service === service)
				.map(({ address }) => address)
				.sort();
		expect(ask('api')).toEqual([services[0]!.vip]);
		expect(ask('backend')).toEqual([services[0]!.vip]);
		expect(ask('tasks.api')).toEqual(addressesOf('api'));
		expect(ask('db')).toEqual(addressesOf('db'));
	});

	it('gives published services an address on ingress, but no names', () => {
		const ingress = named(view(shop), 'ingress');
		expect(ingress.services.map(({ name, names }) => [name, names])).toEqual([['web', []]]);
		expect(places(ingress)).toEqual([expect.stringMatching(/^web\.1 on \w+ 10\.0\.0\.\d+$/)]);
	});

	it('shows a container that somebody has connected to an attachable network', () => {
		shop.do('wrk1$ docker run -d --name tool --network shop alpine sleep 1000', 20);
		const address = printed(
			shop,
			'wrk1',
			"docker inspect tool --format '{{.NetworkSettings.Networks.shop.IPAddress}}'"
		);
		expect(places(named(view(shop), 'shop'))).toContain(`tool on wrk1 ${address}`);
		shop.do('wrk1$ docker rm -f tool', 10);
		expect(places(named(view(shop), 'shop')).filter((place) => place.startsWith('tool'))).toEqual([]);
	});

	it('has a text alternative that matches the diagram', () => {
		const { sentence, tables } = networksText(view(shop), 'en');
		expect(sentence).toMatch(/^The swarm has 3 overlay networks\. 1 container on \w+ is connected to ingress\./);
		expect(tables.map(({ rows }) => rows.length)).toEqual([3, 5, 7, 5]);
		expect(tables[0]!.rows[1]!.cells).toEqual(['shop', '10.0.1.0/24', 'encrypted, attachable', 'api, db, web']);
		const chinese = networksText(view(shop), 'zh-CN');
		expect(chinese.sentence).toMatch(/^集群有 3 个覆盖网络。/);
		expect(chinese.tables.map(({ rows }) => rows.length)).toEqual([3, 5, 7, 5]);
	});
});

describe('while the network is split', () => {
	const split = Story.swarm(3, 2)
		.do('docker network create -d overlay shop', 5)
		.do('docker service create -d --name api --mode global --network shop nginx:alpine')
		.do('fault partition wrk2', 60);

	it('says who can reach whom, and that containers on the other side are still connected', () => {
		const seen = view(split);
		// The side of the partition that has the quorum comes first, as in the Raft diagram.
		expect(seen.sides).toEqual([['mgr1', 'mgr2', 'mgr3', 'wrk1'], ['wrk2']]);
		const lost = attachedTo(named(seen, 'shop')).find(({ node }) => node === 'wrk2')!;
		expect(lost).toMatchObject({ isRunning: true, task: { lost: 'runs' } });
		expect(networksText(seen, 'en').sentence).toContain("Containers on different sides can't reach each other");
	});

	it("a manager's view shows a node that's down instead of a partition", () => {
		const believed = networksView(managerView(split.world.view, 'mgr1'), shapeOf);
		expect(believed).toMatchObject({ seenBy: 'mgr1', sides: [] });
		const lost = attachedTo(named(believed, 'shop')).find(({ node }) => node === 'wrk2')!;
		expect(lost.isRunning).toBe(false);
		expect(networksText(believed, 'en').sentence).toMatch(/^As far as mgr1 knows, the swarm has 2 overlay networks\./);
	});

	it('shows the network as connected again after healing', () => {
		split.do('fault heal', 60);
		expect(view(split).sides).toEqual([]);
		expect(attachedTo(named(view(split), 'shop')).filter(({ isRunning }) => isRunning)).toHaveLength(5);
	});
});
