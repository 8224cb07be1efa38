// @ts-check
import { createRequire } from 'node:module';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { cachedBuild } from './cache.mjs';
import { PROJECT } from './fingerprint.mjs';

/** The command imports `test/harness` for its commands that test Swarmlab itself. */
const SOURCES = ['src', 'test/harness'];

/** Tools with native code or files of their own, which can't be bundled. */
const EXTERNAL = /^(vite|rolldown|@sveltejs\/vite-plugin-svelte)$/;

/**
 * Bundles a TypeScript module for Node, unless that's been done since the last edit. The bundle loads several times as fast
 * as the sources would through tsx.
 * @param {string} entry its path, absolute or relative to the project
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
			transform: { target: 'node20.19' },
			// Vite's plugins follow imports with a language in their path.
			plugins: [inPlace(sources), viteDynamicImportVarsPlugin(), viteImportGlobPlugin({ root: PROJECT })],
			output: { dir, entryFileNames: 'entry.mjs', chunkFileNames: '[name]-[hash].mjs' }
		});
	});
	return pathToFileURL(join(folder, 'entry.mjs'));
}

/**
 * Lets a compiled module find files as if it were still where its source is.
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
 * @param {readonly string[]} sources the folders whose changes are noticed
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
