import { variantOf } from '../lesson/incident/variant.ts';
import { lessonRecording } from '../lesson/run/lesson-recording.ts';
import type { Lesson } from '../lesson/lesson-types.ts';
import { currentStepId } from '../lesson/step-ids.ts';
import { SWARMLAB_VERSION, type Input, type Recording } from '../world/recording.ts';

/**
 * A submitted run of a lesson. A learner can have several attempts, for example after restarting the lesson or
 * switching computers.
 */
export interface Attempt {
	recording: Recording;
	/** IDs of the steps that the learner's browser marked as done. They only earn points if a replay confirms them. */
	done: readonly string[];
	/**
	 * The lesson edition and the simulation version that the attempt was made with. Both are missing in files from 0.3.0.
	 */
	edition?: string;
	simulation?: string;
	/**
	 * When the last of the steps was completed, in Unix milliseconds on the learner's clock. Only class pages from 1.8.0
	 * to 1.14.0 read it, and older files don't have it.
	 */
	at?: number;
}

/** A reason why the recordings of a lesson couldn't be fully verified. */
export type Doubt =
	| { kind: 'unreadable' }
	/** The recording's seed isn't the seed assigned to this learner. */
	| { kind: 'seed'; seed: number }
	/** The recording's initial state (machines, files, images, history or Docker version) differs from the lesson's. */
	| { kind: 'machines' }
	/** The recording contains inputs that a learner couldn't have made. */
	| { kind: 'inputs' }
	/**
	 * The replay didn't confirm all claimed steps as the learner's own work. `steps` is the number of unconfirmed steps.
	 */
	| { kind: 'missed'; steps: number }
	/** The recording's lesson edition is unavailable, and the current edition doesn't confirm the recording. */
	| { kind: 'edition' }
	/** The recording was made with another version of the simulation, and the current version doesn't confirm it. */
	| { kind: 'simulation' }
	/** The recordings are too long to replay. `days` is their length in virtual time. */
	| { kind: 'long'; days: number }
	/** The replay exceeded the limit on simulated events. */
	| { kind: 'busy' }
	/** The replay exceeded the real-time limit set by the teacher. */
	| { kind: 'slow' }
	/** The teacher has stopped the replay. */
	| { kind: 'stopped' }
	/** The lesson's earlier editions couldn't be loaded. */
	| { kind: 'offline' }
	/** The replay threw an exception, or its worker crashed or hung. */
	| { kind: 'failed'; message: string };

/** The result of replaying one learner's attempts at a lesson. */
export interface ReplayResult {
	/** IDs of the steps that the learner has done by themselves. */
	done: string[];
	/** IDs of the completed steps whose solution the learner viewed first. */
	assisted: string[];
	/**
	 * IDs of all steps in the graded lesson edition, which share the lesson's points, also if some have been merged
	 * since. `done` may also contain steps of other editions.
	 */
	steps?: string[];
	doubts: Doubt[];
	/** Samples of the learner's keystroke timing, used to detect copies. */
	rhythm: string[];
}

/** Returns a replay result with no confirmed steps. */
export const unconfirmed = (doubt: Doubt): ReplayResult => ({ done: [], assisted: [], doubts: [doubt], rhythm: [] });

/** Returns the variant of the lesson that a learner with this seed gets. */
export const seededLesson = (lesson: Lesson, seed: number): Lesson =>
	variantOf(lesson, lesson.seedFixed ? lesson.seed : seed);

/**
 * Returns a recording that combines the learner's inputs with the initial state of the teacher's lesson. Both grading
 * and the teacher's playback use this recording.
 */
export function withLessonCluster({ inputs, end }: Recording, lesson: Lesson): Recording {
	const hasMachine = (input: Input): boolean =>
		!('machine' in input) || lesson.cluster.machines.some(({ name }) => name === input.machine);
	const own = inputs
		.filter(hasMachine)
		.map((input) => (input.type === 'step' ? { ...input, step: currentStepId(lesson.steps, input.step) } : input));
	return { ...lessonRecording(lesson), madeBy: SWARMLAB_VERSION, inputs: own, end };
}
