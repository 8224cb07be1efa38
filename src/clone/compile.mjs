// @ts-check
import { createRequire } from 'node:module';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { cachedBuild } from './cache.mjs';
import { PROJECT } from './fingerprint.mjs';

/** The commands that test Swarmlab itself are in `test/real`, and use helpers from `test/support`. */
const SOURCES = ['src', 'test/real', 'test/support'];

/** Packages that can't be bundled, because they have native code or load their own files. */
const EXTERNAL = /^(vite|rolldown|@sveltejs\/vite-plugin-svelte)$/;

/**
 * Bundles a TypeScript module for Node, with caching. The bundle loads several times faster than the sources do through
 * tsx.
 * @param {string} entry the module's path, absolute or relative to the project
 * @returns {Promise<URL>} the module to import or run
 */
export async function compile(entry) {
	const input = resolve(PROJECT, entry);
	const sources = [...SOURCES, dirname(input)].map((path) => resolve(PROJECT, path));
	const folder = await cachedBuild(relative(PROJECT, input).replace(/\W+/g, '-'), sources, async (dir) => {
		const { build } = await import('rolldown');
		const { viteDynamicImportVarsPlugin, viteImportGlobPlugin } = await import('rolldown/experimental');
		await build({
			input,
			cwd: PROJECT,
			platform: 'node',
			logLevel: 'silent',
			transform: { target: 'node26' },
			// The two Vite plugins resolve dynamic imports whose path includes a language variable.
			plugins: [inPlace(sources), viteDynamicImportVarsPlugin(), viteImportGlobPlugin({ root: PROJECT })],
			output: { dir, entryFileNames: 'entry.mjs', chunkFileNames: '[name]-[hash].mjs' }
		});
	});
	return pathToFileURL(join(folder, 'entry.mjs'));
}

/**
 * Replaces `import.meta.url` and `import.meta.dirname` with the source's location, so that relative paths still work
 * after bundling.
 * @param {string} code
 * @param {string} source the module's absolute path
 * @returns {string}
 */
export function withSourceLocation(code, source) {
	return code.replace(/\bimport\.meta\.(url|dirname)\b/g, (_, key) =>
		JSON.stringify(key === 'url' ? pathToFileURL(source).href : dirname(source))
	);
}

/**
 * @param {readonly string[]} sources the folders whose changes invalidate the cache
 * @returns {import('rolldown').Plugin}
 */
function inPlace(sources) {
	return {
		name: 'swarmlab-in-place',
		resolveId: {
			filter: { id: EXTERNAL },
			handler: (id) => ({ id: pathToFileURL(createRequire(import.meta.url).resolve(id)).href, external: true })
		},
		transform: { filter: { code: 'import.meta.' }, handler: withSourceLocation },
		buildEnd() {
			for (const id of this.getModuleIds()) {
				const isOurs = id.startsWith(PROJECT + sep) && !id.includes('node_modules');
				if (isOurs && !sources.some((folder) => id.startsWith(folder + sep)))
					this.error(`Changes to ${id} wouldn't be noticed. Add its folder to SOURCES in src/clone/compile.mjs.`);
			}
		}
	};
}
