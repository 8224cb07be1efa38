import { appendFileSync, cpSync, writeFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { build, type Plugin } from 'vite';
import { packCourse } from '../../site/built-course.ts';
import { pageToPack } from '../../site/built-page.ts';
import { editionFiles } from '../../site/editions.ts';
import { packFiles } from '../../site/packed-page.ts';
import { RASTERIZER_FILES } from '../../site/previews/rasterizer.ts';
import { SVELTE_FOR_STILLS, withoutWorker } from '../../site/stills/load-drawing.ts';
import { licenses, noticeOf } from '../licenses.ts';
import { declarations } from './declarations.ts';

/**
 * Modules that we stub out, as the `browser` field of their importer does. bcryptjs only needs crypto for salts, and
 * PostCSS its modules for source maps. Requiring one would put `createRequire` into a chunk that browsers load, too.
 */
const STUBS: Readonly<Record<string, readonly string[]>> = {
	bcryptjs: ['crypto'],
	postcss: ['fs', 'path', 'url', 'source-map-js']
};

const withStubs: Plugin = {
	name: 'swarmlab-stubs',
	enforce: 'pre',
	resolveId: (id, importer) =>
		Object.entries(STUBS).some(([name, ids]) => ids.includes(id) && importer?.includes(name)) ? '\0stub' : undefined,
	load: (id) => (id === '\0stub' ? 'export default {};' : undefined)
};

/**
 * Builds the package's `lib` folder: the `swarmlab` command, the importable module (which also works in browsers) and
 * the web app. All dependencies are bundled.
 */
await build({
	configFile: false,
	publicDir: false,
	logLevel: 'warn',
	plugins: [withStubs, withoutWorker, svelte(SVELTE_FOR_STILLS), licenses({ isCompact: true })],
	// Use yaml's browser build, because its Node build calls `require`, which browsers lack.
	resolve: { alias: { yaml: resolve('node_modules/yaml/browser/index.js') } },
	ssr: { noExternal: true },
	build: {
		ssr: true,
		outDir: 'lib',
		emptyOutDir: true,
		minify: true,
		target: 'node26',
		rolldownOptions: {
			input: {
				main: 'src/cli/main.ts',
				swarmlab: 'src/cli/create-world.ts',
				thread: 'src/cli/drill/thread.ts',
				'grade-thread': 'src/cli/grade/thread.ts',
				drawing: 'src/site/stills/drawing.ts'
			},
			// These modules are only used in a clone of the repository.
			external: ['vite', '@sveltejs/vite-plugin-svelte', /\/test\/real\/|\/clone\/\w+\.mjs$|\/preview-sources\.ts$/],
			treeshake: { moduleSideEffects: 'no-external' },
			output: { entryFileNames: '[name].js', chunkFileNames: '[name].js' }
		}
	}
});
writeFileSync('lib/swarmlab.d.ts', declarations());
writeFileSync('lib/editions.br', packFiles(editionFiles()));
for (const file of RASTERIZER_FILES) cpSync(`node_modules/${file}`, `lib/png/${basename(file)}`);
appendFileSync('lib/licenses.txt', rasterizerNotices());

// If $SWARMLAB_DIST is set, reuse the build in that folder.
const dist = process.env['SWARMLAB_DIST'] ?? 'dist';
if (!process.env['SWARMLAB_DIST']) await build({ logLevel: 'warn' });
writeFileSync('lib/page.br', packFiles(pageToPack(dist)));
const course = await packCourse(dist);
if (course) writeFileSync(`lib/${course.name}`, course.bytes);
else console.warn(`${dist} is out of date or was built with SWARMLAB_URL, so "swarmlab class" will start slowly.`);
// Ship a readable copy of the licences, because page.br is compressed.
cpSync(`${dist}/licenses.txt`, 'lib/page-licenses.txt');

/** Returns the notices for `lib/png`, which isn't bundled. */
function rasterizerNotices(): string {
	return ['@resvg/resvg-wasm', '@fontsource/ibm-plex-sans', '@fontsource/ibm-plex-mono']
		.map((name) => `\n${'='.repeat(72)}\n${noticeOf(`node_modules/${name}`)}\n`)
		.join('');
}
