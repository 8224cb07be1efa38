import type { MountPoint } from '../../api/wire/container.ts';
import type { Files } from '../../sim/fs/files.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import type { Filesystem, Inode } from '../../sim/fs/filesystem.ts';
import type { Sim } from '../../sim/sim.ts';
import type { VolumeKind, VolumeMount } from '../../trace-events.ts';
import { contentOf, inodeAt, markAsCopied } from './content.ts';

/** Changes within this interval are batched into one trace event. */
const BATCH_MS = 200;
/** Matches system paths, which containers mount to inspect the host rather than to store data. */
const SYSTEM = /^\/(?:$|(?:bin|boot|dev|etc|lib|proc|run|sbin|sys|usr|var\/(?:lib\/docker|log|run))(?:\/|$))/;

interface Watched {
	kind: VolumeKind;
	directory: () => Inode | undefined;
	/**
	 * True if the volume appears in the trace. Volumes that only the image declares are skipped until they contain a
	 * database.
	 */
	isReported: boolean;
	/** The last reported content, as JSON. */
	lastReported: string;
}

/**
 * Traces the contents of a machine's volumes and bind mounts, across daemon restarts. It reads inodes directly, because
 * path lookups cost process time and can block on NFS.
 */
export class VolumeWatch {
	/** The watched directories, keyed by volume name or host path. */
	private readonly watched = new Map<string, Watched>();
	private readonly filesystems = new Set<Filesystem>();
	private isScheduled = false;

	constructor(
		private readonly sim: Sim,
		private readonly where: string,
		private readonly files: Files
	) {}

	/** Starts watching a new volume that has no driver options. */
	created(name: string, path: string, isAnonymous: boolean): void {
		this.add(name, isAnonymous ? 'anonymous' : 'named', () => this.at(path));
		this.scheduleReport();
	}

	removed(name: string): void {
		const watched = this.watched.get(name);
		this.watched.delete(name);
		if (watched?.lastReported) this.sim.trace.emit({ type: 'volume', where: this.where, name, kind: watched.kind });
	}

	/** Records that an image's files have been copied into a new volume. */
	populated(path: string): void {
		const directory = this.at(path);
		if (directory) markAsCopied(directory);
	}

	/**
	 * Watches the mounts of a starting container, and reports their contents immediately.
	 * @param view the container's file system, including mounts
	 * @param isExplicitMount true if the user requested the mount, rather than the image
	 */
	mounted(points: readonly MountPoint[], view: Files, isExplicitMount: (target: string) => boolean): VolumeMount[] {
		if (points.length === 0) return [];
		const table = new Map(view.mountTable());
		return points.flatMap(({ Type, Name, Source, Destination }) => {
			const target = absolutePath('/', Destination);
			const mount = table.get(target);
			const name = Name ?? absolutePath('/', Source);
			if (Type === 'tmpfs' || mount?.root.kind !== 'directory' || mount.type === 'tmpfs' || SYSTEM.test(name))
				return [];
			const known = this.watched.get(name);
			const isPlain = known !== undefined && Name !== undefined && known.kind !== 'shared';
			const kind = mount.remote ? 'shared' : Name === undefined ? 'bind' : 'named';
			// Look up the path each time, in case the directory is replaced. If the path crosses links or mounts, that isn't
			// possible, so keep the inode.
			const directory = this.at(name) === mount.root ? () => this.at(name) : () => mount.root;
			const watched = isPlain ? known : this.add(name, kind, directory);
			watched.isReported ||= isExplicitMount(Destination);
			this.follow(mount.root.filesystem);
			this.report(name, watched);
			return [{ name, target }];
		});
	}

	private add(name: string, kind: VolumeKind, directory: Watched['directory']): Watched {
		const before = this.watched.get(name);
		const lastReported = before?.kind === kind ? before.lastReported : '';
		const watched = { kind, directory, isReported: kind !== 'anonymous', lastReported };
		this.watched.set(name, watched);
		this.follow(this.files.filesystem);
		return watched;
	}

	private follow(filesystem: Filesystem): void {
		if (this.filesystems.has(filesystem)) return;
		this.filesystems.add(filesystem);
		filesystem.changed.add(() => this.scheduleReport());
	}

	private scheduleReport(): void {
		if (this.isScheduled || this.watched.size === 0) return;
		this.isScheduled = true;
		this.sim.after(BATCH_MS, () => {
			this.isScheduled = false;
			for (const [name, watched] of this.watched) this.report(name, watched);
		});
	}

	private report(name: string, watched: Watched): void {
		const content = contentOf(watched.directory());
		watched.isReported ||= content.unit !== 'files';
		const text = JSON.stringify(content);
		if (!watched.isReported || text === watched.lastReported) return;
		watched.lastReported = text;
		this.sim.trace.emit({ type: 'volume', where: this.where, name, kind: watched.kind, content });
	}

	private at(path: string): Inode | undefined {
		return inodeAt(this.files, path);
	}
}
