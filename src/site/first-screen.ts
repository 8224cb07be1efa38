import { lessonRecording } from '../core/lesson/run/lesson-recording.ts';
import type { Lesson } from '../core/lesson/lesson-types.ts';
import { markOfMachine, type MachineMark } from '../core/view/machine-mark.ts';
import { World } from '../common/eager-world.ts';

/** The initial state of a lesson's terminals. */
export interface FirstScreen {
	machines: { name: string; mark: MachineMark }[];
	/** The first machine's prompt, such as `root@mgr1 $`. */
	prompt: string;
}

/**
 * Starts a lesson's simulation to capture its initial terminal screen. Returns undefined if that isn't just a prompt.
 */
export function firstScreen(lesson: Lesson): FirstScreen | undefined {
	const world = new World(lessonRecording(lesson));
	const { machines } = lesson.cluster;
	let printed = '';
	world.terminal(machines[0]!.name).onOutput((text) => (printed += text));
	world.sim.runUntil(0);
	const prompt = /^\x1b\[\?2004h\x1b\[1;32m([^\x1b]+)\x1b\[0m $/.exec(printed)?.[1];
	if (prompt === undefined) return undefined;
	return {
		machines: machines.map(({ name, role }) => ({ name, mark: markOfMachine(world.view, name, role) })),
		prompt
	};
}
