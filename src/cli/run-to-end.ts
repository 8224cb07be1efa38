import { playNow } from '../core/lesson/run/player.ts';
import { WorldMachines } from '../core/lesson/run/world-machines.ts';
import type { RunResult, World } from '../core/world/world.ts';

/** Runs a command line, advancing virtual time until it exits. Returns undefined on timeout. */
export function runToEnd(world: World, machine: string, command: string): RunResult | undefined {
	return playNow(new WorldMachines(world).runToEnd({ node: machine, text: command }));
}
