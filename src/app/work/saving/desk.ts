import type { DiagramName } from '../../../core/lesson/lesson-types.ts';
import type { SessionDesk } from '../../simulation/session/desk.ts';

/** The three main panes. A phone shows one of them at a time. */
export type Area = 'lesson' | 'terminal' | 'diagram';

/** The page's UI state, as saved with a session. */
export interface Desk extends SessionDesk {
	/** The diagram that is shown at full size. */
	focus: DiagramName;
	/** The ID of the current step, or '' in a sandbox. */
	step: string;
}

/** Parses saved UI state. Invalid JSON yields an empty object. */
export function readDesk(text: string | undefined): Partial<Desk> {
	try {
		const value: unknown = JSON.parse(text ?? '{}');
		return typeof value === 'object' && value !== null ? { preview: {}, ...value } : {};
	} catch {
		return {};
	}
}
