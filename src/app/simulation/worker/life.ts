import type { LessonRunner } from '../../../core/lesson/run/runner.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import type { Input, Recording } from '../../../core/world/recording.ts';
import { History } from './history.ts';
import type { Makers, WorldFace } from './world-face.ts';

export interface Hearer {
	add(event: SeenEvent): void;
	print(machine: string, text: string): void;
	announce(input: Input): void;
}

/** A simulated world, together with its lesson runner and its history. */
export class Life {
	readonly world: WorldFace;
	readonly lesson: LessonRunner | undefined;
	/** Undefined in a background copy, which repeats the main world and needs no history of its own. */
	history: History | undefined;
	private hearer: Hearer | undefined;

	/**
	 * @param listener receives all events from the start. It can also be set later, with `setListener`.
	 * @param recording overrides the factory's recording
	 */
	constructor(
		makers: Makers,
		{ hearer, recording, hasHistory = true }: { hearer?: Hearer; recording?: Recording; hasHistory?: boolean } = {}
	) {
		this.hearer = hearer;
		const world = makers.world(recording);
		this.world = world;
		const { sim } = world;
		if (hasHistory) this.history = new History(world.view);
		const hear = (event: SeenEvent): void => {
			const isAct = event.type === 'command' || event.type === 'fault';
			if (isAct && this.lesson?.isInHistory) event = { ...event, isHistory: true };
			this.history?.add(event);
			this.hearer?.add(event);
		};
		// Include the events that were traced while the world was being constructed.
		for (const event of sim.trace.kept) hear(event);
		sim.trace.listen(hear);
		for (const { name } of world.machines) {
			world.terminal(name).onOutput((text) => {
				this.history?.print(name, sim.now, text);
				this.hearer?.print(name, text);
			});
		}
		world.onInput((input) => this.hearer?.announce(input));
		this.lesson = makers.lesson(world, () => {
			if (this.lesson) this.history?.noteLesson(sim.now, this.lesson.state);
		});
	}

	tell(hearer: Hearer | undefined): void {
		this.hearer = hearer;
	}
}
