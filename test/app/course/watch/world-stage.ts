import { TypingMachines } from '../../../../src/app/course/watch/typing-machines.ts';
import type { Hold, Stage, Story } from '../../../../src/app/course/watch/play-cues.ts';
import type { World } from '../../../../src/common/eager-world.ts';
import { playInRealTime } from '../../../../src/common/real-time.ts';
import { waitsIn } from '../../../../src/core/lesson/guide/waits.ts';
import { formatAction, type Action } from '../../../../src/core/lesson/lesson-types.ts';
import { playActions } from '../../../../src/core/lesson/run/player.ts';

/** The shortest and the longest interval at which a condition is checked, in virtual ms. */
const POLL_MS = { least: 100, most: 2000 };

/** Lets Watch mode (a lesson that plays itself) run without a page, by typing into the simulated terminals key by key. */
export class WorldStage implements Stage {
	readonly holds: Hold[] = [];
	/** The faults and file changes that were refused. */
	readonly refused: string[] = [];
	private readonly machines: TypingMachines;

	/** @param isReading true if time passes during reading pauses and typing, and false for a viewer who steps through manually */
	constructor(
		private readonly world: World,
		private readonly isReading: boolean
	) {
		this.machines = new TypingMachines(
			{
				cluster: world.view,
				input: (machine, keys) => this.settle(world.terminal(machine).input(keys)),
				fault: (text) => Promise.resolve(this.settle(world.fault(text))),
				files: {
					read: (machine, path) => Promise.resolve(world.readFile(machine, path)),
					write: (machine, path, text) =>
						new Promise((resolve) => this.settle(world.writeFile(machine, path, text, resolve)))
				},
				until: (isTrue, ms) => this.until(isTrue, ms),
				isOver: () => false
			},
			{ isInstant: () => false, sleep: (ms) => this.pass(ms) }
		);
	}

	async perform(action: Action): Promise<string> {
		const [played] = (await playInRealTime(playActions([action], this.machines)))!;
		if (played!.result.stderr) this.refused.push(`${formatAction(action)}: ${played!.result.stderr}`);
		return '';
	}

	until(isTrue: () => boolean, ms: number): Promise<boolean> {
		const { sim } = this.world;
		const end = sim.now + ms;
		// Poll less often as the wait gets longer, to imitate the page, which fast-forwards long waits.
		for (let poll = POLL_MS.least; !isTrue() && sim.now < end; poll = Math.min(POLL_MS.most, poll * 1.3))
			sim.runUntil(Math.min(end, sim.now + Math.round(poll)));
		return Promise.resolve(isTrue());
	}

	hold(hold: Hold): Promise<void> {
		this.holds.push(hold);
		return this.pass(hold.ms);
	}

	isUnderWay(): boolean {
		return waitsIn(this.world).isUnderWay;
	}

	/** Offers no step-by-step replay of events. The simulation is paused during a replay, so omitting it doesn't change the result. */
	story(): Story | undefined {
		return undefined;
	}

	private pass(ms: number): Promise<void> {
		this.world.sim.runUntil(this.world.sim.now + (this.isReading ? Math.round(ms) : 0));
		return Promise.resolve();
	}

	private settle<Result>(result: Result): Result {
		this.world.sim.runUntil(this.world.sim.now);
		return result;
	}
}
