import { invariant } from '../invariant.ts';
import { LIMITS } from '../limits/limits.ts';
import { spend, WaitQueue } from '../process.ts';

export interface Owner {
	uid: number;
	gid: number;
}

export interface InodeHead extends Owner {
	readonly filesystem: Filesystem;
	readonly number: number;
	/** Permission bits. */
	mode: number;
	/** The modification time, in Unix milliseconds. */
	mtimeMs: number;
}
export interface FileInode extends InodeHead {
	readonly kind: 'file';
	content: string;
	/** The root filesystem of the machine or container that last wrote the file, which may only have it mounted. */
	writer?: Filesystem;
	/** Called when the file is unlinked or renamed. */
	onRemoved?: () => void;
}
export interface DirectoryInode extends InodeHead {
	readonly kind: 'directory';
	readonly entries: Map<string, Inode>;
}
interface LinkInode extends InodeHead {
	readonly kind: 'symlink';
	readonly target: string;
}
/** A device or socket, which has no content. The shell implements devices, and unix-socket.ts implements sockets. */
interface SpecialInode extends InodeHead {
	readonly kind: 'device' | 'socket';
}
export type Inode = FileInode | DirectoryInode | LinkInode | SpecialInode;

/** A file tree in JSON form. The owner defaults to root. */
export type FilesSnapshot = [
	kind: Inode['kind'],
	mode: number,
	mtimeMs: number,
	content: string | [string, FilesSnapshot][],
	owner?: Owner
];

/** Tracks whether a disk is full. All filesystems on the disk share this object. */
export interface Space {
	/** The trace event that filled the disk, or undefined if the disk has free space. */
	filledBy: number | undefined;
}

/** The disk space charged for each inode in addition to its content: one ext4 block. */
export const INODE_SIZE = 4096;

/** A tree of inodes with space accounting, such as a machine's disk, a container's writable layer or a tmpfs. */
export class Filesystem {
	/** Notified whenever a file's content or a directory entry changes. */
	readonly changed = new WaitQueue();
	/** Counts those changes. */
	revision = 0;
	space: Space = { filledBy: undefined };
	root: DirectoryInode;
	/** The size limit of a tmpfs in bytes, or undefined if there is none. */
	size: number | undefined;
	/** Called after a file has grown. Only used for tmpfs. */
	onGrown: (() => void) | undefined;
	private inodes = 1;
	/** The estimated disk usage: the last full count, plus the writes since then. */
	private counted = { inodes: 0, characters: 0 };
	private countedAt = NaN;

	/** @param clock the virtual wall clock, for modification times */
	constructor(readonly clock: { readonly wallMs: number }) {
		this.root = { ...this.newInode(0o755, { uid: 0, gid: 0 }), kind: 'directory', entries: new Map() };
	}

	newInode(mode: number, { uid, gid }: Owner): InodeHead {
		this.counted.inodes++;
		return { filesystem: this, number: ++this.inodes, mode, mtimeMs: this.clock.wallMs, uid, gid };
	}

	/**
	 * Replaces all files with the snapshot's files.
	 * @param madeAt files with exactly this modification time get the current time instead
	 */
	restore(snapshot: FilesSnapshot, madeAt: number | undefined): void {
		const root = copyOf(snapshot, this.inodes + 1, { filesystem: this, madeAt, copiedAt: this.clock.wallMs });
		invariant(root.kind === 'directory', 'the root of a snapshot is no directory');
		this.root = root;
		this.inodes += inodesIn(snapshot);
	}

	/** The total length of all files, in characters. */
	get used(): number {
		if (this.counted.characters > 0 && Number.isNaN(this.countedAt)) this.count();
		return this.counted.characters;
	}

	hasSpace(characters: number): boolean {
		if (this.size !== undefined && this.used + characters > this.size) return false;
		return this.space.filledBy === undefined && this.fits(characters);
	}

	/**
	 * Returns true if `characters` more characters fit within `LIMITS.disk`. If the estimated usage is too high, it is
	 * recounted first.
	 */
	fits(characters: number): boolean {
		const taken = (): number => this.counted.inodes * INODE_SIZE + this.counted.characters;
		if (taken() + characters > LIMITS.disk && this.countedAt !== this.clock.wallMs) this.count();
		return taken() + characters <= LIMITS.disk;
	}

