import type { DiagramName } from '../../../core/lesson/lesson-types.ts';
import type { SessionDesk } from '../../simulation/session/desk.ts';

/** What a phone shows, and what is enlarged elsewhere. */
export type Area = 'lesson' | 'terminal' | 'diagram';

/** What the whole page showed of a stored simulation. */
export interface Desk extends SessionDesk {
	/** Diagram in the middle. */
	focus: DiagramName;
	/** ID of the step in view; '' in a sandbox. */
	step: string;
}

/** What was stored; whatever another version wrote differently counts as unknown. */
export function readDesk(text: string | undefined): Partial<Desk> {
	try {
		const value: unknown = JSON.parse(text ?? '{}');
		return typeof value === 'object' && value !== null ? { preview: {}, ...value } : {};
	} catch {
		return {};
	}
}
