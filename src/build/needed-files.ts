import type { Rolldown } from 'vite';

/** Returns the built file `first` and all scripts and styles that it imports statically, directly or indirectly. */
export function neededFiles(bundle: Rolldown.OutputBundle, first: string): string[] {
	const names = new Set([first]);
	for (const name of names) {
		const file = bundle[name];
		if (file?.type !== 'chunk') continue;
		for (const imported of [...file.imports, ...(file.viteMetadata?.importedCss ?? [])]) names.add(imported);
	}
	return [...names].filter((name) => name in bundle);
}
