import { basename, dirname, join, resolve } from 'node:path';
import { existsSync } from 'node:fs';
import { essayPageName } from '../../site/essay/page-name.ts';
import { InputError } from '../../site/input-error.ts';
import { isInProject } from '../project.ts';
import { findLessons, languageOfName } from '../../site/find-lessons.ts';

/**
 * Serves the page with one lesson open and shows every change as it's saved. Runs until Ctrl-C.
 * @param given ID of a lesson in the course, or the folder of any lesson
 * @returns the exit code
 */
export async function preview(given: string, port: number): Promise<number> {
	const path = existsSync(given) ? given : join('lessons', given);
	const folder = languageOfName(path) ? dirname(path) : path;
	const all = dirname(resolve(folder));
	const id = basename(resolve(folder));
	const { files, essays } = findLessons([existsSync(all) ? all : 'lessons']);
	const essay = essays.find((file) => file.id === id);
	if (!essay && !files.some((file) => file.id === id)) {
		const ids = [...new Set(files.map((file) => file.id))].join(', ');
		throw new InputError(`there's no lesson called \`${given}\`. Available lessons: ${ids || 'none'}.`);
	}
	// In a clone, preview from source, since the app may have been edited too. Vite needs the repository root as the
	// working directory.
	const hasSources = isInProject && existsSync('src/cli/swarmlab.mjs');
	const { servePreview } = hasSources ? await import('./preview-sources.ts') : await import('./preview-built.ts');
	const { address, close } = await servePreview(all, port);
	const page = essay ? essayPageName(id, essay.language) : `#/lesson/${id}`;
	process.stdout.write(
		`${address}${page}\nThe page updates whenever you save a file in ${folder}. Press Ctrl-C to stop.\n`
	);
	await new Promise<void>((stopped) => {
		for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => stopped());
	});
	await close();
	return 0;
}

/** A running preview server. */
export interface Preview {
	address: string;
	close(): Promise<void> | void;
}
