// Tests that the Networks diagram and its text alternative show the same elements.
import { render } from 'svelte/server';
import { describe, expect, it } from 'vitest';
import NetworksDiagram from '../../../../src/app/cluster/diagrams/networks/NetworksDiagram.svelte';
import { diagramOfKey, diagramsOf } from '../../../../src/core/lesson/lesson-types.ts';
import { networksView } from '../../../../src/core/view/networks.ts';
import { attachedTo, networksText } from '../../../../src/languages/narration/networks-text.ts';
import { textsIn } from '../../../../src/languages/all.ts';
import { Story } from '../../../core/view/story.ts';
import { ask } from '../../../course/terminal.ts';

const shop = Story.swarm(1, 2)
	.do('docker network create -d overlay --attachable shop', 5)
	.do('docker service create -d --name api --network shop --replicas 4 nginx:alpine')
	.do('docker service create -d --name web -p 8080:80 --network shop nginx:alpine');
const whole = networksView(shop.world.view, () => 'worker');
const split = networksView(shop.do('fault partition wrk1', 60).world.view, () => 'worker');
const all = (html: string, attribute: string): string[] =>
	[...html.matchAll(new RegExp(` ${attribute}="([^"]*)"`, 'g'))].map((m) => m[1]!);
const given = { now: 0, speed: 1, playing: false, onfocus: () => {}, onmenu: () => {} };

it('draws what a lookup has found, until the user moves on', () => {
	const story = Story.swarm(1, 2)
		.do('docker network create -d overlay --attachable back', 5)
		.do('docker service create -d --name api --network back --replicas 3 nginx:alpine')
		.do('docker run -d --name client --network back nicolaka/netshoot sleep 1d', 60);
	const after = (line: string): ReturnType<typeof networksView> =>
		networksView(story.do(line, 3).world.view, () => 'worker');
	const view = after('docker exec client dig +short api');
	const { vip } = view.networks.find(({ name }) => name === 'back')!.services[0]!;
	expect(networksText(view, 'en').sentence).toContain(`You looked up api, and got ${vip}, the virtual IP of api.`);
	const { body } = render(NetworksDiagram, { props: { ...given, view, size: 'focus', language: 'en' } });
	expect(all(body, 'data-lookup')).toEqual(['api']);
	expect(networksText(after('docker exec client nslookup tasks.api'), 'en').sentence).toContain(
		'the addresses of api.1, api.2 and api.3.'
	);
	expect(after('docker service scale -d api=4').lookup).toBeUndefined();
	expect(after('docker exec client dig +short nothing').lookup).toBeUndefined();
});

describe.each(['en', 'zh-CN'] as const)('the Networks diagram in %s', (language) => {
	it.each([
		['whole', whole],
		['split', split]
	])('has each task once, with an address for each row of the text version (%s)', (_name, view) => {
		const alternative = networksText(view, language);
		for (const size of ['focus', 'phone'] as const) {
			const { body } = render(NetworksDiagram, { props: { ...given, view, size, language } });
			expect(all(body, 'data-network')).toEqual(alternative.tables[0]!.rows.map(({ cells }) => cells[0]));
			const { rows } = alternative.tables[2]!;
			const networks = all(body, 'data-of');
			expect(
				all(body, 'data-address')
					.map((address, i) => `${networks[i]!} ${address}`)
					.sort()
			).toEqual(rows.map(({ cells }) => `${cells[1]!} ${cells[2]!}`).sort());
			const tasks = all(body, 'data-mark').filter((mark) => mark.startsWith('task '));
			expect(tasks).toHaveLength(new Set(rows.map(({ key }) => key.split(' ')[1])).size);
			expect(tasks.length).toBeLessThan(rows.length);
			expect(all(body, 'data-address').length).toBeGreaterThan(5);
			expect(body).not.toMatch(/NaN|undefined/);
		}
	});

	it('has a line for each side of a split network, so that containers on one line can reach each other', () => {
		const wires = (view: typeof whole): number =>
			all(render(NetworksDiagram, { props: { ...given, view, size: 'focus', language } }).body, 'class').filter(
				(name) => /\bwire\b/.test(name)
			).length;
		const networks = whole.networks.length;
		expect(wires(whole)).toBe(networks * 3);
		expect(wires(split)).toBe(networks * 3 * 2);
	});

	it('says what to do when there is no swarm', () => {
		const view = networksView(Story.swarm(1, 0, false).do('true', 1).world.view, () => 'worker');
		for (const size of ['focus', 'peek'] as const)
			expect(render(NetworksDiagram, { props: { ...given, view, size, language } }).body).toContain(
				language === 'en' ? 'No swarm yet' : '还没有集群'
			);
	});
});

