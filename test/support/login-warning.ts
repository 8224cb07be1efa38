/** Removes the warning against using real passwords, which our `docker login` prints and the real one doesn't. */
export const withoutLoginWarning = (output: string): string =>
	output.replace(/^\S*Swarmlab only simulates registries, .*\r?\n/m, '');
