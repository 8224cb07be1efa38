import { resolve } from 'node:path';
import type { Plugin } from 'vite';

/**
 * Builds the service worker as a file of its own, next to index.html: it can only answer for pages in its folder, and its name
 * must never change.
 */
export function serviceWorker(root: string): Plugin {
	return {
		name: 'swarmlab-service-worker',
		apply: 'build',
		buildStart() {
			const id = resolve(root, 'app/page/offline/service-worker.ts');
			this.emitFile({ type: 'chunk', id, fileName: 'service-worker.js' });
		}
	};
}
