import { invariant } from './invariant.ts';
import type { Process } from './process.ts';

/**
 * A part of the simulation's code that the page loads after the rest, because the first commands don't need it. It's the same
 * for all worlds. Node has every part from the start (common/eager-world.ts); the page loads them in app/simulation/worker/parts.ts.
 */
export class Late<Part extends object = object> {
	/** A world has asked for it before it was there. */
	wasMissed = false;
	private part: Part | undefined;

	/** @param name for messages */
	constructor(readonly name: string) {}

	get isThere(): boolean {
		return this.part !== undefined;
	}

	provide(part: Part): void {
		this.part = part;
	}

	/** If it isn't there yet, the whole world stands still until it is. So no run depends on when it arrives. */
	*load(): Process<Part> {
		this.wasMissed ||= !this.isThere;
		if (!this.isThere) yield { call: 'await', part: this };
		return this.loaded;
	}

	/** For code that can't wait. Whoever makes the world has to load it before. */
	get loaded(): Part {
		invariant(this.part, 'a part that nobody has loaded; import World from common/eager-world.ts', this.name);
		return this.part;
	}
}
