import type { Input, Recording } from '../../../core/world/recording.ts';
import type { SessionUiState } from '../../simulation/session/ui-state.ts';
import { shortChecksum } from '../../storage/checksum.ts';

/**
 * Returns a short checksum of the learner's actions in a session. Timing, step changes and terminal sizes don't affect
 * it.
 */
export function workChecksum({ inputs }: Recording, { branches, notes }: Partial<SessionUiState>): string {
	return shortChecksum(
		JSON.stringify([
			inputs.flatMap(inputSummary),
			branches && [branches.current, ...branches.others].map(({ id, name }) => [id, name]),
			Object.entries(notes?.answers ?? {}).map(([key, { choice }]) => [key, choice]),
			notes?.experiments
		])
	);
}

function inputSummary(input: Input): string[] {
	if (input.type === 'key') return [input.machine, input.data];
	if (input.type === 'run') return [input.machine, input.command];
	if (input.type === 'file') return [input.machine, input.path, input.text];
	if (input.type === 'edit') return [input.machine, input.path, `${input.at} ${input.remove}`, input.insert];
	if (input.type === 'fault') return [input.text];
	return input.type === 'browse' ? [input.url, input.body] : [];
}
