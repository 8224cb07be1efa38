import { isWholeLine } from '../../../core/grading/own-steps.ts';
import { EncodingError, decodeTextFile } from '../../../common/decode-text.ts';
import { entersStep } from '../../../core/lesson/run/test-marks.ts';
import {
	DAY_MS,
	PUZZLE_VERSION,
	MAX_RECORDING_MS,
	RecordingError,
	type Recording
} from '../../../core/world/recording.ts';
import type { PageTexts } from '../../../languages/en/page.ts';
import { MAX_BRANCHES, MAX_INPUTS } from '../../simulation/session/branched-recording.ts';

/**
 * The maximum size of a recording or progress file. It's far more than the 5 MB of localStorage, because a session that
 * has outgrown those only survives as a file.
 */
const MAX_BYTES = 50_000_000;

/**
 * Reads an uploaded file as text.
 * @throws if it's too large or can't be decoded. `whyUnreadable` turns the error into a message.
 */
export async function textOfFile(file: File): Promise<string> {
	if (file.size > MAX_BYTES) throw new RecordingError('broken', 'size');
	return decodeTextFile(new Uint8Array(await file.arrayBuffer()));
}

export function whyUnreadable(error: unknown, why: PageTexts['recording']['why']): string {
	if (error instanceof EncodingError) return why.encoding;
	if (!(error instanceof RecordingError) || error.kind === 'not json') return why.json;
	if (error.detail === 'size') return why.size;
	if (error.detail === 'many branches') return why.branches(MAX_BRANCHES, MAX_INPUTS);
	if (error.kind === 'too long') return why.long(Number(error.detail), MAX_RECORDING_MS / DAY_MS);
	if (error.kind === 'other version') return why.version(Number(error.detail), PUZZLE_VERSION);
	if (error.kind === 'not a recording') return why.other;
	const era = /^era (\S+)/.exec(error.detail)?.[1];
	return era === undefined ? why.shape(error.detail.replace(/:.*/, '')) : why.era(era);
}

/**
 * Returns the IDs of the steps that were autoplayed in a recording. In such steps, all commands either ran outside a
 * terminal or were entered as whole lines.
 */
export function playedSteps({ inputs }: Recording): string[] {
	const played = new Map<string, boolean>();
	let step = '';
	for (const input of inputs) {
		if (entersStep(input)) ({ step } = input);
		else if (input.type === 'run') played.set(step, played.get(step) ?? true);
		else if (input.type === 'key') played.set(step, (played.get(step) ?? true) && isWholeLine(input.data));
	}
	return [...played].flatMap(([id, isPlayed]) => (isPlayed ? id : []));
}
