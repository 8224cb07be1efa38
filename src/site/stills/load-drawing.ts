import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { inPackage, inProject } from '../own-files.ts';
import type * as Drawing from './drawing.ts';

/** With these, a rendered component comes with its styles, and has the same classes as in the page. */
export const SVELTE_FOR_STILLS = {
	configFile: false,
	emitCss: false,
	compilerOptions: { css: 'injected', dev: false, rootDir: inProject('.') }
} as const;

let loading: Promise<typeof Drawing> | undefined;

/** Node can't import components. The package has them compiled, and in the project, that takes a few seconds after each edit. */
export function loadDrawing(): Promise<typeof Drawing> {
	const packed = inPackage('drawing.js');
	return (loading ??= existsSync(packed) ? load(packed) : compileDrawing().then(load));
}

async function load(script: string): Promise<typeof Drawing> {
	const drawing = (await import(/* @vite-ignore */ pathToFileURL(script).href)) as typeof Drawing;
	await drawing.loadLanguages();
	return drawing;
}

/** @returns the path of the compiled script. This only works in a clone. */
export async function compileDrawing(): Promise<string> {
	const { cachedBuild } = await import('../../clone/cache.mjs');
	// Svelte's runtime differs between a preview and a build.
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
				target: 'node20',
				rolldownOptions: { output: { codeSplitting: false, entryFileNames: 'drawing.mjs' } }
			}
		});
	});
	return join(folder, 'drawing.mjs');
}

/** A still never starts the worker, which would otherwise be built a second time. */
export const withoutWorker = {
	name: 'swarmlab-without-worker',
	enforce: 'pre',
	load: (id: string) => (id.includes('?worker') ? "export default '';" : undefined)
} as const;
