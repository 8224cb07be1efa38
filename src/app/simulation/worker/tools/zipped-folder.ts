import { zipSync, type Zippable } from 'fflate';
import {
	projectFolder,
	type ProjectFacts,
	type ProjectFolder
} from '../../../../core/lesson/export/folder/project-folder.ts';
import type { ProjectFolderTexts } from '../../../../core/lesson/export/folder/texts.ts';
import { bytesOf } from '../../../../core/sim/utf8.ts';
import type { Recording } from '../../../../core/world/recording.ts';
import { World } from '../../../../core/world/world.ts';
import { folderOf, type Language } from '../../../../core/locale/languages.ts';
import { withRetry } from '../../../ui/loading/retry.ts';

const UNIX = 3;
const REGULAR_FILE = 0o100000;

export interface ZippedFolder extends Omit<ProjectFolder, 'files'> {
	name: string;
	zip: Uint8Array<ArrayBuffer>;
}

/** Builds a zip archive of a project's files, inside one top-level folder. */
export async function zippedFolder(
	recording: Recording,
	language: Language,
	facts: ProjectFacts
): Promise<ZippedFolder> {
	const texts: unknown = await withRetry(
		() => import(`../../../../languages/${folderOf(language, 'folder.ts')}/folder.ts`)
	);
	const words = (texts as { folder: ProjectFolderTexts }).folder;
	const name = recording.lesson.replace(/[^\w-]+/g, '-');
	const zip: Zippable = {};
	const { files, ...checks } = projectFolder(recording, (from) => new World(from), { ...facts, words });
	for (const { path, text, mode } of files)
		zip[`${name}/${path}`] = [new Uint8Array(bytesOf(text)), { os: UNIX, attrs: (REGULAR_FILE | mode) << 16 }];
	return { name: `${name}.zip`, zip: zipSync(zip), ...checks };
}
