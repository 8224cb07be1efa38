import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build, type Plugin } from 'vite';

/** Builds a module and all that it imports into one temporary file for Node. That runs about twice as fast as with tsx. */
export async function bundle(entry: string, plugins: readonly Plugin[] = []): Promise<{ file: URL; remove(): void }> {
	const cache = resolve(import.meta.dirname, '../../node_modules/.cache');
	mkdirSync(cache, { recursive: true });
	const outDir = mkdtempSync(join(cache, 'bundle-'));
	const remove = (): void => rmSync(outDir, { recursive: true });
	try {
		await build({
			configFile: false,
			publicDir: false,
			logLevel: 'error',
			plugins: [...plugins, placesOfFiles()],
			ssr: { noExternal: true },
			build: {
				ssr: true,
				outDir,
				target: 'node26',
				rolldownOptions: { input: entry, output: { entryFileNames: 'bundle.mjs', codeSplitting: false } }
			}
		});
	} catch (error) {
		remove();
		throw error;
	}
	return { file: pathToFileURL(join(outDir, 'bundle.mjs')), remove };
}

/**
 * Preserves each source file's original path in the bundle, because some modules find their data files by a
 * relative path.
 */
function placesOfFiles(): Plugin {
	return {
		name: 'places-of-files',
		enforce: 'pre',
		transform: (code, id) =>
			code.includes('import.meta.dirname') && !id.includes('/node_modules/')
				? code.replaceAll('import.meta.dirname', JSON.stringify(dirname(id)))
				: undefined
	};
}
