import { invariant } from './invariant.ts';
import { LIMITS } from './limits.ts';
import { spend, WaitQueue } from './process.ts';

export interface Owner {
	uid: number;
	gid: number;
}

export interface InodeHead extends Owner {
	readonly filesystem: Filesystem;
	readonly number: number;
	/** Permission bits. */
	mode: number;
	/** Milliseconds since 1970. */
	mtimeMs: number;
}
export interface FileInode extends InodeHead {
	readonly kind: 'file';
	content: string;
	/** Told when the file is deleted or replaced. */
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
/** The shell gives devices their meaning, and unix-socket.ts sockets. The disk only knows that they are there. */
interface SpecialInode extends InodeHead {
	readonly kind: 'device' | 'socket';
}
export type Inode = FileInode | DirectoryInode | LinkInode | SpecialInode;

/** JSON form of a tree. Without an owner, it belongs to root. */
export type FilesSnapshot = [
	kind: Inode['kind'],
	mode: number,
	mtimeMs: number,
	content: string | [string, FilesSnapshot][],
	owner?: Owner
];

/** Room on one disk. All filesystems on it share this object. */
export interface Space {
	/** For the trace: the event that filled the disk; undefined while there's room. */
	filledBy: number | undefined;
}

/** What a file or directory takes besides its content: a block of ext4. */
export const INODE_SIZE = 4096;

/** One tree of inodes and the room it has: a machine's disk, a container's own layer, or a tmpfs. */
export class Filesystem {
	/** Notified on every change of any content or name. */
	readonly changed = new WaitQueue();
	space: Space = { filledBy: undefined };
	root: DirectoryInode;
	/** Of a tmpfs: how many bytes its files can have. */
	size: number | undefined;
	/** Of a tmpfs: told after a file has grown. */
	onGrown: (() => void) | undefined;
	private inodes = 1;
	/** What the files took when they were last counted, and what has been added since. */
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

	/** @param madeAt what was changed at this time is as new as the copy */
	restore(snapshot: FilesSnapshot, madeAt: number | undefined): void {
		const root = copyOf(snapshot, this.inodes + 1, { filesystem: this, madeAt, copiedAt: this.clock.wallMs });
		invariant(root.kind === 'directory', 'the root of a snapshot is no directory');
		this.root = root;
		this.inodes += inodesIn(snapshot);
	}

	/** Characters in all its files. */
	get used(): number {
		if (this.counted.characters > 0 && Number.isNaN(this.countedAt)) this.count();
		return this.counted.characters;
	}

	hasRoom(characters: number): boolean {
		if (this.size !== undefined && this.used + characters > this.size) return false;
		return this.space.filledBy === undefined && this.fits(characters);
	}

	/** Whether LIMITS.disk allows it. It counts again before it says no. */
	fits(characters: number): boolean {
		const taken = (): number => this.counted.inodes * INODE_SIZE + this.counted.characters;
		if (taken() + characters > LIMITS.disk && this.countedAt !== this.clock.wallMs) this.count();
		return taken() + characters <= LIMITS.disk;
	}

	/** @param characters negative when a file has shrunk */
	grow(characters: number): void {
		this.counted.characters += characters;
		if (characters > 0) this.onGrown?.();
	}

	/** Something was removed, so it has to count again. */
	forgetCount(): void {
		this.countedAt = NaN;
	}

	private count(): void {
		let characters = 0;
		// A set also visits what's added to it meanwhile.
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

interface Copying {
	filesystem: Filesystem;
	madeAt: number | undefined;
	copiedAt: number;
}

/**
 * A directory of a copied tree. Its entries are made when somebody looks into it: there's a copy for each container, and
 * hardly any directory of it is ever opened.
 */
class CopiedDirectory implements DirectoryInode {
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
		private readonly copying: Copying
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

/** @param number of the inode; those of its entries follow */
function copyOf([kind, mode, changedAt, content, owner]: FilesSnapshot, number: number, copying: Copying): Inode {
	const mtimeMs = changedAt === copying.madeAt ? copying.copiedAt : changedAt;
	const head = { filesystem: copying.filesystem, number, mode, mtimeMs, uid: owner?.uid ?? 0, gid: owner?.gid ?? 0 };
	if (kind === 'directory') {
		invariant(Array.isArray(content), 'a directory without entries in a snapshot');
		return new CopiedDirectory(head, content, copying);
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
