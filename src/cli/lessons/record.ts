import { DEFAULT_ERA } from '../../core/era/era.ts';
import { recordedLesson } from '../../core/lesson/draft/record.ts';
import { LessonError } from '../../core/lesson/lesson-error.ts';
import {
	DAY_MS,
	PUZZLE_VERSION,
	MAX_RECORDING_MS,
	readRecording,
	RecordingError,
	RECORDING_VERSION,
	type Recording
} from '../../core/world/recording.ts';
import { World } from '../../common/eager-world.ts';
import { textsIn } from '../../languages/all.ts';
import { SOURCE_LANGUAGE } from '../../core/locale/languages.ts';
import { InputError } from '../../site/input-error.ts';
import { playStep } from '../play-script.ts';
import { readInput } from '../read-input.ts';
import { formedShape, parseScript } from '../script.ts';
import { withoutPasswords } from '../without-passwords.ts';

/**
 * Generates the Markdown of a draft lesson from a saved recording or a `swarmlab exec` script.
 * @throws InputError, LessonError
 */
export function recordLesson(file: string, keepsPasswords = false): string {
	const text = readInput(file);
	const whole = loadRecording(file, text);
	const recording = keepsPasswords || !isRecording(text) ? whole : withoutPasswords(file, whole);
	return recordedLesson(recording, new World(recording), textsIn(SOURCE_LANGUAGE).authoring.recorded);
}

/**
 * Loads a saved recording, or runs a script and records it.
 * @throws InputError, LessonError
 */
export function loadRecording(file: string, text = readInput(file)): Recording {
	return isRecording(text) ? savedRecording(text, file) : scriptRecording(text, file);
}

/** Returns true for a file that the page has saved, and false for a script. */
export const isRecording = (text: string): boolean => text.trimStart().startsWith('{');

function savedRecording(text: string, file: string): Recording {
	try {
		return readRecording(text);
	} catch (error) {
		if (!(error instanceof RecordingError)) throw error;
		const { kind, detail } = error;
		const problems: Record<RecordingError['kind'], string> = {
			'not json': "isn't valid JSON, so it can't be a recording",
			'not a recording': 'isn\'t a Swarmlab recording. In the sandbox, "Save recording" creates one',
			'other version': `is a version ${detail} recording, but this version of Swarmlab only reads versions up to ${PUZZLE_VERSION}`,
			'too long': `ends after ${detail} days, but a recording can't be longer than ${MAX_RECORDING_MS / DAY_MS}`,
			broken: `is a damaged recording; this part can't be read: ${detail}`
		};
		throw new InputError(`${file} ${problems[kind]}.`);
	}
}

/** Runs a script and returns the recording. @throws LessonError */
function scriptRecording(text: string, file: string): Recording {
	const steps = parseScript(text);
	const shape = steps.find((step) => step.type === 'cluster')?.shape ?? formedShape('3m2w');
	const world = new World({
		version: RECORDING_VERSION,
		seed: 1,
		era: DEFAULT_ERA,
		cluster: shape,
		lesson: '',
		inputs: [],
		end: 0
	});
	for (const step of steps) {
		if (['tty', 'interrupt', 'keys', 'since'].includes(step.type))
			throw new LessonError(file, step.line, `a lesson can't contain \`# ${step.type}\`.`);
		const { problem } = playStep(step, () => world, file);
		if (problem !== undefined) throw new LessonError(file, step.line, problem);
	}
	world.sim.runUntil(world.sim.now + 1000);
	return world.recording();
}
