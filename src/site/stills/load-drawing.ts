import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { inPackage, inProject } from '../project-paths.ts';
import type * as Drawing from './drawing.ts';

/**
 * Svelte options for server-side rendering. They include each component's CSS, and produce the same class names as in
 * the app.
 */
export const SVELTE_FOR_STILLS = {
	configFile: false,
	emitCss: false,
	compilerOptions: { css: 'injected', dev: false, rootDir: inProject('.') }
} as const;

let loading: Promise<typeof Drawing> | undefined;

/**
 * Loads the compiled rendering bundle, because Node can't import Svelte components. In a clone, it's compiled on
 * demand.
 */
export function loadDrawing(): Promise<typeof Drawing> {
	const packed = inPackage('drawing.js');
	return (loading ??= existsSync(packed) ? load(packed) : compileDrawing().then(load));
}

async function load(script: string): Promise<typeof Drawing> {
	const drawing = (await import(/* @vite-ignore */ pathToFileURL(script).href)) as typeof Drawing;
	await drawing.loadLanguages();
	return drawing;
}

/** Compiles the rendering bundle, and returns its path. Only works in a clone of the repository. */
export async function compileDrawing(): Promise<string> {
	const { cachedBuild } = await import('../../clone/cache.mjs');
	// Cache one bundle per NODE_ENV, because Svelte's development and production runtimes differ.
	const name = `drawing-${process.env['NODE_ENV'] ?? 'production'}`;
	const folder = await cachedBuild(name, ['src'], async (outDir) => {
		const [{ build }, { svelte }] = await Promise.all([import('vite'), import('@sveltejs/vite-plugin-svelte')]);
		await build({
			configFile: false,
			root: inProject('.'),
			logLevel: 'error',
			publicDir: false,
			plugins: [withoutWorker, svelte(SVELTE_FOR_STILLS)],
			ssr: { noExternal: true },
			build: {
				ssr: inProject('src/site/stills/drawing.ts'),
				outDir,
				target: 'node26',
				rolldownOptions: { output: { codeSplitting: false, entryFileNames: 'drawing.mjs' } }
			}
		});
	});
	return join(folder, 'drawing.mjs');
}

/** Stubs out worker imports. Still images never start the worker, so building it again would waste time. */
export const withoutWorker = {
	name: 'swarmlab-without-worker',
	enforce: 'pre',
	load: (id: string) => (id.includes('?worker') ? "export default '';" : undefined)
} as const;
