import type { Area } from '../work/saving/ui-state.ts';
import type { EmbedOptions } from './options.ts';

/** Minimum frame width, in pixels, for showing the lesson text beside the cluster. */
const MIN_WIDE_WIDTH = 600;
/** Minimum frame height, in pixels, for showing the diagram above the terminal. */
const MIN_STACKED_HEIGHT = 460;
const MIN_TIME_BAR_HEIGHT = 340;

interface EmbedLayout {
	/** True if the frame shows one area at a time, like the phone layout. */
	isNarrow: boolean;
	/** The areas that get a tab. The tabs are hidden when `shown` is 'both'. */
	parts: Area[];
	/** The visible area. Wide frames also show the lesson text beside it. */
	shown: Area | 'both';
	hasTimeBar: boolean;
}

/** Returns the areas that the `view` option allows. The first is the default. */
export const allowedAreas = (view: EmbedOptions['view']): ('terminal' | 'diagram')[] =>
	view === 'both' ? ['terminal', 'diagram'] : [view === 'lesson' ? 'terminal' : view];

/** Computes the layout from the frame's size, the author's options and the reader's selected area. */
export function computeLayout(
	{ width, height, hasLesson }: { width: number; height: number; hasLesson: boolean },
	{ view, panels, controls }: Pick<EmbedOptions, 'view' | 'panels' | 'controls'>,
	{ area, companion }: { area: Area; companion: Area | undefined }
): EmbedLayout {
	const isNarrow = width < MIN_WIDE_WIDTH;
	const parts: Area[] = isNarrow && hasLesson ? ['lesson', ...allowedAreas(view)] : allowedAreas(view);
	const hasBoth = view === 'both' && !isNarrow && height >= MIN_STACKED_HEIGHT;
	// Default to the diagram if the author has listed specific diagrams.
	const chosen = view === 'both' && panels.length > 0 ? 'diagram' : undefined;
	const one = ([area, companion, chosen] as const).find((part) => part && parts.includes(part)) ?? parts[0]!;
	const shown = hasBoth ? 'both' : one;
	return {
		isNarrow,
		parts,
		shown,
		hasTimeBar: controls.has('timeline') && height >= MIN_TIME_BAR_HEIGHT && shown !== 'lesson'
	};
}
