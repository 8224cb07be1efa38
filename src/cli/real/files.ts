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
import { environmentFor, type ShellResult } from './shell.ts';

const TIMEOUT_MS = 20_000;

function writtenBy({ cluster, steps }: Lesson): FileLocation[] {
	const actions = steps.flatMap(({ solutions }) => solutions.flatMap((solution) => solution.actions));
	return [...(cluster.files ?? []), ...actions.filter((action) => action.type === 'change')];
}

/**
 * Reads and writes a lesson's files on real machines. Paths under /root are mapped to the shell's starting directory.
 */
export class RealFiles implements Disks {
	/** Cached contents of the files that goals read, as of the last refresh. */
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
	 * Copies the lesson's initial files to the machines. Never destroys an existing file.
	 * @param reset true to rename conflicting files instead of failing
	 * @param real substitutes the machines' real names and addresses in a text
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
			await this.runOrThrow(place, `mv ${singleQuoted(path)} ${singleQuoted(`${path}.before-${Date.now()}`)}`);
		}
		for (const file of files) {
			await this.runOrThrow(file, this.writeCommand(file), file.text);
			if (file.executable) await this.runOrThrow(file, `chmod +x ${singleQuoted(this.pathOn(file))}`);
		}
		await this.refresh();
	}

	async read(place: FileLocation): Promise<string | undefined> {
		const { code, stdout } = await this.script(place.machine, `cat ${singleQuoted(this.pathOn(place))}`);
		return code === 0 ? stdout : undefined;
	}

	/** Writes a file. Returns an error message, or undefined on success. */
	async write(place: FileLocation, text: string): Promise<string | undefined> {
		const { code, stderr } = await this.script(place.machine, this.writeCommand(place), text);
		return code === 0 ? undefined : stderr.trim() || `exit code ${code}`;
	}

	/** Reloads the files that goals read. */
	async refresh(): Promise<void> {
		const places = new Map((this.lesson.goalFiles ?? []).map(([, place]) => [locationKey(place), place]));
		for (const [key, place] of places) {
			// Keep the cached contents while a machine is powered off.
			if (this.swarm.view.machines.get(place.machine)?.power !== 'off') this.texts.set(key, await this.read(place));
		}
		for (const listener of this.listeners) listener();
	}

	private writeCommand(place: FileLocation): string {
		const path = this.pathOn(place);
		return `mkdir -p ${singleQuoted(dirname(path))} && cat > ${singleQuoted(path)}`;
	}

	private async runOrThrow(place: FileLocation, script: string, input?: string): Promise<void> {
		const { code, stderr } = await this.script(place.machine, script, input);
		if (code !== 0) throw new InputError(`can't save ${this.pathOn(place)} on ${place.machine}: ${stderr.trim()}`);
	}

	/** Runs a script without recording it in the trace, so that it can't satisfy a goal. */
	private script(machine: string, script: string, input = ''): Promise<ShellResult> {
		const { argv, env } = this.swarm.shell(machine, script);
		const child = spawn(argv[0]!, argv.slice(1), { env: environmentFor(env), timeout: TIMEOUT_MS });
		const ended = { stdout: '', stderr: '' };
		child.stdout.setEncoding('utf8').on('data', (text: string) => (ended.stdout += text));
		child.stderr.setEncoding('utf8').on('data', (text: string) => (ended.stderr += text));
		child.stdin.on('error', () => {}).end(input);
		return new Promise((resolve, reject) => {
			child.on('error', reject).on('close', (code) => resolve({ code: code ?? -1, ...ended }));
		});
	}
}
