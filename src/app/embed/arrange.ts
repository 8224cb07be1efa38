import type { Area } from '../work/saving/ui-state.ts';
import type { EmbedOptions } from './options.ts';

/** Pixels. A narrower frame has no room for the text beside the cluster. */
const NARROW = 600;
/** A lower one has no room for a diagram above a terminal, and a much lower one none for the time bar. */
const LOW = 460;
const LOWEST = 340;

interface Arrangement {
	/** It shows one part at a time, as phones do. */
	isNarrow: boolean;
	/** What there are tabs for, unless both the diagram and the terminal are shown. */
	parts: Area[];
	/** What's in view. A frame that isn't narrow has the lesson's text beside it. */
	shown: Area | 'both';
	hasTimeBar: boolean;
}

/** The parts of the cluster that the author's `view` allows, the first of which is in view at first. */
export const partsOf = (view: EmbedOptions['view']): ('terminal' | 'diagram')[] =>
	view === 'both' ? ['terminal', 'diagram'] : [view === 'lesson' ? 'terminal' : view];

/** What a frame of this size shows, given what the author has chosen and where the reader is. */
export function arrange(
	{ width, height, hasLesson }: { width: number; height: number; hasLesson: boolean },
	{ view, panels, controls }: Pick<EmbedOptions, 'view' | 'panels' | 'controls'>,
	{ area, companion }: { area: Area; companion: Area | undefined }
): Arrangement {
	const isNarrow = width < NARROW;
	const parts: Area[] = isNarrow && hasLesson ? ['lesson', ...partsOf(view)] : partsOf(view);
	const hasBoth = view === 'both' && !isNarrow && height >= LOW;
	// An author who has chosen diagrams wants them to be seen.
	const chosen = view === 'both' && panels.length > 0 ? 'diagram' : undefined;
	const one = ([area, companion, chosen] as const).find((part) => part && parts.includes(part)) ?? parts[0]!;
	const shown = hasBoth ? 'both' : one;
	return { isNarrow, parts, shown, hasTimeBar: controls.has('timeline') && height >= LOWEST && shown !== 'lesson' };
}
