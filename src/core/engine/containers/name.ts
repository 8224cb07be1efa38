import type { Rng } from '../../sim/rng.ts';

/** Word lists for generated container names. Like Docker, we combine an adjective with a scientist's surname. */
const ADJECTIVES =
	'amiable ardent artful balmy blithe bold brisk candid cheery clever cosmic dapper daring deft dreamy eager earnest ' +
	'fearless festive fond frosty gallant gentle gifted gleeful hopeful humble jaunty jolly keen kindly lively lucid ' +
	'mellow merry modest nimble noble nostalgic patient peaceful playful plucky polite proud quirky relaxed serene ' +
	'sharp sincere sleepy spirited steady sunny tender thoughtful tidy upbeat vigilant vivid wise witty zealous';
const SURNAMES =
	'abel ampere archimedes avogadro babbage bernoulli bohr boole borg brahe cantor carson cauchy celsius curie dalton ' +
	'darwin descartes diesel dijkstra edison euclid euler faraday fermat fermi feynman franklin galileo gauss germain ' +
	'godel goodall hamming hawking hertz hopper hubble huygens hypatia jacobi kepler knuth kovalevskaya lamport laplace ' +
	'leavitt leibniz lovelace maxwell meitner mendel mirzakhani newton nobel noether ohm ongaro ousterhout pascal ' +
	'pasteur planck ptolemy ramanujan ride ritchie salk shannon tesla thompson torvalds turing volta watt wozniak yalow';

const adjectives = ADJECTIVES.split(' ');
const surnames = SURNAMES.split(' ');

/** Generates an unused name such as 'nostalgic_darwin'. After ten collisions, appends a number. */
export function newContainerName(rng: Rng, isTaken: (name: string) => boolean): string {
	let name = '';
	for (let attempt = 0; attempt < 10; attempt++) {
		name = `${adjectives[rng.int(adjectives.length)]}_${surnames[rng.int(surnames.length)]}`;
		if (!isTaken(name)) return name;
	}
	for (let digit = 0; ; digit++) if (!isTaken(`${name}${digit}`)) return `${name}${digit}`;
}

export function isValidName(name: string): boolean {
	return /^[a-zA-Z0-9][a-zA-Z0-9_.-]+$/.test(name);
}
