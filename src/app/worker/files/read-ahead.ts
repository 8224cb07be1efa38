import type { Start } from '../protocol.ts';
import { sandboxKind, type Needs } from './catalog.ts';
import type { Loader } from './loader.ts';

/**
 * Requests the files that a simulation is likely to need, all at once: at its start those for the first command, and after that
 * command the rest. What might need them waits until they're there, or it would request them again, one by one.
 */
export class ReadAhead {
	private coming: Promise<unknown> | undefined;
	private rest: Needs[1] = [];
	private readonly waiting: { act: () => void; isCommand: boolean }[] = [];

	constructor(private readonly loader: Pick<Loader, 'catalog' | 'loadAhead'> | undefined) {}

	/** @returns settles when its world can begin */
	async begin({ recording, step = 0 }: Start): Promise<void> {
		if (!this.loader) return;
		const { needs } = this.loader.catalog;
		const { lesson, cluster, inputs } = recording;
		const [first, rest] = needs[Object.hasOwn(needs, lesson) ? lesson : sandboxKind(recording)]!;
		const hasPast = step > 0 || inputs.length > 0;
		this.rest = rest;
		this.request(hasPast ? [...first, ...rest] : first);
		if (hasPast || cluster.formed || cluster.classic !== undefined) await this.coming;
	}

	/**
	 * Does it at once, unless it has to wait. Nothing overtakes what's waiting.
	 * @param isCommand whether it may set something off in the simulation, as a letter that's typed doesn't
	 */
	inTurn(act: () => void, isCommand: boolean): void {
		if (this.waiting.push({ act, isCommand }) === 1) this.goOn();
	}

	private goOn(): void {
		for (let next = this.waiting[0]; next && !(next.isCommand && this.coming); next = this.waiting[0]) {
			this.waiting.shift();
			next.act();
			if (!next.isCommand) continue;
			this.request(this.rest);
			this.rest = [];
		}
	}

	private request(files: readonly number[]): void {
		const coming = this.loader?.loadAhead(files)?.then(() => {
			if (this.coming !== coming) return;
			this.coming = undefined;
			this.goOn();
		});
		this.coming = coming ?? this.coming;
	}
}
