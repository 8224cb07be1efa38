import { expect, it, onTestFinished } from 'vitest';
import { Peers } from '../../../src/app/embed/peers.svelte.ts';
import { sharedSource } from '../../../src/app/embed/shared-source.ts';
import type { Session } from '../../../src/app/simulation/session/session.svelte.ts';
import { localSource, openSession, TWO_MACHINES } from './lab.ts';

/** Joins three peers to a sync group simultaneously, and returns them with the host first. */
async function meet(name: string): Promise<[Peers, Peers, Peers]> {
	const all = (await Promise.all([Peers.join(name), Peers.join(name), Peers.join(name)])) as [Peers, Peers, Peers];
	onTestFinished(() => all.forEach((peers) => peers.leave()));
	all.sort((a, b) => (a.id < b.id ? -1 : 1));
	expect(all.map(({ isHost }) => isHost)).toEqual([true, false, false]);
	return all;
}

async function startLab(peers: Peers): Promise<Session> {
	const { session } = openSession(sharedSource(peers, localSource));
	await session.start(TWO_MACHINES);
	return session;
}

it('waits for a slow host, and keeps the cluster when the host is removed', async () => {
	const peers = await meet('removed');
	const waiting = Promise.all([startLab(peers[1]), startLab(peers[2])]);
	const host = await startLab(peers[0]);
	const [, last] = await waiting;
	await last.run('boss', 'echo kept > note');
	const { initial } = last;
	host.close();
	peers[0].leave();
	await expect.poll(() => last.initial !== initial && last.phase).toBe('live');
	expect((await last.run('boss', 'cat note')).stdout).toBe('kept\n');
});

it('starts even if the host is removed before it has a cluster', async () => {
	const [host, guest] = await meet('early');
	const waiting = startLab(guest);
	host.leave();
	expect((await (await waiting).run('hand', 'hostname')).stdout).toBe('hand\n');
});

it('plays blocks in the order of the clicks, without waiting for a frame that has been removed', async () => {
	const [a, b, c] = await meet('turns');
	const played: string[] = [];
	const after = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
	const play = (name: string) => () => after(1).then(() => played.push(name));
	void a.inTurn(1, new Promise(() => {}), play('removed'));
	const heard = new Promise<void>((resolve) => c.watch(resolve));
	const both = [
		b.inTurn(
			2,
			heard.then(() => after(30)),
			play('slow')
		),
		c.inTurn(3, heard, play('quick'))
	];
	a.leave();
	await Promise.all(both);
	expect(played).toEqual(['slow', 'quick']);
});
