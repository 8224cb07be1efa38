/** Removes the one line that our client adds on purpose: the warning of `docker login` against real passwords. */
export const withoutLoginWarning = (output: string): string =>
	output.replace(/^\S*Swarmlab only simulates registries, .*\r?\n/m, '');
