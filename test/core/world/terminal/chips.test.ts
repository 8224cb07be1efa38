import { expect, it } from 'vitest';
import { playNow } from '../../../../src/core/lesson/run/player.ts';
import { chipsFor, type Chip } from '../../../../src/core/world/chips.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { Story } from '../../view/story.ts';

const story = Story.swarm(1, 2)
	.do('docker node update --label-add disk=ssd wrk1', 1)
	.do('docker service create -d --name web -p 8080:80 --constraint node.role==worker nginx', 10)
	.do('docker service create -d --name db --constraint node.hostname==wrk2 redis', 1)
	.do('touch stack.yaml', 1);

const chipsAt = (line: string, earlier: string[] = [], world = story.world): Chip[] =>
	playNow(chipsFor(world, { machine: 'mgr1', line, earlier }));
const labelsAt = (line: string, earlier?: string[]): string[] => chipsAt(line, earlier).map(({ label }) => label);

it.each([
	['', ['docker service', 'docker node', 'docker', 'curl', 'fault']],
	['docker service ', ['ls', 'ps', 'create', 'update', 'scale', 'rm']],
	['sudo docker service update ', ['db', 'web', '--replicas', '--constraint-add', '--constraint-rm']],
	['docker service update --constraint-rm ', ['node.role==worker', 'node.hostname==wrk2']],
	['docker service update --constraint-add node.l', ['node.labels.disk==', 'node.labels.disk!=']],
	['docker service update --constraint-add node.hostname!=', ['mgr1', 'wrk1', 'wrk2']],
	['docker service update --publish-rm ', ['80']],
	['docker service create -p ', ['mode=host,', 'mode=ingress,', '8080:80']],
	['docker service create -p mode=host,', ['published=8080,target=80', 'published=', 'target=']],
	['docker service create -p mode=host,published=81', ['81,target=', '810']],
	['docker service create --reserve-memory 60', ['60M', '60G', '600']],
	['docker service scale web=', ['0', '1', '2']],
	['docker node update --availability ', ['active', 'drain', 'pause']],
	['docker stack deploy -c st', ['stack.yaml']],
	['curl -s wrk1:', ['8080']],
	['ufw allow 4789/', ['tcp', 'udp']],
	['fault power ', ['off', 'on']],
	['docker ps | ', ['grep']]
])('begins the chips after "%s" with the likeliest words', (line, first) => {
	expect(labelsAt(line).slice(0, first.length)).toEqual(first);
});

it("only offers a service's own constraints once it's named", () => {
	expect(labelsAt('docker service update db --constraint-rm ')).toEqual(['node.hostname==wrk2']);
});

it('ends a finished word with a space, and keeps the rest of the line', () => {
	expect(chipsAt('ls; docker service sc')).toEqual([{ label: 'scale', line: 'ls; docker service scale ' }]);
	expect(chipsAt('docker service scale w')).toEqual([{ label: 'web=', line: 'docker service scale web=' }]);
});

it('offers the names and images of earlier commands, unless a name is taken or needs quotes', () => {
	const earlier = ["docker service create --name blog --hostname 'a {{.Task.Slot}}' caddy && docker service ls"];
	expect(labelsAt('docker service create --name ', earlier)).toEqual(['blog', 'app']);
	expect(labelsAt('docker service create --name blog c', earlier)).toEqual(['caddy']);
	expect(labelsAt('docker service create --hostname ', earlier)).toEqual([]);
	expect(labelsAt('docker service create --name blog ')).not.toContain('--name');
});

const labelsInStep = (line: string, ...shown: string[]): string[] =>
	playNow(chipsFor(story.world, { machine: 'mgr1', line, earlier: [], shown })).map(({ label }) => label);

it("puts the words that a step shows first, where they're valid", () => {
	const shown = ['docker service create -dp 80:80 nginx', 'docker stop {{container web}}', 'docker service stop'];
	expect(labelsInStep('docker ', ...shown).slice(0, 3)).toEqual(['service', 'stop', 'node']);
	expect(labelsInStep('docker service ', ...shown).slice(0, 3)).toEqual(['create', 'ls', 'ps']);
	expect(labelsInStep('docker service ', ...shown)).not.toContain('stop');
	expect(labelsInStep('docker service create ', ...shown).slice(0, 3)).toEqual(['-d', '-p', '--name']);
	expect(labelsInStep('docker service update web ', ...shown, '--update-order')[0]).toBe('--update-order');
	expect(labelsInStep('docker service ls ', '--update-order')).toEqual(labelsAt('docker service ls '));
	expect(labelsInStep('', 'sudo tar -czf a.tgz .').indexOf('tar')).toBe(5);
});

it('spells an option as it was written, and keeps its long form', () => {
	const earlier = ['docker service create -d -p 80:80 nginx'];
	expect(labelsAt('docker service create ', earlier).slice(0, 3)).toEqual(['--name', '--replicas', '-p']);
	expect(labelsAt('docker service create --pub', earlier)).toEqual(['--publish']);
	expect(labelsAt('docker service create -d ', earlier).filter((one) => /^(-d|--detach)$/.test(one))).toEqual([]);
});

it("only offers what the machine's client has", () => {
	const old = new World({ ...story.world.recording(), era: '1.12.3', inputs: [], end: 0 });
	const flags = chipsAt('docker service create --', [], old).map(({ label }) => label);
	expect(flags).toContain('--replicas');
	expect(flags).not.toContain('--replicas-max-per-node');
});

it('leaves Tab as recordings know it', () => {
	const { world } = Story.swarm(1, 0).do('docker service create -d --name web --constraint node.role==worker nginx', 1);
	world.terminal('mgr1').input('docker service update --constraint-rm node\t\r');
	world.sim.runUntil(world.sim.now + 1000);
	expect(world.view.commands.at(-1)!.line).toBe('docker service update --constraint-rm node');
});
