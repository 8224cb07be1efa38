import { resolve } from 'node:path';
import type { Plugin } from 'vite';
import { bundleScript } from './bundle-script.ts';
import { cspHash, inlineScriptOf } from './script-policy.ts';

const SCRIPT = 'app/xterm/early/early-script.ts';
const WORKER_START = /<script type="module" async[^>]*><\/script>/g;
const STYLE = /<link rel="stylesheet"[^>]*>/g;

/**
 * Strips comments and indentation from the inline script of index.html. We don't use a minifier, because it might emit
 * syntax that old browsers can't parse.
 */
function withShortStartScript(html: string): string {
	const script = inlineScriptOf(html);
	if (!html.includes(cspHash(script)))
		throw new Error("the policy of index.html doesn't allow its script. Run: npm run fix");
	const short = script.replace(/^\t+(\/\*.*\*\/\n)?/gm, '');
	return html.replace(script, () => short).replace(cspHash(script), cspHash(short));
}

/**
 * Inlines the script that handles keystrokes while the app is loading, and adds its hash to the
 * Content-Security-Policy.
 */
export function earlyScript(root: string): Plugin {
	let target: string | string[] | false;
	return {
		name: 'swarmlab-early-script',
		apply: 'build',
		configResolved({ build }) {
			target = build.target;
		},
		transformIndexHtml: {
			order: 'post',
			async handler(html) {
				const code = await bundleScript(resolve(root, SCRIPT), { target, lib: { formats: ['iife'], name: 'early' } });
				// Escape control characters. Some servers and editors change them, which would invalidate the hash.
				const children = code
					.trim()
					.replace(/[\0-\x08\x0b-\x1f\x7f]/g, (sign) => `\\x${sign.charCodeAt(0).toString(16).padStart(2, '0')}`);
				const policy = withShortStartScript(html.replaceAll('\r\n', '\n')).replace(
					/script-src 'self'/,
					`$& ${cspHash(children)}`
				);
				// Styles block rendering, so request them first. Only the tiny script that starts the worker comes earlier.
				const tags = (kind: RegExp): string => html.match(kind)?.join('') ?? '';
				const ordered = policy
					.replace(WORKER_START, '')
					.replace(STYLE, '')
					.replace('<script type="module"', `${tags(STYLE)}$&`)
					.replace('<script>', `${tags(WORKER_START)}$&`);
				return { html: ordered, tags: [{ tag: 'script', children, injectTo: 'body' }] };
			}
		}
	};
}
