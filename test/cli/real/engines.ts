import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';
import { looseShape, formedShape } from '../../../src/cli/script.ts';
import { ServedWorld } from '../../../src/cli/serve/served-world.ts';
import { WallClock } from '../../../src/cli/serve/wall-clock.ts';

/** Serves simulated engines on sockets, like real ones, and exposes their world for comparison. */
export class Engines {
	readonly dir = mkdtempSync(join(tmpdir(), 'swl-real-'));
	readonly world: World;
	private readonly clock: WallClock;
	private readonly served: ServedWorld;

	/** @param shape a swarm's size ('3m2w' is three managers and two workers), or the names of standalone machines */
	constructor(shape: string | readonly string[], speed = 10) {
		const cluster = typeof shape === 'string' ? formedShape(shape) : looseShape(shape);
		this.world = new World({
			version: RECORDING_VERSION,
			seed: 1,
			era: '28.2',
			cluster,
			lesson: '',
			inputs: [],
			end: 0
		});
		this.world.sim.runUntil(5000);
		this.clock = new WallClock(this.world, speed);
		this.served = new ServedWorld(this.world, this.clock, this.dir);
	}

	async open(): Promise<void> {
		await this.served.open();
		this.clock.catchUp();
	}

	/** Returns a machine's address in the format of `--host`. */
	host(machine: string): string {
		return `unix://${join(this.dir, `${machine}.sock`)}`;
	}

	/** Runs a function that changes the world. */
	enter(run: (world: World) => void): void {
		this.clock.enter(() => run(this.world));
	}

	/** Injects a fault, and returns the result as an external fault program would. */
	fault(words: string): Promise<{ code: number; stdout: string }> {
		let error: string | undefined;
		this.enter((world) => ({ error } = world.fault(words)));
		return Promise.resolve({ code: error === undefined ? 0 : 1, stdout: error ?? '' });
	}

	close(): void {
		this.clock.stop();
		this.served.close();
		rmSync(this.dir, { recursive: true, force: true });
	}
}
