/** Error messages for a figure that's embedded in another page. */
export const figureFrame = {
	title: 'Docker Swarm figure',
	mistakes: (n: number): string => (n === 1 ? 'This figure has a mistake.' : `This figure has ${n} mistakes.`),
	line: (line: number, problem: string): string => `Line ${line}: ${problem}`,
	missing: (name: string): string => `There's no figure called "${name}".`,
	nearest: (name: string): string => `Did you mean "${name}"?`,
	known: (names: readonly string[]): string => `This site has ${names.join(', ')}.`,
	empty: 'Name a figure, or write your own inside the element, or in the code block above one with for="prev".',
	notLoaded: "This figure can't play, because a part of it didn't load. Reload the page to try again."
};

export type FigureFrameTexts = typeof figureFrame;
