/** Texts for the controls of a film: a lesson that plays itself, or the start page's tour. */
export const film = {
	controls: 'Film controls',
	play: 'Play',
	pause: 'Pause',
	again: 'Replay',
	position: 'Position in the film',
	remaining: (time: string): string => `${time} left`,
	speed: 'Speed',
	asText: 'Show the diagram as text'
};

export type FilmTexts = typeof film;
