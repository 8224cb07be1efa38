import { zipSync, type Zippable } from 'fflate';
import { hasPassword } from '../../../../core/redaction/setup/has-password.ts';
import type { Files } from '../../../../core/sim/fs/files.ts';
import { joinPath } from '../../../../core/sim/fs/paths.ts';
import { bytesOf } from '../../../../core/sim/utf8.ts';
import { HOME } from '../../../../core/world/file-inputs.ts';
import type { Recording } from '../../../../core/world/recording.ts';
import { World } from '../../../../core/world/world.ts';

/** The directories to export, where people usually keep stack files and Docker's settings. */
const FOLDERS = [HOME, '/home', '/opt', '/srv', '/etc/docker', '/etc/systemd/system'];
/** Names to exclude from the export, because they can contain the simulated machines' credentials. */
const PRIVATE = /^\.(docker|ssh|\w+_history)$/;
const UNIX = 3;
const REGULAR_FILE = 0o100000;

/**
 * Builds a zip archive of the learner's files at the end of each recording, with paths of the form
 * `LESSON/MACHINE/PATH`.
 */
export function ownFiles(recordings: readonly Recording[]): Uint8Array<ArrayBuffer> {
	const zip: Zippable = {};
	for (const recording of recordings) {
		const world = new World(recording);
		world.sim.runUntil(recording.end);
		const lesson = recording.lesson.replace(/[^\w-]+/g, '-');
		for (const { hostname, files } of world.machines) {
			const saved = [...(recording.cluster.files ?? []), ...recording.inputs].flatMap((one) =>
				'path' in one && one.machine === hostname ? one.path : []
			);
			for (const path of filesAt(files, [...FOLDERS, ...saved])) {
				const text = files.read(path);
				const attrs = (REGULAR_FILE | (files.stat(path).mode & (hasPassword(path, text) ? 0o700 : 0o7777))) << 16;
				const name = `${lesson}/${hostname}${path.replaceAll('\\', '_')}`;
				zip[name] = [new Uint8Array(bytesOf(text)), { os: UNIX, attrs }];
			}
		}
	}
	return zipSync(zip);
}

function* filesAt(files: Files, places: readonly string[]): Generator<string> {
	const paths = new Set(places);
	for (const path of paths) {
		if (!files.exists(path) || !files.canAccess(path, 'read')) continue;
		const { kind } = files.stat(path, { follow: false });
		if (kind === 'file') yield path;
		if (kind === 'directory')
			for (const name of files.list(path)) if (!PRIVATE.test(name)) paths.add(joinPath(path, name));
	}
}
