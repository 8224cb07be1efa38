import { FileError, type Files } from '../../../sim/fs/files.ts';
import { joinPath } from '../../../sim/fs/paths.ts';

/**
 * What a simulated database remembers: a JSON file among those that the real one keeps in its volume. It's written with
 * every change, so the data lives exactly as long as the volume, and copies of the volume have it too.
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

	/** @throws FileError also if somebody has damaged it */
	read(): Data {
		const text = this.files.read(this.path);
		try {
			return JSON.parse(text) as Data;
		} catch {
			throw new FileError('EIO', this.path);
		}
	}

	write(data: Data): void {
		this.files.write(this.path, `${JSON.stringify(data)}\n`, 0o600);
	}
}
