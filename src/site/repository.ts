import { existsSync, realpathSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, sep } from 'node:path';
import { InputError } from './input-error.ts';
import type { ReadLesson } from './lesson-files.ts';

/** The repository on GitHub that a site is built from. */
export interface Repository {
	/** Its address, such as https://github.com/ada/lessons. */
	url: string;
	/** The branch that edits start from, encoded for a URL. Without it, learners can only report problems. */
	branch?: string;
}

/** Any host can be a GitHub Enterprise Server, but these use other addresses for issues and edits. */
const OTHER_FORGE = /gitlab|bitbucket|codeberg|gitea|gitee/i;
const ADDRESS = /^(https:\/\/([\w.:-]+)\/[\w.-]+\/[\w.-]+?)(?:\.git)?(?:\/tree\/(\S+?))?\/?$/;

const encodePath = (parts: readonly string[]): string => parts.map(encodeURIComponent).join('/');

/**
 * Reads a repository's address, which can end in `/tree/BRANCH`.
 * @param setting the option or variable that it comes from, for the error message
 * @throws InputError
 */
export function parseRepository(address: string, setting: string): Repository {
	const [, url, host = '', branch = 'main'] = ADDRESS.exec(address) ?? [];
	// The message doesn't quote the address, because a clone's URL can contain a token.
	if (!url || OTHER_FORGE.test(host))
		throw new InputError(
			`${setting} needs the address of a repository on GitHub, such as https://github.com/ada/lessons. If your branch isn't main, add /tree/BRANCH.`
		);
	// An address that's copied from a browser is already encoded.
	return { url, branch: encodePath(branch.split('/')).replace(/%25(?=[\dA-F]{2})/gi, '%') };
}

/** Returns the root of the git repository that contains `folder`, if there is one. */
export function repositoryAround(folder: string): string | undefined {
	if (existsSync(join(folder, '.git'))) return folder;
	return dirname(folder) === folder ? undefined : repositoryAround(dirname(folder));
}

/** Returns the address that edits a file, or undefined if the file isn't in the repository. */
function editUrlOf(file: string, { url, branch }: Repository, folder: string): string | undefined {
	const clone = repositoryAround(realpathSync(folder));
	const path = realpathSync(file);
	const inside = relative(clone ?? realpathSync(folder), path);
	const parts = inside.split(sep);
	// Installed packages and submodules are in the clone's folder, but GitHub doesn't have their files there.
	const isOwn =
		!isAbsolute(inside) &&
		parts[0] !== '..' &&
		!parts.includes('node_modules') &&
		repositoryAround(dirname(path)) === clone;
	return isOwn && branch !== undefined ? `${url}/edit/${branch}/${encodePath(parts)}` : undefined;
}

/**
 * Tells each lesson where learners can report a problem. Lessons whose file is in the repository also get the address
 * that edits it.
 * @param folder a folder in the repository's clone. Outside a clone, it counts as the repository's root.
 */
export function withRepository(
	lessons: readonly ReadLesson[],
	repository: Repository | undefined,
	folder = process.cwd()
): ReadLesson[] {
	if (!repository) return [...lessons];
	return lessons.map(({ file, lesson }) => {
		const editUrl = editUrlOf(file.path, repository, folder);
		return { file, lesson: { ...lesson, repository: { url: repository.url, ...(editUrl && { editUrl }) } } };
	});
}

/** Returns a line with an address that "Edit this step" opens. Only the author can check its branch and folder. */
export function describeEditing(files: readonly string[], repository: Repository, folder = process.cwd()): string {
	const sample = files.map((file) => editUrlOf(file, repository, folder)).find(Boolean);
	return sample
		? `"Edit this step" opens addresses such as this one. Check its branch and folder: ${sample}\n`
		: `No step offers "Edit this step". For that, run this command in the repository that has your lessons.\n`;
}
