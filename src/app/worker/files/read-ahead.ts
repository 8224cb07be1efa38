import type { Start } from '../protocol.ts';
import { isBare, needsOf, type Needs } from './catalog.ts';
import type { Loader } from './loader.ts';

/**
 * Requests the files that a simulation is likely to need: at its start those for the first command, and then the rest. Commands
 * wait for files that are on their way, or they would request them again, one by one.
 */
export class ReadAhead {
	private coming: Promise<unknown> | undefined;
	private rest: Needs[1] = [];
	private readonly waiting: { act: () => void; isCommand: boolean }[] = [];

	constructor(private readonly loader: Pick<Loader, 'catalog' | 'loadAhead'> | undefined) {}

	/** @returns settles when its world can begin */
	async begin({ recording, step = 0 }: Start): Promise<void> {
		if (!this.loader) return;
		const [first, rest] = needsOf(this.loader.catalog, recording);
		const hasPast = step > 0 || recording.inputs.length > 0;
		this.rest = rest;
		this.request(hasPast ? [...first, ...rest] : first);
		const { coming } = this;
		if (!coming) this.requestRest();
		if (hasPast || !isBare(recording)) await coming;
	}

	/**
	 * Does it at once, unless it has to wait. Nothing overtakes what's waiting.
	 * @param isCommand whether it may set something off in the simulation, as a letter that's typed doesn't
	 */
	inTurn(act: () => void, isCommand: boolean): void {
		this.waiting.push({ act, isCommand });
		this.goOn();
	}

	private goOn(): void {
		for (let next = this.waiting[0]; next && !(next.isCommand && this.coming); next = this.waiting[0]) {
			this.waiting.shift();
			next.act();
			if (next.isCommand) this.requestRest();
		}
	}

	private requestRest(): void {
		const { rest } = this;
		this.rest = [];
		this.request(rest);
	}

	private request(files: readonly number[]): void {
		const coming = this.loader?.loadAhead(files)?.then(() => {
			if (this.coming !== coming) return;
			this.coming = undefined;
			// A command that's waiting already needn't wait for the rest, too.
			this.goOn();
			this.requestRest();
		});
		this.coming = coming ?? this.coming;
	}
}
