import { createServer, loadConfigFromFile } from 'vite';
import { staticPages } from '../../build/static-pages.ts';
import { lessons } from '../../build/lessons.ts';
import type { Preview } from './preview.ts';

/** Serves the preview with Vite's dev server. Used in a clone of the repository. */
export async function servePreview(folder: string, port: number): Promise<Preview> {
	const config = (await loadConfigFromFile({ command: 'serve', mode: 'development' }))!.config;
	const server = await createServer({
		...config,
		configFile: false,
		plugins: [lessons(folder), staticPages(folder), ...(config.plugins ?? []).filter((plugin) => !isLessons(plugin))],
		// Without this, Vite finds the worker's own imports late and reloads the page.
		optimizeDeps: { entries: ['index.html', 'app/simulation/worker/worker.ts'] },
		server: { ...config.server, port },
		clearScreen: false
	});
	await server.listen();
	return { address: server.resolvedUrls?.local[0] ?? `http://127.0.0.1:${port}/`, close: () => server.close() };
}

function isLessons(plugin: unknown): boolean {
	return ['swarmlab-lessons', 'swarmlab-static-pages'].includes((plugin as { name?: string } | null)?.name ?? '');
}
