import type { Plugin } from 'vite';
import { neededFiles } from './needed-files.ts';

const CHOOSE = 'app/tools/sandbox/Choose.svelte';

/**
 * Lists the files of the sandbox's start screen in index.html. On a sandbox URL, the inline script requests them
 * without waiting for the app's modules, which saves a round trip.
 */
export function sandboxFiles(): Plugin {
	return {
		name: 'swarmlab-sandbox-files',
		apply: 'build',
		transformIndexHtml: {
			order: 'post',
			handler(html, { bundle = {}, chunk: page }) {
				const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
				const choose = chunks.find(({ facadeModuleId }) => facadeModuleId?.endsWith(CHOOSE));
				if (!choose || !page) throw new Error(`${CHOOSE} has become no file of its own`);
				const known = neededFiles(bundle, page.fileName);
				const files = neededFiles(bundle, choose.fileName).filter((name) => !known.includes(name));
				return html.replace(/(?=<script>)/, `<meta name="sandbox-files" content="${files.join(' ')}" />\n\t\t`);
			}
		}
	};
}
