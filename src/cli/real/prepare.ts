import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterShape, MachineShape } from '../../core/world/cluster-shape.ts';
import type { Swarm } from '../../core/api/wire/swarm.ts';
import { InputError } from '../../site/input-error.ts';
import type { RealSwarm } from './connect.ts';
import type { Endpoint } from './endpoint.ts';
import { provideImages } from './images.ts';

const REST_MS = 5000;

/**
 * Assigns an engine to each of a lesson's machines, by name if possible and otherwise in order.
 * @throws InputError if there are too few engines
 */
export function assign(endpoints: readonly Endpoint[], { machines }: ClusterShape): Endpoint[] {
	const left = endpoints.filter(({ name }) => !machines.some((machine) => machine.name === name));
	return machines.map(({ name }) => {
		const endpoint = endpoints.find((one) => one.name === name) ?? left.shift();
		if (!endpoint)
			throw new InputError(
				`this lesson needs ${machines.length} machines (${machines.map((one) => one.name).join(', ')}), but there's none for ${name}. Add --host ${name}=ssh://…`
			);
		return { ...endpoint, name };
	});
}

/**
 * Puts the machines into the lesson's initial state, forming a new swarm if needed.
 * @param reset true if the machines may be wiped
 * @throws InputError if a machine isn't empty and `reset` is false
 */
export async function prepare(swarm: RealSwarm, shape: ClusterShape, reset: boolean): Promise<void> {
	const names = swarm.machines.map(({ name }) => name);
	let hasLeft = false;
	for (const name of names) {
		const { swarm: state = 'inactive', containers } = swarm.view.machines.get(name) ?? {};
		const has = state !== 'inactive' ? 'is in a swarm' : containers?.size ? 'has containers' : '';
		if (has === '') continue;
		if (!reset)
			throw new InputError(
				`${name} ${has}. A lesson needs empty machines. --reset makes all given machines leave their swarm and removes all their containers`
			);
		if (state !== 'inactive') await swarm.request(name, 'POST', '/swarm/leave?force=1');
		hasLeft ||= state !== 'inactive';
		for (const id of containers?.keys() ?? [])
			// Ignore errors, because leaving the swarm also removes its task containers.
			await swarm.request(name, 'DELETE', `/containers/${id}?force=1&v=1`).catch(() => {});
	}
	// Wait for Docker's network agent to release its port. Otherwise, overlay networks wouldn't work in the new swarm.
	if (hasLeft) await sleep(REST_MS);
	await swarm.poll();
	const installed = shape.machines.filter(({ installed }) => installed !== false).map(({ name }) => name);
	await provideImages(swarm, shape.images ?? [], installed);
	if (shape.formed) await form(swarm, shape);
	await swarm.poll();
}

async function form(swarm: RealSwarm, { machines }: ClusterShape): Promise<void> {
	const [first, ...others] = machines
		.filter(({ outside }) => !outside)
		.sort((a, b) => Number(b.role === 'manager') - Number(a.role === 'manager'));
	const address = await addressOf(swarm, first!);
	const ListenAddr = '0.0.0.0:2377';
	// As in the simulation, rented servers get a pool that doesn't overlap their private network.
	const pool = first!.public !== undefined &&
		address.startsWith('10.0.') && { DefaultAddrPool: ['10.20.0.0/16'], SubnetSize: 24 };
	await swarm.request(first!.name, 'POST', '/swarm/init', { ListenAddr, AdvertiseAddr: address, ...pool });
	const { JoinTokens } = JSON.parse(await swarm.request(first!.name, 'GET', '/swarm')) as Swarm;
	for (const machine of others)
		await swarm.request(machine.name, 'POST', '/swarm/join', {
			ListenAddr,
			AdvertiseAddr: await addressOf(swarm, machine),
			RemoteAddrs: [`${address}:2377`],
			JoinToken: machine.role === 'manager' ? JoinTokens?.Manager : JoinTokens?.Worker
		});
}

/**
 * Returns a machine's IP address. Falls back to `hostname -I`, because the API only reports addresses inside a swarm.
 * If the machine has the lesson's public address, this returns its private one.
 */
export async function addressOf(swarm: RealSwarm, machine: MachineShape): Promise<string> {
	const known = swarm.view.machines.get(machine.name)?.address ?? '';
	if (/^[\d.]+$|:/.test(known)) return known;
	const { stdout } = await swarm.run(machine.name, 'hostname -I');
	const [first = '', second = first] = stdout.trim().split(/\s+/);
	return first === machine.public ? second : first;
}
