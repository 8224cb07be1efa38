import { Driver } from '../../../../src/app/simulation/worker/driver.ts';
import { loadWorldFactory } from '../../../../src/app/simulation/worker/world-factory.ts';
import type { FromWorker, StartRequest, Status } from '../../../../src/app/simulation/worker/protocol.ts';
import type { WorldFactory, WorldApi } from '../../../../src/app/simulation/worker/world-api.ts';
// Load all modules eagerly. A lazy import that is still pending when a test file ends would fail in later files.
import '../../../../src/common/eager-world.ts';

/** A driver whose wall clock is advanced manually by the test. */
export class Desk {
	now = 0;
	/** How far the clock advances each time it's read, in ms. With 0, the driver never runs out of time in a slice of work. */
	tick = 0;
	posted: FromWorker[] = [];
	wakings = 0;
	/** All worlds that the driver has created. */
	readonly worlds: WorldApi[] = [];
	readonly driver: Driver;
	private timers: { at: number; run: () => void }[] = [];

	constructor(
		public makers: (start: StartRequest) => WorldFactory | Promise<WorldFactory> = loadWorldFactory,
		isSmallDevice = false
	) {
		const counting = async (start: StartRequest): Promise<WorldFactory> => {
			const own = await this.makers(start);
			return { ...own, world: (other) => this.worlds[this.worlds.push(own.world(other)) - 1]! };
		};
		this.driver = new Driver(counting, {
			clock: () => (this.now += this.tick),
			after: (ms, run) => {
				const timer = { at: this.now + ms, run };
				this.timers.push(timer);
				return () => (this.timers = this.timers.filter((other) => other !== timer));
			},
			post: (message) => this.posted.push(structuredClone(message)),
			isSmallDevice
		});
	}

	/** Advances the wall clock by `ms`, and runs the timers that become due. */
	pass(ms: number): void {
		const end = this.now + ms;
		for (;;) {
			const next = this.timers.filter(({ at }) => at <= end).sort((a, b) => a.at - b.at)[0];
			if (!next) break;
			this.timers = this.timers.filter((timer) => timer !== next);
			this.now = Math.max(this.now, next.at) + 0.25;
			this.wakings++;
			next.run();
		}
		this.now = this.tick > 0 ? Math.max(this.now, end) : end;
	}

	/** Runs due timers until `call` settles. */
	async answer<T>(call: Promise<T>): Promise<T> {
		const isPending = Symbol();
		const turn = (): Promise<symbol> => new Promise((resolve) => setImmediate(resolve, isPending));
		while ((await Promise.race([call, turn()])) === isPending) this.pass(0);
		return call;
	}

	type(machine: string, text: string): void {
		this.driver.receive({ type: 'input', machine, text });
	}

	/** The total number of simulation steps across all worlds. */
	get steps(): number {
		return this.worlds.reduce((sum, { sim }) => sum + sim.steps, 0);
	}

	get status(): Status {
		return this.posted.findLast((message) => message.type === 'frame')?.status as Status;
	}

	output(machine: string): string {
		return this.posted
			.map((message) => (message.type === 'output' && message.machine === machine ? message.text : ''))
			.join('');
	}
}
