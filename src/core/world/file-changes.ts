// The trace has no events for files, so this compares the disks whenever a command starts or ends. It therefore doesn't
// matter which program has written a file, or from which machine.
import type { DirectoryInode, Filesystem } from '../sim/fs/filesystem.ts';
import { programInFile } from '../sim/fs/installed-program.ts';
import type { Sim } from '../sim/sim.ts';
import type { FileLocation } from './file-inputs.ts';

/** A file that has got another text. One that's created empty doesn't count. */
export interface FileChange extends FileLocation {
	/** The virtual time at which the change was noticed. It happened after the previous start or end of a command. */
	t: number;
	/** The commands that were running. There are none for the editor, or for a job in the background. */
	commands: { id: number; line: string }[];
}

/** Matches the files and folders in which a machine's programs keep their own state. That belongs to the cluster's past. */
const MACHINE_STATE = new RegExp(
	[
		String.raw`^/(?:proc|sys|dev|run|var/(?:lib|log|cache))$`,
		String.raw`^/etc/(?:passwd|group|hostname|machine-info|ssl/certs|docker/key\.json|default/ufw|ufw/(?:ufw\.conf|user6?\.rules))$`,
		String.raw`/\.(?:\w+_history|docker/(?:config\.json|contexts|machine)|ssh/(?:id_.*|known_hosts))$`
	].join('|')
);
/** Matches the files that packages install. Only a later change to one is somebody's work. */
const INSTALLED = /^\/(?:usr\/(?!local\/)|etc\/ufw\/|etc\/apt\/.*\/docker\.(?:list|asc)$)/;

/** Lists when the files on a world's machines have changed. It only reads, and leaves no mark on the simulation. */
export class FileChanges {
	private readonly changes: FileChange[] = [];
	private readonly disks = new Map<Filesystem, { machine: string; revision: number; texts: Map<string, string> }>();
	private running: FileChange['commands'] = [];

	constructor(
		private readonly sim: Sim,
		machines: readonly { name: string; filesystem: Filesystem }[]
	) {
		for (const { name, filesystem } of machines) {
			const texts = new Map([...filesBelow(filesystem.root)].map(([path, { content }]) => [path, content]));
			this.disks.set(filesystem, { machine: name, revision: filesystem.revision, texts });
		}
		sim.trace.listen((event) => {
			if (event.type !== 'command' && event.type !== 'command.end') return;
			this.compare();
			const others = this.running.filter(({ id }) => id !== event.id);
			this.running = event.type === 'command' ? [...others, { id: event.id, line: event.line }] : others;
		});
	}

	/** Returns all changes so far, oldest first. */
	list(): FileChange[] {
		this.compare();
		return [...this.changes];
	}

	/** Calls `save`, which saves a file from outside the simulation. That counts as a change wherever the file is. */
	saveFromOutside<Result>({ machine, path }: FileLocation, save: () => Result): Result {
		this.compare();
		const result = save();
		const count = this.changes.length;
		this.compare([]);
		if (this.changes.length === count) this.changes.push({ machine, path, t: this.sim.now, commands: [] });
		return result;
	}

	private compare(commands = this.running): void {
		for (const [filesystem, disk] of this.disks) {
			if (filesystem.revision === disk.revision) continue;
			const before = disk.texts;
			Object.assign(disk, { revision: filesystem.revision, texts: new Map() });
			for (const [path, { content, writer }] of filesBelow(filesystem.root)) {
				disk.texts.set(path, content);
				if ((before.get(path) ?? '') === content || (!before.has(path) && INSTALLED.test(path))) continue;
				// What a container writes to a mounted folder is its data.
				if ((writer && !this.disks.has(writer)) || programInFile(content)) continue;
				this.changes.push({ machine: disk.machine, path, t: this.sim.now, commands });
			}
		}
	}
}

/** Walks the inodes, because `Files` would charge each look-up to the running process. */
function* filesBelow(root: DirectoryInode): Generator<[path: string, file: { content: string; writer?: Filesystem }]> {
	const folders = [{ path: '', inode: root }];
	for (const folder of folders) {
		for (const [name, inode] of folder.inode.entries) {
			const path = `${folder.path}/${name}`;
			if (MACHINE_STATE.test(path)) continue;
			if (inode.kind === 'directory') folders.push({ path, inode });
			else if (inode.kind === 'file') yield [path, inode];
		}
	}
}
