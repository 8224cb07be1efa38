import { shortPath } from '../../files/file-names.ts';
import { keyOf, type FileVersion } from './history.ts';

/** Gives each of the learner's files a path in the folder that can be unpacked on Windows and macOS, too. */
export class FolderPaths {
	private readonly paths = new Map<string, string>();
	/** The paths in lower case, because those systems ignore case. */
	private readonly taken = new Set<string>();

	/** @param hide replaces hidden values, which couldn't be recognised once their characters have changed */
	constructor(private readonly hide: (path: string) => string) {}

	of(file: FileVersion): string {
		const known = this.paths.get(keyOf(file));
		if (known !== undefined) return known;
		const name = this.hide(shortPath(file.path))
			.replace(/^\//, '@')
			.replace(/[\\:*?"<>|\p{Cc}]|[. ](?=\/|$)/gu, '_');
		const wanted = `files/${file.machine}/${name}`;
		let path = wanted;
		for (let number = 2; this.taken.has(path.toLowerCase()); number++) path = `${wanted}.${number}`;
		this.paths.set(keyOf(file), path);
		this.taken.add(path.toLowerCase());
		return path;
	}
}
