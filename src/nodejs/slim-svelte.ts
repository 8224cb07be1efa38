import { readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { normalizePath, type Plugin } from 'vite';

/** What Svelte's runtime switches on for pages from a server, for older components and for `await` in components. */
const SWITCHES = /\b(hydrating|async_mode_flag|legacy_mode_flag|tracing_mode_flag)\b/;
const RUNTIME = /[\\/]node_modules[\\/]svelte[\\/]src[\\/]internal[\\/]/;
const SETTERS = /[\\/]flags[\\/](async|legacy|tracing)\.js$/;

/** Leaves out the code for what the page never switches on. A bundler can't know that these switches stay off. */
export function slimSvelte(): Plugin {
	return {
		name: 'swarmlab-slim-svelte',
		apply: 'build',
		transform: {
			order: 'post',
			filter: { id: [RUNTIME, /\.svelte$/] },
			handler(code, id) {
				if (SETTERS.test(id)) this.error(`a component needs ${id}: write it with runes, and without \`await\``);
				// Both only move on within a page from a server.
				if (!RUNTIME.test(id)) return { code: code.replace(/^\t*\$\.(reset\(\w+\)|next\(\d*\));$/gm, ''), map: null };
				const off = code
					.replace(new RegExp(`^export let (?=${SWITCHES.source} = false;)`, 'gm'), 'export const ')
					.replace(new RegExp(`^\\t${SWITCHES.source} = \\w+;$`, 'gm'), '');
				return { code: off, map: null };
			}
		}
	};
}

/** For Svelte's `cssHash`: the class that scopes a component's styles is its number. It's in each rule and on most elements. */
export function shortScopes(root: string): (component: { filename: string }) => string {
	const known = readdirSync(root, { recursive: true, encoding: 'utf8' })
		.filter((name) => name.endsWith('.svelte'))
		.map((name) => normalizePath(resolve(root, name)))
		.sort();
	return ({ filename }) => {
		const path = normalizePath(resolve(filename));
		// A component may be made while `npm run dev` is running.
		if (!known.includes(path)) known.push(path);
		return `_${known.indexOf(path).toString(36)}`;
	};
}
