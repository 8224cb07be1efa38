import type { LessonRunner } from '../../../core/lesson/runner.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import type { Input, Recording } from '../../../core/world/recording.ts';
import { History } from './history.ts';
import type { Makers, WorldFace } from './world-face.ts';

/** Whoever is told what happens in a world. */
export interface Hearer {
	add(event: SeenEvent): void;
	print(machine: string, text: string): void;
	announce(input: Input): void;
}

/** One world with its lesson and its history. */
export class Life {
	readonly world: WorldFace;
	readonly lesson: LessonRunner | undefined;
	/** Without one, it repeats what another one lives through, which has the history of both. */
	history: History | undefined;
	private hearer: Hearer | undefined;

	/**
	 * @param hearer hears of everything from the beginning. Without one, it's lived through in silence until `tell`
	 * @param recording another one than the makers' own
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
		// What was traced while the world was built is part of the story.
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

	/** From now on somebody hears of what happens; undefined: nobody does any more. */
	tell(hearer: Hearer | undefined): void {
		this.hearer = hearer;
	}
}
