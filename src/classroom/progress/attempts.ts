import type { Attempt } from '../../core/grading/attempt.ts';
import { packedRecording, type PackedRecording } from './pack.ts';
import { unpackRecording } from './unpack.ts';

/** An attempt as it's stored, and as progress files have it. */
export interface KeptAttempt extends Omit<Attempt, 'recording'> {
	recording: PackedRecording;
}

/** A lesson gets another one only for a step that none of them has, so this is more than anybody makes. */
const MOST_ATTEMPTS = 200;

export const packAttempt = ({ recording, ...rest }: Attempt): KeptAttempt => ({
	...rest,
	recording: packedRecording(recording)
});

/** Checks every field. @returns undefined if they're damaged */
export function unpackAttempts(value: unknown): Attempt[] | undefined {
	if (!Array.isArray(value) || value.length > MOST_ATTEMPTS) return undefined;
	try {
		return value.map(({ done, edition, simulation, recording }: KeptAttempt) => ({
			done: done.filter((step) => typeof step === 'string'),
			...(typeof edition === 'string' && { edition }),
			...(typeof simulation === 'string' && { simulation }),
			recording: unpackRecording(JSON.stringify(recording))
		}));
	} catch {
		return undefined;
	}
}
