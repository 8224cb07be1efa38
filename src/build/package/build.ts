import { cpSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { build, type Plugin } from 'vite';
import { pageToPack } from '../../site/built-page.ts';
import { editionFiles } from '../../site/editions.ts';
import { packed } from '../../site/packed-page.ts';
import { SVELTE_FOR_STILLS, withoutWorker } from '../../site/stills/load-drawing.ts';
import { licenses } from '../licenses.ts';
import { declarations } from './declarations.ts';

/** bcryptjs only takes salts from Node's crypto, and we bring our own. It's left out, as its `browser` field says. */
const withoutCrypto: Plugin = {
	name: 'swarmlab-without-crypto',
	enforce: 'pre',
	resolveId: (id, importer) => (id === 'crypto' && importer?.includes('bcryptjs') ? '\0no-crypto' : undefined),
	load: (id) => (id === '\0no-crypto' ? 'export default {};' : undefined)
};

/**
 * Builds what the package has in `lib`: the `swarmlab` command and the module for `import … from 'swarmlab'` as plain
 * JavaScript, with all they need, and the page. The module also works in web pages.
 */
await build({
	configFile: false,
	publicDir: false,
	logLevel: 'warn',
	plugins: [withoutCrypto, withoutWorker, svelte(SVELTE_FOR_STILLS), licenses({ isCompact: true })],
	// Its build for Node calls `require`, which web pages don't have.
	resolve: { alias: { yaml: resolve('node_modules/yaml/browser/index.js') } },
	ssr: { noExternal: true },
	build: {
		ssr: true,
		outDir: 'lib',
		emptyOutDir: true,
		minify: true,
		target: 'node20.19',
		rolldownOptions: {
			input: {
				main: 'src/cli/main.ts',
				swarmlab: 'src/cli/create-world.ts',
				thread: 'src/cli/drill/thread.ts',
				'grade-thread': 'src/cli/grade/thread.ts',
				drawing: 'src/site/stills/drawing.ts'
			},
			// Only used in the project.
			external: ['vite', '@sveltejs/vite-plugin-svelte', /\/harness\/|\/clone\/\w+\.mjs$|\/preview-sources\.ts$/],
			treeshake: { moduleSideEffects: 'no-external' },
			output: { entryFileNames: '[name].js', chunkFileNames: '[name].js' }
		}
	}
});
writeFileSync('lib/swarmlab.d.ts', declarations());
writeFileSync('lib/editions.br', packed(editionFiles()));

// $SWARMLAB_DIST names a page that has just been built.
const dist = process.env['SWARMLAB_DIST'] ?? 'dist';
if (!process.env['SWARMLAB_DIST']) await build({ logLevel: 'warn' });
writeFileSync('lib/page.br', packed(pageToPack(dist)));
// Nobody could read them in page.br.
cpSync(`${dist}/licenses.txt`, 'lib/page-licenses.txt');
