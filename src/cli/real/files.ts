import { spawn } from 'node:child_process';
import { dirname } from 'node:path/posix';
import { shortPath } from '../../core/lesson/files/file-names.ts';
import type { Disks } from '../../core/lesson/files/file-watch.ts';
import { usesFiles } from '../../core/lesson/files/start-files.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { isSameLocation, locationKey, type FileLocation } from '../../core/world/file-inputs.ts';
import { InputError } from '../../site/input-error.ts';
import { singleQuoted } from '../../core/formats/shell-quote.ts';
import type { RealSwarm } from './connect.ts';
import { environmentFor, type Ended } from './shell.ts';

const PATIENCE_MS = 20_000;

function writtenBy({ cluster, steps }: Lesson): FileLocation[] {
	const actions = steps.flatMap(({ solutions }) => solutions.flatMap((solution) => solution.actions));
	return [...(cluster.files ?? []), ...actions.filter((action) => action.type === 'change')];
}

/** A lesson's files on real machines. What it has in /root is in the folder where the machine's shell starts. */
export class RealFiles implements Disks {
	/** The files that goals read, as they were at the last look. */
	private readonly texts = new Map<string, string | undefined>();
	private readonly homes = new Map<string, string>();
	private readonly listeners: (() => void)[] = [];

	constructor(
		private readonly swarm: RealSwarm,
		private readonly lesson: Lesson
	) {}

	readFile(machine: string, path: string): string | undefined {
		return this.texts.get(locationKey({ machine, path }));
	}

	onFileChange(_: string, listener: () => void): void {
		this.listeners.push(listener);
	}

	pathOn({ machine, path }: FileLocation): string {
		const short = shortPath(path);
		return short === path ? path : `${this.homes.get(machine) ?? ''}/${short}`;
	}

	/**
	 * Puts the files of the lesson's start on the machines. It never destroys a file that's in the way.
	 * @param reset whether such a file may be given another name
	 * @param real gives a text the real names and addresses of the machines
	 * @throws InputError
	 */
	async prepare(reset: boolean, real: (text: string) => string): Promise<void> {
		if (!usesFiles(this.lesson)) return;
		for (const { name } of this.swarm.machines)
			this.homes.set(name, (await this.script(name, 'pwd')).stdout.trim().replace(/\/$/, ''));
		const files = (this.lesson.cluster.files ?? []).map((file) => ({ ...file, text: real(file.text) }));
		const created = writtenBy(this.lesson).filter((place) => 'isNew' in place);
		for (const place of [...files, ...created]) {
			const text = await this.read(place);
			if (text === undefined || text === files.find((file) => isSameLocation(file, place))?.text) continue;
			const path = this.pathOn(place);
			if (!reset)
				throw new InputError(
					`${place.machine} already has a file ${path}. Remove it, or use --reset, which gives it another name`
				);
			await this.need(place, `mv ${singleQuoted(path)} ${singleQuoted(`${path}.before-${Date.now()}`)}`);
		}
		for (const file of files) {
			await this.need(file, this.writing(file), file.text);
			if (file.executable) await this.need(file, `chmod +x ${singleQuoted(this.pathOn(file))}`);
		}
		await this.look();
	}

	async read(place: FileLocation): Promise<string | undefined> {
		const { code, stdout } = await this.script(place.machine, `cat ${singleQuoted(this.pathOn(place))}`);
		return code === 0 ? stdout : undefined;
	}

	/** @returns why it can't be saved, if it can't */
	async write(place: FileLocation, text: string): Promise<string | undefined> {
		const { code, stderr } = await this.script(place.machine, this.writing(place), text);
		return code === 0 ? undefined : stderr.trim() || `exit code ${code}`;
	}

	/** Reads the files that goals read again. */
	async look(): Promise<void> {
		const places = new Map((this.lesson.goalFiles ?? []).map(([, place]) => [locationKey(place), place]));
		for (const [key, place] of places) {
			// The disk of a machine without power keeps its files.
			if (this.swarm.view.machines.get(place.machine)?.power !== 'off') this.texts.set(key, await this.read(place));
		}
		for (const listener of this.listeners) listener();
	}

	private writing(place: FileLocation): string {
		const path = this.pathOn(place);
		return `mkdir -p ${singleQuoted(dirname(path))} && cat > ${singleQuoted(path)}`;
	}

	private async need(place: FileLocation, script: string, input?: string): Promise<void> {
		const { code, stderr } = await this.script(place.machine, script, input);
		if (code !== 0) throw new InputError(`can't save ${this.pathOn(place)} on ${place.machine}: ${stderr.trim()}`);
	}

	/** Unlike a command of the lesson, it's no evidence for a goal. */
	private script(machine: string, script: string, input = ''): Promise<Ended> {
		const { argv, env } = this.swarm.shell(machine, script);
		const child = spawn(argv[0]!, argv.slice(1), { env: environmentFor(env), timeout: PATIENCE_MS });
		const ended = { stdout: '', stderr: '' };
		child.stdout.setEncoding('utf8').on('data', (text: string) => (ended.stdout += text));
		child.stderr.setEncoding('utf8').on('data', (text: string) => (ended.stderr += text));
		child.stdin.on('error', () => {}).end(input);
		return new Promise((resolve, reject) => {
			child.on('error', reject).on('close', (code) => resolve({ code: code ?? -1, ...ended }));
		});
	}
}
