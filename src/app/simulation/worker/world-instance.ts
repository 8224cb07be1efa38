import type { LessonRunner } from '../../../core/lesson/run/runner.ts';
import { lastSizeMark } from '../../../core/shell/terminal/size-mark.ts';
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

/** Returns what's still true of a terminal's output: its prompt, or the line that says why it has none. */
function lastLineOf(output: string): string {
	const start = output.trimEnd().lastIndexOf('\n') + 1;
	return lastSizeMark(output.slice(0, start)) + output.slice(start);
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
		const { firstStep = 0, puzzleAt } = factory;
		/** True while a puzzle's history is being replayed. Of its terminals' output, only the `sizes` are kept. */
		let isBeforePuzzle = puzzleAt !== undefined;
		const sizes = new Map<string, string>();
		/** Each terminal's output until the first step that's shown. */
		let held = firstStep > 0 ? new Map<string, string>() : undefined;
		const print = (machine: string, text: string): void => {
			if (isBeforePuzzle) return void sizes.set(machine, lastSizeMark(text) || (sizes.get(machine) ?? ''));
			if (held) return void held.set(machine, (held.get(machine) ?? '') + text);
			this.history?.print(machine, sim.now, text);
			this.listener?.print(machine, text);
		};
		const release = (): void => {
			const outputs = held ?? [];
			held = undefined;
			for (const [machine, text] of outputs) print(machine, lastLineOf(text));
		};
		const handleEvent = (event: SeenEvent): void => {
			if (event.type === 'lesson.step' && event.number > firstStep) release();
			const isAction = event.type === 'command' || event.type === 'fault';
			if (isAction && (isBeforePuzzle || this.lesson?.isInHistory)) event = { ...event, isHistory: true };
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
			terminal.onOutput((text) => print(name, text));
		}
		world.onInput((input) => {
			// A shared session can stop before that step.
			if (input.type === 'key' || input.type === 'size') release();
			if (input.type === 'puzzle' && input.t === puzzleAt) {
				isBeforePuzzle = false;
				for (const [machine, mark] of sizes) print(machine, mark);
			}
			this.listener?.announce(input);
		});
		this.lesson = factory.lesson(world, () => {
			if (this.lesson) this.history?.recordLesson(sim.now, this.lesson.state);
		});
	}

	setListener(listener: WorldListener | undefined): void {
		this.listener = listener;
	}
}
