import { variantOf } from '../lesson/incident/variant.ts';
import { lessonRecording } from '../lesson/lesson-recording.ts';
import type { Lesson } from '../lesson/lesson-types.ts';
import { SWARMLAB_VERSION, type Input, type Recording } from '../world/recording.ts';

/** One run of a lesson that's handed in. Undo, restarts and other computers can make several of them. */
export interface Attempt {
	recording: Recording;
	/** IDs of the steps that the learner's page has counted. They only count for the teacher if a replay agrees. */
	done: readonly string[];
	/** The names of the lesson's edition and of the simulation that have counted them. 0.3.0 didn't say. */
	edition?: string;
	simulation?: string;
}

/** Why a lesson's recordings can't be taken as they are. */
export type Doubt =
	| { kind: 'unreadable' }
	/** It was made with a seed that isn't this learner's. */
	| { kind: 'seed'; seed: number }
	/** It begins with other machines, files or images, another history or another Docker than the lesson. */
	| { kind: 'machines' }
	/** It has inputs that nobody can make. */
	| { kind: 'inputs' }
	/** The replay doesn't reach so many of the steps that it should, or not without help. */
	| { kind: 'missed'; steps: number }
	/** The lesson as it was isn't available, and today's doesn't confirm the recording. */
	| { kind: 'edition' }
	/** It was made with another version of the simulation, and this one doesn't confirm it. */
	| { kind: 'simulation' }
	/** The recordings ask for far more than the limit of work. `days` is their length in virtual time. */
	| { kind: 'long'; days: number }
	/** The replay has reached the limit of work. */
	| { kind: 'busy' }
	/** The replay has taken more real time than the teacher has allowed. */
	| { kind: 'slow' }
	/** The teacher has stopped the replay. */
	| { kind: 'stopped' }
	/** The lesson's earlier editions couldn't be loaded. */
	| { kind: 'offline' }
	/** Our own code has thrown, or its worker has crashed or hung. */
	| { kind: 'failed'; message: string };

/** What the replays of one learner's lesson have shown. */
export interface Replayed {
	/** IDs of the steps that the learner has done by themselves. */
	done: string[];
	/** Those of them whose recording shows that the solution was seen first. */
	assisted: string[];
	/** IDs of all steps of the edition that was graded. They share the lesson's points. `done` can have others, too. */
	steps?: string[];
	doubts: Doubt[];
	/** What `rhythmOf` returns. */
	rhythm: string[];
}

/** The result of a replay that has shown nothing. */
export const unconfirmed = (doubt: Doubt): Replayed => ({ done: [], assisted: [], doubts: [doubt], rhythm: [] });

/** The lesson as a learner with this seed gets it. */
export const seededLesson = (lesson: Lesson, seed: number): Lesson =>
	variantOf(lesson, lesson.seedFixed ? lesson.seed : seed);

/** Today's ID of a step, which its author may have changed. */
export const stepId = ({ steps }: Pick<Lesson, 'steps'>, step: string): string =>
	steps.find(({ was }) => was.includes(step))?.id ?? step;

/** The inputs of a recording, on the machines of the teacher's lesson. That's what is graded, and what the teacher watches. */
export function onLessonsMachines({ inputs, end }: Recording, lesson: Lesson): Recording {
	const hasMachine = (input: Input): boolean =>
		!('machine' in input) || lesson.cluster.machines.some(({ name }) => name === input.machine);
	const own = inputs
		.filter(hasMachine)
		.map((input) => (input.type === 'step' ? { ...input, step: stepId(lesson, input.step) } : input));
	return { ...lessonRecording(lesson), madeBy: SWARMLAB_VERSION, inputs: own, end };
}
