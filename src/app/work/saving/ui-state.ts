import type { DiagramName } from '../../../core/lesson/lesson-types.ts';
import type { SessionUiState } from '../../simulation/session/ui-state.ts';

/** The three main panes. A phone shows one of them at a time. */
export type Area = 'lesson' | 'terminal' | 'diagram';

/** The page's UI state, as saved with a session. */
export interface UiState extends SessionUiState {
	/** The diagram that the learner has chosen, if any. */
	focus: DiagramName | undefined;
	/** The ID of the current step, or '' in a sandbox. */
	step: string;
}

/** Parses saved UI state. Invalid JSON yields an empty object. */
export function readUiState(text: string | undefined): Partial<UiState> {
	try {
		const value: unknown = JSON.parse(text ?? '{}');
		return typeof value === 'object' && value !== null ? { preview: {}, ...value } : {};
	} catch {
		return {};
	}
}
