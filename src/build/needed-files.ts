import type { Rolldown } from 'vite';

/** The name of a built file, and those of all scripts and styles that load with it. */
export function neededFiles(bundle: Rolldown.OutputBundle, first: string): string[] {
	const names = new Set([first]);
	for (const name of names) {
		const file = bundle[name];
		if (file?.type !== 'chunk') continue;
		for (const imported of [...file.imports, ...(file.viteMetadata?.importedCss ?? [])]) names.add(imported);
	}
	return [...names].filter((name) => name in bundle);
}
