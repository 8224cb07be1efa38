import { basename } from 'node:path';
import type { Plugin } from 'vite';

const SPARE = 'app/simulation/worker-client/spare.ts';

/**
 * Adds a small script that starts the simulation worker before the app runs, so that both load and compile in parallel.
 * Also puts the worker's URL into a meta tag for the inline script of index.html.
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
 * Makes the worker's entry import the bundler's runtime helpers, which its lazy chunks need. This saves the first
 * command a round trip. Rollup calls this `hoistTransitiveImports`.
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
