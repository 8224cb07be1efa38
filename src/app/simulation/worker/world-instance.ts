import type { LessonRunner } from '../../../core/lesson/run/runner.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import type { Input, Recording } from '../../../core/world/recording.ts';
import { History } from './history.ts';
import type { WorldFactory, WorldApi } from './world-api.ts';

export interface WorldListener {
	/** @param pending for a command's start or end, the output that its terminal has yet to deliver */
	add(event: SeenEvent, pending?: string): void;
	print(machine: string, text: string): void;
	announce(input: Input): void;
}

/** A simulated world, together with its lesson runner and its history. */
export class WorldInstance {
	readonly world: WorldApi;
	readonly lesson: LessonRunner | undefined;
	/** Undefined in a background copy, which repeats the main world and needs no history of its own. */
	history: History | undefined;
	private listener: WorldListener | undefined;

	/**
	 * @param listener receives all events from the start. It can also be set later, with `setListener`.
	 * @param recording overrides the factory's recording
	 */
	constructor(
		factory: WorldFactory,
		{
			listener,
			recording,
			hasHistory = true
		}: { listener?: WorldListener; recording?: Recording; hasHistory?: boolean } = {}
	) {
		this.listener = listener;
		const world = factory.world(recording);
		this.world = world;
		const { sim } = world;
		if (hasHistory) this.history = new History(world.view);
		const terminals = new Map<string, ReturnType<WorldApi['terminal']>>();
		const handleEvent = (event: SeenEvent): void => {
			const isAction = event.type === 'command' || event.type === 'fault';
			if (isAction && this.lesson?.isInHistory) event = { ...event, isHistory: true };
			this.history?.add(event);
			const terminal =
				event.type === 'command' || event.type === 'command.end' ? terminals.get(event.where) : undefined;
			this.listener?.add(event, terminal?.pendingOutput());
		};
		// Include the events that were traced while the world was being constructed.
		for (const event of sim.trace.retained) handleEvent(event);
		sim.trace.listen(handleEvent);
		for (const { name } of world.machines) {
			const terminal = world.terminal(name);
			terminals.set(name, terminal);
			terminal.onOutput((text) => {
				this.history?.print(name, sim.now, text);
				this.listener?.print(name, text);
			});
		}
		world.onInput((input) => this.listener?.announce(input));
		this.lesson = factory.lesson(world, () => {
			if (this.lesson) this.history?.recordLesson(sim.now, this.lesson.state);
		});
	}

	setListener(listener: WorldListener | undefined): void {
		this.listener = listener;
	}
}
