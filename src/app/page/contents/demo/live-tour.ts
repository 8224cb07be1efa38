// The part of the tour that's loaded after the start page has appeared.
export { default as Controls } from '../../../cluster/film/Controls.svelte';
export { loadFilm } from '../../../cluster/film/load-film.ts';
export { handleFilmKey } from '../../../cluster/film/keys.ts';
export { Player } from '../../../cluster/film/player.svelte.ts';
export { default as Screen } from '../../../cluster/film/Screen.svelte';