it('shows a network on the nodes on which Docker lists it', () => {
	const story = Story.swarm(1, 2).do('docker network create -d overlay shop', 5);
	const having = (): string[] => {
		const { nodes, networks } = networksView(story.world.view, () => 'worker');
		const shown = nodes.filter(({ key }) => networks[1]!.isListed[key]).map(({ mark }) => mark.machine);
		const listing = nodes
			.map(({ mark }) => mark.machine)
			.filter((name) => ask(story.world, name, 'docker network ls')!.includes('shop'));
		expect(shown).toEqual(listing);
		return shown;
	};
	expect(having()).toEqual(['mgr1']);
	expect(
		networksText(
			networksView(story.world.view, () => 'worker'),
			'en'
		).sentence
	).toContain("shop doesn't exist on wrk1 and wrk2.");
	story.do('docker service create -d --name api --network shop --constraint node.hostname==wrk2 nginx:alpine');
	expect(having()).toEqual(['mgr1', 'wrk2']);
	story.do('docker service rm api');
	expect(having()).toEqual(['mgr1']);
});

it("doesn't draw a lesson's new network on the workers, nor tell that they lack it, until the learner has looked", () => {
	const story = Story.swarm(1, 2).do('docker network create -d overlay shop', 5);
	story.world.view.step = { ...story.world.view.step, number: 1 };
	const wires = (): string[] => {
		const view = networksView(story.world.view, () => 'worker');
		const { body } = render(NetworksDiagram, { props: { ...given, view, size: 'focus', language: 'en' } });
		return all(body, 'class').flatMap((name) => /^wire (\w+)/.exec(name)?.[1] ?? []);
	};
	// Each node has the ingress network's wire first.
	expect(wires()).toEqual(['present', 'present', 'present', 'unknown', 'present', 'unknown']);
	story.do('wrk1$ docker network ls');
	expect(wires()).toEqual(['present', 'present', 'present', 'absent', 'present', 'absent']);
});

it('keeps the ingress network on managers that have no leader', () => {
	const { world } = Story.swarm(2, 0).do('fault partition mgr2', 60);
	const { isOld, networks } = networksView(world.view, () => 'worker');
	expect([isOld, Object.values(networks[0]!.isListed)]).toEqual([true, [true, true]]);
});

it("shows containers on each machine's bridge, and on docker_gwbridge once they have a published port", () => {
	const story = Story.swarm(1, 1).do('docker service create -d --name web --replicas 2 nginx:alpine');
	const drawn = (): string[] => {
		const view = networksView(story.world.view, () => 'worker');
		const { body } = render(NetworksDiagram, { props: { ...given, view, size: 'focus', language: 'en' } });
		expect(all(body, 'data-bridge')).toEqual(view.bridges.map(({ name }) => name));
		return view.bridges.flatMap((bridge) => attachedTo(bridge).map(({ address }) => `${bridge.name} ${address}`));
	};
	expect(drawn()).toEqual(['bridge 172.17.0.2', 'bridge 172.17.0.2']);
	story.do('docker service update -d --publish-add 8080:80 web', 60);
	expect(drawn()).toEqual(['docker_gwbridge 172.18.0.3', 'docker_gwbridge 172.18.0.3']);
});

describe('the table of diagrams', () => {
	it.each([undefined, { classic: {} }])("gives each of a world's diagrams a unique key", (cluster) => {
		const keys = Array.from({ length: 9 }, (_, i) => diagramOfKey(cluster, String(i + 1)));
		expect(keys.filter((name) => name !== undefined)).toEqual(diagramsOf(cluster));
		expect(keys[3]).toBe(cluster ? undefined : 'messages');
	});

	it('writes Chinese names with a space beside Latin letters', () => {
		for (const names of Object.values(textsIn('zh-CN').page.diagramNames))
			for (const text of names) expect(text).not.toMatch(/\p{Script=Han}[A-Za-z0-9]|[A-Za-z0-9]\p{Script=Han}/u);
	});
});
