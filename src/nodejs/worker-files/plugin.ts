import { basename, join, relative, resolve } from 'node:path';
import { normalizePath, type Plugin } from 'vite';
import type { Catalog } from '../../app/worker/files/catalog.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { bundled } from '../bundled.ts';
import { namesIn, shortNames, type Judge } from '../short-names.ts';
import { inOrder } from '../site/lesson-files.ts';
import { readLessons } from '../site/read-lessons.ts';
import { minified } from '../syntax.ts';
import { cached } from './cached.ts';
import { rehearse } from './rehearse.ts';
import { scenariosOf } from './scenarios.ts';
import { split } from './split.ts';
import { takeApart, type ModuleStart } from './take-apart.ts';

/**
 * Splits the worker into files by what is used together: README.md.
 * @param root the folder of the sources
 * @param lessons the folder of the lessons
 */
export function workerFiles(root: string, lessons: string): Plugin {
	let cacheFolder = '';
	return {
		name: 'swarmlab-worker-files',
		apply: 'build',
		configResolved({ cacheDir }) {
			cacheFolder = cacheDir;
		},
		outputOptions: (options) => ({ ...options, codeSplitting: false, minify: false }),
		renderChunk: {
			order: 'post',
			async handler(code, chunk) {
				const scenarios = scenariosOf(lessonsIn(lessons));
				const { scripts, ...plan } = await cached(
					join(cacheFolder, 'worker-files.txt'),
					[code, scenarios],
					async () => {
						const program = takeApart(code, moduleStarts(code, chunk.modules, root));
						const needed = await rehearse(program, scenarios);
						const shortened = shortNames(code, namesIn([resolve(root, 'app/worker/files/loader.ts')]), methods);
						return split(program, scenarios, needed, (script) => shortened(minified(script)));
					}
				);
				const emit = (name: string, file: number): string =>
					file === 0 ? '' : basename(this.getFileName(this.emitFile({ type: 'asset', name, source: scripts[file]! })));
				const catalog: Catalog = { ...plan, names: plan.names.map(emit) };
				const loader = await bundled(resolve(root, 'app/worker/files/install.ts'), {
					lib: { formats: ['iife'], name: 'loader' }
				});
				return `"use strict";${loader.replace('CATALOG', () => JSON.stringify(catalog))}${scripts[0]!}`;
			}
		}
	};
}

/** Data keeps its names: it's printed, hashed, parsed and sent to the page. The methods of classes are only called. */
const methods: Judge = (node, parent) => {
	if (node.type === 'MethodDefinition' && node.kind === 'method') return 'shorten';
	return parent.type === 'CallExpression' && parent.callee === node ? undefined : 'keep';
};

/** Each lesson in one of its languages, in the course's order. */
function lessonsIn(folder: string): Lesson[] {
	const { lessons, course } = readLessons([resolve(folder)]);
	const byId = new Map(lessons.map(({ lesson }) => [lesson.id, lesson]));
	return inOrder(course, [...byId.keys()]).map((id) => byId.get(id)!);
}

function moduleStarts(code: string, modules: Record<string, { code: string | null }>, root: string): ModuleStart[] {
	const starts = Object.entries(modules).flatMap(([id, module]) => {
		if (!module.code) return [];
		const at = code.indexOf(module.code);
		if (at < 0) throw new Error(`${id} isn't in the worker's bundle`);
		return { path: normalizePath(relative(root, id.replace('\0', ''))), at };
	});
	return starts.sort((a, b) => a.at - b.at);
}
