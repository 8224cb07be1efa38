// What happened when some actions were played. It has no language, and no pace: app/course/watch cuts it into a film.
import type { SeenEvent } from '../../view/cluster.ts';
import type { Moment, Story } from '../../view/moments/story.ts';
import type { Recording } from '../../world/recording.ts';
import type { Action } from '../lesson-types.ts';

type Point = Moment['at'];

/** One command, fault or file change, and what came of it. */
export interface Take {
	action: Exclude<Action, { type: 'wait' }>;
	/** The command with its placeholders filled in, the fault, or the file's path. */
	text: string;
	/** The state just before the action. */
	from: Point;
	/** The state just before the next action, or once everything has settled. */
	to: Point;
	/** The virtual time at which the command ended. */
	endedAt: number;
	/** What the terminal has shown below the command, whenever that changed. */
	output: { t: number; text: string }[];
	code: number;
	effect: 'change' | 'request' | 'none';
	/** True if the action has ended a fault, or brought a machine or its Docker back. */
	isRepair: boolean;
	/** The action's stories, the most important first. */
	stories: Story[];
}

export interface StepFootage {
	/** The step's index in its lesson. */
	index: number;
	from: Point;
	/** The state once the step's result has settled. */
	settled: Point;
	/** The state at the step's end, a few seconds after `settled`, so that viewers can look at the result. */
	to: Point;
	/** The step's takes. `isAnswered` marks those that begin when its predictions already have their results. */
	takes: (Take & { reachesGoal: boolean; isAnswered: boolean })[];
	/** For each of the step's predictions, the choices that came true. */
	came: number[][];
	/** False if the solution didn't reach the goals. */
	isDone: boolean;
}

export interface Footage {
	machines: { name: string; address: string; role: 'manager' | 'worker' }[];
	events: SeenEvent[];
	steps: StepFootage[];
	/** Replays all of it. */
	recording: Recording;
}
