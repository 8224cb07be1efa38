import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { build, type Plugin, type Rolldown } from 'vite';
import { recordPackages } from './licenses.ts';
import { neededFiles } from './needed-files.ts';

type Bundle = Rolldown.OutputBundle;
type Target = string | string[] | false;

/** Modules that an embedded lab loads as soon as it starts, or with its first command. */
const STARTUP_MODULES = [
	'app/main.ts',
	'app/xterm/live-screens.ts',
	'app/simulation/worker-client/spare.ts',
	'app/embed/start.ts',
	'app/cluster/views/cluster-views.ts',
	'languages/en/cluster.ts',
	'app/course/lesson/extras.ts',
	'core/lesson/guide/step-diagnosis.ts'
];
/** Matches the worker's entry and the chunks that it loads in the background. */
const WORKER =
	/^assets\/sim-(base|rolldown-runtime|first|lists|containers|tree|services|all-programs|catalog|explain-goal|goal-facts)-[^/]*\.js$/;
/** Matches the fonts that always load. Other fonts only load for rare characters. */
const FIRST_FONTS = /^assets\/mono-[^/]*\.woff2$/;

/**
 * Lets other pages embed lessons. Next to index.html, it writes embed.js with `<swarm-lab>`, embed.html for plain frames,
 * and embed-live.html, which both of them open when the reader starts the lab.
 */
export function embedPages(): Plugin {
	let target: Target;
	return {
		name: 'swarmlab-embed-pages',
		apply: 'build',
		configResolved(config) {
			target = config.build.target;
		},
		async writeBundle({ dir }, bundle) {
			const write = (name: string, text: string): void => writeFileSync(join(dir!, name), text);
			const index = readFileSync(join(dir!, 'index.html'), 'utf8');
			write('embed.js', `${await compile('src/app/embed/loader/element.ts', target)}\n`);
			write('embed.html', previewPage(await compile('src/app/embed/loader/page.ts', target)));
			const frame = await compile('src/app/embed/frame.ts', target);
			write('embed-live.html', livePage(index, frame, kilobytes(bundle)));
			write('embed-code.js', `${await compile('src/app/embed/loader/code.ts', target)}\n`);
			write('embed-figure.js', `${await compile('src/app/embed/loader/figure.ts', target)}\n`);
			write('embed-post.js', `${toAscii(await compile('src/app/embed/loader/post/main.ts', target))}\n`);
			// Scripts for figures, and for labs that run inline in the host page (loader/inline.ts).
			write('embed-frame.js', `${frame}\n`);
			write('embed-inline.js', `${await compile('src/app/embed/loader/inline.ts', target)}\n`);
		}
	};
}

/** Returns the compressed download size of an embedded lab in kB, excluding its lesson. */
function kilobytes(bundle: Bundle): number {
	const files = new Set(Object.keys(bundle).filter((name) => WORKER.test(name) || FIRST_FONTS.test(name)));
	for (const part of STARTUP_MODULES) {
		const chunk = Object.values(bundle).find((file) => file.type === 'chunk' && part in sourceFilesOf(file));
		if (!chunk) throw new Error(`${part} is in no file of its own`);
		for (const name of neededFiles(bundle, chunk.fileName)) files.add(name);
	}
	const sizes = [...files].map((name) => {
		const file = bundle[name]!;
		const content = file.type === 'chunk' ? file.code : file.source;
		return name.endsWith('.woff2') ? content.length : gzipSync(content).length;
	});
	return Math.round(sizes.reduce((sum, size) => sum + size, 0) / 1000);
}

/** Returns the source files of a chunk, as paths relative to src. */
const sourceFilesOf = ({ moduleIds }: Rolldown.OutputChunk): Record<string, true> =>
	Object.fromEntries(moduleIds.map((id) => [id.replace(/^.*\/src\//, ''), true]));

/** Bundles `entry` as an IIFE, and returns the code. */
async function compile(entry: string, target: Target): Promise<string> {
	const built = await build({
		configFile: false,
		logLevel: 'warn',
		publicDir: false,
		plugins: [recordPackages()],
		build: { write: false, target, lib: { entry: resolve(entry), formats: ['iife'], name: 'swarmlab' } }
	});
	const [output] = Array.isArray(built) ? built : [built];
	if (!output || !('output' in output)) throw new Error(`${entry} wasn't compiled`);
	return output.output[0].code.trim();
}

/**
 * Escapes non-ASCII characters. Unless the server specifies a charset, browsers decode a script with the host page's
 * encoding, which may not be UTF-8.
 */
const toAscii = (script: string): string =>
	script.replace(/[\u0080-\uffff]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);

const inline = (script: string): string => `<script>${script.replaceAll('</', '<\\/')}</script>`;
const HEAD = `<meta name="viewport" content="width=device-width, initial-scale=1" />
<meta name="color-scheme" content="light dark" />
<meta name="referrer" content="no-referrer" />
<meta name="robots" content="noindex" />
<title>Swarmlab</title>`;

function previewPage(script: string): string {
	return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8" />
${inline(script)}
${HEAD}
<style>:root{color-scheme:light dark}html,body{height:100%;margin:0}swarm-lab{height:100%}</style>
<script async src="./embed.js"></script>
</head>
<body><noscript><a href="./" target="_blank">Swarmlab</a></noscript></body>
</html>
`;
}

/**
 * Builds embed-live.html from the scripts, styles and lesson index of index.html.
 * @param kB the download size, which previews display (embed-files.ts)
 */
function livePage(index: string, first: string, kB: number): string {
	const files = index.match(
		/<script type="(?:module|application\/json)"[^>]*>[^]*?<\/script>|<link rel="(?:modulepreload|stylesheet)"[^>]*>/g
	);
	if (!files) throw new Error('index.html has no scripts');
	return `<!doctype html>
<html lang="en" data-embed="${kB}">
<head>
<meta charset="utf-8" />
${inline(first)}
${HEAD}
${files.join('\n')}
</head>
<body><div id="app"></div></body>
</html>
`;
}
