import type { Plugin, Rolldown } from 'vite';

const CHOOSE = 'app/sandbox/Choose.svelte';

/**
 * Names the files of the sandbox's start in index.html. If the address leads there, app/terminal/early/early-script.ts requests them
 * without waiting for the page's own script, which saves a round trip.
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
				const filesOf = (first: Rolldown.OutputChunk): string[] => {
					const needed = new Set([first]);
					for (const { imports } of needed)
						for (const chunk of chunks) if (imports.includes(chunk.fileName)) needed.add(chunk);
					return [...needed].flatMap(({ fileName, viteMetadata }) => [fileName, ...(viteMetadata?.importedCss ?? [])]);
				};
				const known = filesOf(page);
				const files = filesOf(choose).filter((name) => !known.includes(name));
				return html.replace(/(?=<script>)/, `<meta name="sandbox-files" content="${files.join(' ')}" />\n\t\t`);
			}
		}
	};
}