	/** Records a change in a file's length. `characters` is negative if the file has shrunk. */
	grow(characters: number): void {
		this.counted.characters += characters;
		if (characters > 0) this.onGrown?.();
	}

	/** Marks the usage count as stale after a file was removed. */
	invalidateCount(): void {
		this.countedAt = NaN;
	}

	private count(): void {
		let characters = 0;
		// Use a Set as the work list, because its iterator also visits items that are added during iteration.
		const inodes = new Set<Inode>([this.root]);
		for (const inode of inodes) {
			if (inode.kind === 'file') characters += inode.content.length;
			if (inode.kind === 'directory') for (const child of inode.entries.values()) inodes.add(child);
		}
		spend(inodes.size / 4);
		this.counted = { inodes: inodes.size, characters };
		this.countedAt = this.clock.wallMs;
	}
}

export function snapshotOf(inode: Inode): FilesSnapshot {
	const { kind, mode, mtimeMs, uid, gid } = inode;
	let content: FilesSnapshot[3] = '';
	if (inode.kind === 'directory') content = [...inode.entries].map(([name, child]) => [name, snapshotOf(child)]);
	if (inode.kind === 'file') content = inode.content;
	if (inode.kind === 'symlink') content = inode.target;
	return uid === 0 && gid === 0 ? [kind, mode, mtimeMs, content] : [kind, mode, mtimeMs, content, { uid, gid }];
}

interface CopyContext {
	filesystem: Filesystem;
	madeAt: number | undefined;
	copiedAt: number;
}

/**
 * A directory restored from a snapshot. Its entries are created on first access, because every container gets a copy of
 * its image's tree and opens very little of it.
 */
class LazyDirectory implements DirectoryInode {
	readonly kind = 'directory';
	readonly filesystem: Filesystem;
	readonly number: number;
	mode: number;
	mtimeMs: number;
	uid: number;
	gid: number;
	private made: Map<string, Inode> | undefined;

	constructor(
		head: InodeHead,
		private readonly content: readonly [string, FilesSnapshot][],
		private readonly copying: CopyContext
	) {
		this.filesystem = head.filesystem;
		this.number = head.number;
		this.mode = head.mode;
		this.mtimeMs = head.mtimeMs;
		this.uid = head.uid;
		this.gid = head.gid;
	}

	get entries(): Map<string, Inode> {
		if (!this.made) {
			this.made = new Map();
			let number = this.number + 1;
			for (const [name, child] of this.content) {
				this.made.set(name, copyOf(child, number, this.copying));
				number += inodesIn(child);
			}
		}
		return this.made;
	}
}

/**
 * Creates an inode from a snapshot.
 * @param number the inode number. Descendants get the numbers that follow.
 */
function copyOf([kind, mode, changedAt, content, owner]: FilesSnapshot, number: number, copying: CopyContext): Inode {
	const mtimeMs = changedAt === copying.madeAt ? copying.copiedAt : changedAt;
	const head = { filesystem: copying.filesystem, number, mode, mtimeMs, uid: owner?.uid ?? 0, gid: owner?.gid ?? 0 };
	if (kind === 'directory') {
		invariant(Array.isArray(content), 'a directory without entries in a snapshot');
		return new LazyDirectory(head, content, copying);
	}
	invariant(typeof content === 'string', 'a file without content in a snapshot');
	if (kind === 'symlink') return { ...head, kind, target: content };
	return kind === 'file' ? { ...head, kind, content } : { ...head, kind };
}

const inodeCounts = new WeakMap<FilesSnapshot, number>();

function inodesIn(snapshot: FilesSnapshot): number {
	const [kind, , , content] = snapshot;
	if (kind !== 'directory' || typeof content === 'string') return 1;
	let count = inodeCounts.get(snapshot);
	if (count === undefined) {
		count = content.reduce((sum, [, child]) => sum + inodesIn(child), 1);
		inodeCounts.set(snapshot, count);
	}
	return count;
}
