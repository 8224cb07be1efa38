import { invariant } from '../../../core/sim/invariant.ts';
import { chipsFor, type Chip, type ChipRequest } from '../../../core/world/chips.ts';
import type { World } from '../../../core/world/world.ts';
import { loadModule } from './lazy.ts';

/** Computes chips outside the simulation, and loads the code that they need on the way. */
export async function loadChips(world: World, request: ChipRequest): Promise<Chip[]> {
	const process = chipsFor(world, request);
	for (let step = process.next(); ; step = process.next()) {
		if (step.done) return step.value;
		invariant(step.value.call === 'await', 'chips made a system call', step.value.call);
		await loadModule(step.value.module);
	}
}
