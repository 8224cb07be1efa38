import type { Plugin } from 'vite';

/** Much of these runs while every lesson opens. */
const AT_ONCE = new Set(['index', 'svelte', 'live-screens', 'bench']);

/**
 * Asks Chromium to compile the page's first scripts on another thread while they arrive. Otherwise, it compiles each function on
 * the main thread when it's first called. Other browsers ignore the comment.
 */
export function compileHints(): Plugin {
	return {
		name: 'swarmlab-compile-hints',
		apply: 'build',
		generateBundle: {
			// It has to be the first line, and Vite puts lists of files there.
			order: 'post',
			handler(_, bundle) {
				for (const file of Object.values(bundle))
					if (file.type === 'chunk' && AT_ONCE.has(file.name)) file.code = `//# allFunctionsCalledOnLoad\n${file.code}`;
			}
		}
	};
}
