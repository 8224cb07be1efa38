import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { filesIn } from './file-list.ts';
import { InputError } from './input-error.ts';
import { unpacked } from './packed-page.ts';

/** In the installed package, these are next to the script. In the project, they are where the build puts them. */
const PACKED = fileURLToPath(new URL('page.br', import.meta.url));
const PROJECT = fileURLToPath(new URL('../..', import.meta.url));
const isPacked = existsSync(PACKED);

/** Swarmlab's own course: a folder of lessons. */
export const COURSE = isPacked ? fileURLToPath(new URL('../lessons', import.meta.url)) : join(PROJECT, 'lessons');

/**
 * The built page without any lessons, by path. Its source maps are several times its size, so they stay behind.
 * @param dist the built site; by default, the one that comes with the package or was built in the project
 * @throws InputError if it hasn't been built
 */
export function builtPage(dist?: string): Map<string, Uint8Array> {
	if (!dist && isPacked) return unpacked(readFileSync(PACKED));
	const folder = dist ?? join(PROJECT, 'dist');
	if (!existsSync(join(folder, 'index.html'))) throw new InputError('build the page first: npm run build');
	const files = filesIn(folder)
		.filter((name) => !/^(lessons|embed)\/|^files\.json$|\.(br|gz|map)$/.test(name))
		.map((name) => [name, readFileSync(join(folder, name))] as const);
	return new Map(files.filter(([name, bytes]) => !name.endsWith('.html') || !isLessonPage(bytes.toString())));
}

const isLessonPage = (html: string): boolean => /<html[^>]* data-lesson=/.test(html);

/** The styles that only the pages of lessons have. */
export function lessonPageStyles(): string {
	const file = isPacked ? join(PACKED, '../first-step.css') : join(PROJECT, 'src/app/styles/first-step.css');
	return readFileSync(file, 'utf8');
}
