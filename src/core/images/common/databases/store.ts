import { FileError, type Files } from '../../../sim/fs/files.ts';
import { joinPath } from '../../../sim/fs/paths.ts';
import { parseJson } from '../../../formats/lenient.ts';

/**
 * Stores a simulated database as a JSON file in its data directory. Every change is written immediately, so the data is
 * kept, copied and deleted together with the volume.
 */
export class Store<Data extends object> {
	private readonly path: string;

	constructor(
		private readonly files: Files,
		directory: string
	) {
		this.path = joinPath(directory, 'swarmlab.json');
	}

	get exists(): boolean {
		return this.files.exists(this.path);
	}

	/**
	 * Reads the stored data.
	 * @throws FileError if the file is unreadable or corrupt
	 */
	read(): Data {
		const data = parseJson(this.files.read(this.path));
		if (data === undefined) throw new FileError('EIO', this.path);
		return data as Data;
	}

	write(data: Data): void {
		this.files.write(this.path, `${JSON.stringify(data)}\n`, 0o600);
	}
}
