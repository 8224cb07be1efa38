// Chooses what goes into the copy of `swarmlab site --posts`.
import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { COURSE } from '../site/built-page.ts';
import { findLessons, hasLesson, isFolder } from '../site/find-lessons.ts';
import { InputError } from '../site/input-error.ts';
import type { Embedded } from '../site/post-copy/embedded-files.ts';
import { embeddedIn } from '../site/post-copy/write-post-copy.ts';
import { embedsIn } from './post/embeds.ts';
import { readInput } from './read-input.ts';

export interface PostCopyContents extends Embedded {
	/** The scripts and frames that readers can't reach. */
	unreachable: { file: string; address: string }[];
}

const POST_FILE = /\.(?:md|markdown|mdx|x?html?)$/i;

/**
 * Returns what the named posts embed, the named lessons, and what the copy in `out` already has.
 * @param words posts, folders of posts, lessons' folders, and IDs of the course's lessons
 * @throws InputError, LessonError
 */
export function postCopyContents(words: readonly string[], out: string | undefined): PostCopyContents {
	const own = words.filter((word) => isFolder(word) && findLessons([word]).files.length > 0);
	const folders = new Map(findLessons(own).files.map(({ id, path }) => [id, dirname(path)]));
	const contents: PostCopyContents = { folders: [], figures: [], hasRemoteLesson: false, unreachable: [] };
	/** @param ifMissing what to say if there's no such lesson */
	const take = (id: string, ifMissing: string): void => {
		if (folders.has(id)) return;
		if (id !== basename(id) || !hasLesson(join(COURSE, id))) throw new InputError(ifMissing);
		folders.set(id, join(COURSE, id));
	};
	for (const word of words.filter((one) => !own.includes(one))) {
		if (!existsSync(word)) take(word, `there's no post, folder or lesson called ${word}`);
		else
			for (const file of isFolder(word) ? postsIn(word) : [word]) {
				const { lessons, figures, unreachable } = embedsIn(file, readInput(file));
				const withFigure = figures.flatMap((name) => /^(.+)\//.exec(name)?.[1] ?? []);
				for (const id of [...lessons, ...withFigure])
					if (/^https?:/.test(id)) contents.hasRemoteLesson = true;
					else
						take(
							id,
							`${file} embeds the lesson ${id}, which isn't in Swarmlab's course. If it's yours, name its folder, too`
						);
				contents.figures.push(...figures);
				contents.unreachable.push(...unreachable.map((address) => ({ file, address })));
			}
	}
	// Older posts may embed what an earlier run has put there.
	const earlier = out === undefined ? undefined : embeddedIn(out);
	for (const id of earlier?.lessons ?? [])
		take(id, `${out!} has the lesson ${id}, which your posts may embed. Name its folder, too, or delete ${out!} first`);
	return {
		...contents,
		folders: [...folders.values()].map((folder) => resolve(folder)),
		figures: [...new Set([...contents.figures, ...(earlier?.figures ?? [])])],
		hasRemoteLesson: contents.hasRemoteLesson || earlier?.hasRemoteLesson === true
	};
}

/** Lists the posts under a folder, except in hidden folders, packages and copies of Swarmlab. */
function postsIn(folder: string): string[] {
	if (existsSync(join(folder, 'embed-live.html'))) return [];
	return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
		const path = join(folder, entry.name);
		if (entry.name.startsWith('.') || entry.name === 'node_modules') return [];
		return entry.isDirectory() ? postsIn(path) : POST_FILE.test(entry.name) ? [path] : [];
	});
}
