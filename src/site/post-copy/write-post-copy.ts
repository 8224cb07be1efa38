import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { OTHER_FIGURE } from '../../common/figure-frame.ts';
import { readFigureList } from '../figure-list.ts';
import { FILE_LIST } from '../file-list.ts';
import { InputError } from '../input-error.ts';
import { INDEX, indexIn } from '../page-index.ts';
import { POST_ASSETS } from './asset-list.ts';
import { REMOTE_PREVIEW, type Embedded } from './embedded-files.ts';

/**
 * Returns what an earlier copy for posts in this folder can embed.
 * @throws InputError if the folder has a full site, whose lessons would stop working
 */
export function embeddedIn(folder: string): Omit<Embedded, 'folders'> & { lessons: string[] } {
	if ([FILE_LIST, 'service-worker.js'].every((name) => existsSync(join(folder, name))))
		throw new InputError(
			`${folder} has a full copy of Swarmlab, and your posts may embed its lessons or figures. To update it, leave out --posts. To replace it with the small copy, delete it first.`
		);
	const live = join(folder, 'embed-live.html');
	const page = existsSync(live) ? readFileSync(live, 'utf8') : '';
	return {
		lessons: INDEX.test(page) ? indexIn(page).lessons.map(({ id }) => id) : [],
		figures: Object.keys(readFigureList(folder)).map((name) => (name === OTHER_FIGURE ? '' : name)),
		hasRemoteLesson: existsSync(join(folder, REMOTE_PREVIEW))
	};
}

/** Writes a copy for posts into a folder, and removes the assets of an earlier such copy. */
export function writePostCopy(folder: string, files: ReadonlyMap<string, string | Uint8Array>): void {
	const list = join(folder, POST_ASSETS);
	const earlier = existsSync(list)
		? readFileSync(list, 'utf8').match(/(?<=")(?:assets|lessons(?:\/[\w-]+)?)\/\w[\w.-]*(?=")/g)
		: null;
	for (const [name, content] of files) {
		mkdirSync(dirname(join(folder, name)), { recursive: true });
		writeFileSync(join(folder, name), content);
	}
	for (const name of earlier ?? []) if (!files.has(name)) rmSync(join(folder, name), { force: true });
}
