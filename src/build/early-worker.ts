import { basename } from 'node:path';
import type { Plugin } from 'vite';

const SPARE = 'app/simulation/worker-client/spare.ts';

/**
 * Starts the simulation's worker with a small script that runs before the page's own. A module only runs once all its imports
 * are loaded and compiled; meanwhile, another processor can do the same with the worker's. It also names the worker's file for the
 * script in index.html.
 */
export function earlyWorker(): Plugin {
	let base = '/';
	return {
		name: 'swarmlab-early-worker',
		configResolved(config) {
			base = config.base;
		},
		transformIndexHtml: {
			order: 'post',
			handler(html, { bundle }) {
				const chunk = Object.values(bundle ?? {}).find((file) => file.type === 'chunk' && file.name === 'spare');
				if (bundle && !chunk) throw new Error(`${SPARE} has become no file of its own`);
				const src = `${base}${chunk?.fileName ?? SPARE}`;
				const worker = chunk?.type === 'chunk' && /worker-[\w-]+\.js/.exec(chunk.code)?.[0];
				if (chunk && !worker) throw new Error(`${SPARE} doesn't name the worker's file`);
				const meta = worker ? `<meta name="worker" content="${base}assets/${worker}" />` : '';
				return {
					html: html.replace(/(?=<script>)/, meta),
					tags: [
						{ tag: 'script', attrs: { type: 'module', async: true, fetchpriority: 'high', src }, injectTo: 'head' }
					]
				};
			}
		}
	};
}

/**
 * The worker's later files import a few helpers of the bundler. Requesting them only then would cost the first command another round
 * trip, so the entry imports them, too. Rollup calls this `hoistTransitiveImports`.
 */
export function earlyHelpers(): Plugin {
	return {
		name: 'swarmlab-early-helpers',
		renderChunk(code, { isEntry }, _options, { chunks }) {
			const helpers = Object.values(chunks).find(({ name }) => name === 'rolldown-runtime');
			return isEntry && helpers ? { code: `${code}\nimport './${basename(helpers.fileName)}';`, map: null } : null;
		}
	};
}
