import type { World } from '../../world/world.ts';
import { TypingMachines } from '../figure/typing-machines.ts';
import { playActions, playNow, type ActionResult } from '../run/player.ts';
import type { ErrorExample } from './entry.ts';

/** Reproduces an error by typing the example's setup commands, and then its probe, into a new world's terminals. */
export function reproduceError({ setup, probe }: ErrorExample, world: World): ActionResult[] {
	const machines = new TypingMachines(world);
	playNow(machines.wait(0));
	return playNow(playActions([...setup, { type: 'command', ...probe }], machines));
}
