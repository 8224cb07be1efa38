import { resolve } from 'node:path';
import type { Plugin } from 'vite';

/**
 * Emits service-worker.js next to index.html. A service worker only controls pages under its own folder, and its URL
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
