import { addressOf } from '../../../core/world/cluster-shape.ts';
import { takeSnapshot } from '../../../core/lesson/snapshot/snapshot.ts';
import { sizeMark, withoutSizeMarks } from '../../../core/shell/terminal/size-mark.ts';
import type { Timer } from '../../../core/sim/sim.ts';
import { diskOf } from '../../../core/world/machine-files.ts';
import type { Input, Recording } from '../../../core/world/recording.ts';
import { World } from '../../../core/world/world.ts';
import type { WorldApi } from './world-api.ts';

/** A world that reports each input before applying it, in case the input hangs or crashes the worker. */
class AnnouncingWorld extends World {
	announce: (input: Input) => void = () => {};
	private readonly announcements = new Set<Timer>();

	constructor(recording: Recording) {
		// Schedule the inputs after `super`, because `plan` uses fields that aren't initialised until then.
		super({ ...recording, inputs: [] });
		for (const input of recording.inputs) this.plan(input);
	}

	override plan(input: Input): void {
		const timer = this.sim.atEnd(input.t, () => {
			this.announcements.delete(timer);
			this.announce(input);
		});
		this.announcements.add(timer);
		super.plan(input);
	}

	override dropPlanned(t: number): void {
		for (const timer of this.announcements) if (timer.at > t && this.announcements.delete(timer)) timer.cancel();
		super.dropPlanned(t);
	}
}

/** Creates a simulated world, and adapts it to the interface that the driver uses. */
export function createWorld(recording: Recording): WorldApi {
	const world = new AnnouncingWorld(recording);
	world.sim.canWait = true;
	const { cluster } = recording;
	return {
		sim: world.sim,
		inside: world,
		view: world.view,
		machines: cluster.machines.map((shape) => ({
			name: shape.name,
			role: shape.role,
			address: shape.public ?? addressOf(cluster, shape)
		})),
		terminal: (machine) => withSizeMarks(world, machine),
		run: (machine, command, done, typed) => world.run(machine, command, done, typed),
		browse: (request, done) => world.browse(request, done),
		writeFile: (machine, path, text, done) => world.writeFile(machine, path, text, done),
		readFile: (machine, path) => world.readFile(machine, path),
		fileChanges: () => world.fileChanges(),
		disk: (machine) => diskOf(world.machine(machine)),
		sendVisitors: (order) => world.sendVisitors(order),
		fault: (text) => world.fault(text),
		enterStep: (step) => world.enterStep(step),
		onStep: (listener) => world.onStep(listener),
		onInput: (listener) => (world.announce = listener),
		recording: () => world.recording(),
		inputs: world.inputs,
		plan: (input) => world.plan(input),
		dropPlanned: (t) => world.dropPlanned(t),
		snapshot: () => takeSnapshot(world.view)
	};
}

/** Wraps a machine's terminal so that its output includes a marker whenever the terminal's size has changed. */
export function withSizeMarks(world: World, machine: string): ReturnType<WorldApi['terminal']> {
	const terminal = world.terminal(machine);
	return {
		...terminal,
		hasPendingEcho() {
			const { tty } = world.machine(machine);
			let isOwed = tty.isAtPrompt;
			if (isOwed) tty.whenShown(() => (isOwed = false));
			return isOwed;
		},
		pendingOutput: () => withoutSizeMarks(world.machine(machine).tty.pendingOutput),
		onOutput(listener) {
			let last = '';
			terminal.onOutput((text) => {
				const mark = sizeMark(world.machine(machine).tty);
				listener((mark === last ? '' : mark) + withoutSizeMarks(text));
				last = mark;
			});
		}
	};
}
