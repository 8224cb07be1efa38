import { createHash } from 'node:crypto';
import { resolve } from 'node:path';
import type { Plugin } from 'vite';
import { bundled } from './bundled.ts';

const SCRIPT = 'app/panes/xterm/early/early-script.ts';
const WORKER_START = /<script type="module" async[^>]*><\/script>/g;
const STYLE = /<link rel="stylesheet"[^>]*>/g;

/** How a policy allows an inline script. */
const sourceOf = (script: string): string => `'sha256-${createHash('sha256').update(script).digest('base64')}'`;

/** Leaves out the comments and indents of index.html's own script. A minifier might use what old browsers don't understand. */
function withShortStartScript(html: string): string {
	const script = /<script>([^]*?)<\/script>/.exec(html)?.[1] ?? '';
	if (!html.includes(`script-src 'self' ${sourceOf(script)}`))
		throw new Error(`the policy of index.html has to allow its script: script-src 'self' ${sourceOf(script)}`);
	const short = script.replace(/^\t+(\/\*.*\*\/\n)?/gm, '');
	return html.replace(script, () => short).replace(sourceOf(script), sourceOf(short));
}

/** Puts the script that takes the first keys (app/panes/xterm/early) into the built page, and its hash into the page's policy. */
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
				const code = await bundled(resolve(root, SCRIPT), { target, lib: { formats: ['iife'], name: 'early' } });
				// Some servers and editors change control characters, and then the hash would be wrong.
				const children = code
					.trim()
					.replace(/[\0-\x08\x0b-\x1f\x7f]/g, (sign) => `\\x${sign.charCodeAt(0).toString(16).padStart(2, '0')}`);
				const policy = withShortStartScript(html.replaceAll('\r\n', '\n')).replace(
					/script-src 'self'/,
					`$& ${sourceOf(children)}`
				);
				// Nothing is drawn before the styles are there. Only the few bytes that start the worker are requested before them.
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
