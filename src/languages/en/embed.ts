/** Additional texts for embedded labs. */
export const embed = {
	reset: 'Reset',
	resetWhat: 'Restart the machines and begin again',
	resetTitle: 'Reset this lab?',
	resetText: "You'll get new machines. Everything you've done on these will be lost, and you can't undo that.",
	resetNo: 'Cancel',
	share: 'Share',
	shareWhat: 'Copy a link that opens this session',
	fullPage: 'Full page',
	fullPageWhat: 'Open this lab on its own page',
	sandbox: 'Docker Swarm sandbox',
	/** Label of the link from a fire drill's test run back to the report. */
	report: 'Report',
	stopped: 'The simulation has stopped because of an error. Reset it to begin again.',
	/** Shown inside a learning platform if it won't record this attempt. */
	notCounted: "You can try everything here, but your learning platform won't record a result this time.",
	/** Shown if the embedding page requests terminals for machines that don't exist. */
	noMachine: (unknown: readonly string[], machines: readonly string[]): string =>
		`There's no machine called ${unknown.join(' or ')}. This lab has ${machines.join(', ')}.`
};

export type EmbedTexts = typeof embed;
