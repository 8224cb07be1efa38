/** The diagram symbols that an essay can show inline, as in `[a manager](#legend-manager)`. */
export const LEGEND = [
	...(['manager', 'leader', 'candidate', 'worker', 'down'] as const),
	...(['container', 'task', 'pending', 'failed', 'lost', 'volume'] as const),
	...(['old', 'starting', 'listening', 'stopping', 'ok', 'error'] as const)
];

export type LegendKind = (typeof LEGEND)[number];
