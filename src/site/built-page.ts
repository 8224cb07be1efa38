import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { filesIn } from './file-list.ts';
import { InputError } from './input-error.ts';
import { inPackage, inProject } from './own-files.ts';
import { unpacked } from './packed-page.ts';

const PACKED = inPackage('page.br');
const isPacked = existsSync(PACKED);

/** Swarmlab's own course: a folder of lessons. */
export const COURSE = isPacked ? inPackage('../lessons') : inProject('lessons');

/**
 * The built page without any lessons, by path. Its source maps are several times its size, so they stay behind.
 * @param dist the built site; by default, the one that comes with the package or was built in the project
 * @throws InputError if it hasn't been built
 */
export function builtPage(dist?: string): Map<string, Uint8Array> {
	if (!dist && isPacked) return unpacked(readFileSync(PACKED));
	const folder = dist ?? inProject('dist');
	if (!existsSync(join(folder, 'index.html'))) throw new InputError('build the page first: npm run build');
	const files = filesIn(folder)
		.filter((name) => !/^(lessons|embed)\/|^files\.json$|\.(br|gz|map)$/.test(name))
		.map((name) => [name, readFileSync(join(folder, name))] as const);
	return new Map(files.filter(([name, bytes]) => !name.endsWith('.html') || !isLessonPage(bytes.toString())));
}

const isLessonPage = (html: string): boolean => /<html[^>]* data-lesson=/.test(html);

/** The styles that only the pages of lessons have. */
export function lessonPageStyles(): string {
	const file = isPacked ? inPackage('first-step.css') : inProject('src/app/ui/styles/first-step.css');
	return readFileSync(file, 'utf8');
}
