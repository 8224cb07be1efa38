import type { Plugin } from 'vite';

const SPARE = 'app/simulation/worker-client/spare.ts';

/**
 * Starts the simulation's worker with a small script that runs before the page's own. A module only runs once all its imports
 * are loaded and compiled; meanwhile, another processor can do the same with the worker's.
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
			handler(_html, { bundle }) {
				const chunk = Object.values(bundle ?? {}).find((file) => file.type === 'chunk' && file.name === 'spare');
				if (bundle && !chunk) throw new Error(`${SPARE} has become no file of its own`);
				const src = `${base}${chunk?.fileName ?? SPARE}`;
				return [{ tag: 'script', attrs: { type: 'module', async: true, src }, injectTo: 'head' }];
			}
		}
	};
}
