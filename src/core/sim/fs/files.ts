import {
	Filesystem,
	INODE_SIZE,
	snapshotOf,
	type DirectoryInode,
	type FileInode,
	type FilesSnapshot,
	type Inode,
	type InodeHead,
	type Owner,
	type Space
} from './filesystem.ts';
import { hasCapability, isAllowed, isInGroup, isReadOnly, MountTree, type Credentials, type Mount } from './mounts.ts';
import { spend, type WaitQueue } from '../process.ts';
import { normalPath, parentPath, segments } from './paths.ts';
import { byteLength } from '../utf8.ts';

/** The strerror(3) message for each file error code. */
const FILE_ERROR_TEXT = {
	ENOENT: 'No such file or directory',
	EEXIST: 'File exists',
	ENOTDIR: 'Not a directory',
	EISDIR: 'Is a directory',
	ENOTEMPTY: 'Directory not empty',
	EACCES: 'Permission denied',
	EINVAL: 'Invalid argument',
	ELOOP: 'Too many levels of symbolic links',
	EBUSY: 'Device or resource busy',
	ENAMETOOLONG: 'File name too long',
	ENOSPC: 'No space left on device',
	EROFS: 'Read-only file system',
	EPERM: 'Operation not permitted',
	EXDEV: 'Invalid cross-device link',
	ENXIO: 'No such device or address',
	ECONNREFUSED: 'Connection refused',
	EIO: 'Input/output error',
	ESTALE: 'Stale file handle'
} as const;

export type FileErrorCode = keyof typeof FILE_ERROR_TEXT;

export class FileError extends Error {
	override name = 'FileError';
	constructor(
		readonly code: FileErrorCode,
		readonly path: string
	) {
		super(`${path}: ${FILE_ERROR_TEXT[code]}`);
	}

	/** The strerror(3) message, such as 'No such file or directory'. */
	get text(): string {
		return FILE_ERROR_TEXT[this.code];
	}
}

/** Returns what `read` returns, or undefined if it throws a FileError. */
export function unlessFileError<T>(read: () => T): T | undefined {
	try {
		return read();
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		return undefined;
	}
}

/** Maps absolute paths to file contents or specs. A path that ends in '/' is a directory. */
export type FileTree = Readonly<Record<string, string | FileSpec>>;

export interface FileSpec {
	content?: string;
	/** Permission bits. */
	mode?: number;
	/** If set, the file is a symbolic link to this path. */
	target?: string;
	device?: boolean;
	socket?: boolean;
	owner?: Owner;
}

export interface Stat extends Owner {
	kind: Inode['kind'];
	/** The inode number, which doesn't change when the file is renamed. */
	inode: number;
	mode: number;
	mtimeMs: number;
	/** The size in bytes. Directories report 4096, as on ext4. */
	size: number;
	/** The hard link count: 1 for a file, and 2 plus the number of subdirectories for a directory. */
	links: number;
	/** The target path, if the file is a symbolic link. */
	target?: string;
}

/** One resolved component of a path. */
interface PathStep {
	inode: Inode | undefined;
	/** The mount that contains the file, or would contain it if it existed. */
	mount: Mount;
	/** The mounts at or below this path. */
	mounts: MountTree | undefined;
}

/** The result of resolving a path. `inode` is undefined if the file doesn't exist. */
interface ResolvedPath extends PathStep {
	/** The components of the absolute path, with symbolic links resolved. */
	names: string[];
	parent: PathStep & { inode: DirectoryInode };
}

const LINKS_MAX = 40;
/** Linux's PATH_MAX and NAME_MAX. */
const PATH_MAX = 4096;
const NAME_MAX = 255;
const STICKY = 0o1000;
const SET_GROUP = 0o2000;
const ROOT: Credentials = { uid: 0, gid: 0 };

/**
 * One user's view of the files of a machine or container: an in-memory POSIX tree with mounts, but no hard links. Paths
 * must be absolute, and failures throw FileError.
 *
 * `write` doesn't check for free space. For user-supplied content, use `save` or call `requireSpace` first.
 */
export class Files {
	readonly filesystem: Filesystem;
	readonly user: Credentials = ROOT;
	private readonly mounts = new MountTree();

	/** @param clock the virtual wall clock, for modification times */
	constructor(clock: { readonly wallMs: number } = { wallMs: 0 }, tree: FileTree = {}) {
		this.filesystem = new Filesystem(clock);
		this.mounts.mount = { root: this.filesystem.root, isReadOnly: false, device: '/dev/vda1', type: 'ext4' };
		for (const [path, given] of Object.entries(tree)) {
			const spec = typeof given === 'string' ? { content: given } : given;
			this.mkdir(path.endsWith('/') ? path : parentPath(path), { parents: true });
			if (spec.target !== undefined) this.symlink(spec.target, path);
			else if (spec.device || spec.socket) this.makeSpecial(path, spec.device ? 'device' : 'socket', 0o666);
			else if (!path.endsWith('/')) this.write(path, spec.content ?? '');
			if (spec.mode !== undefined) this.chmod(path, spec.mode);
			if (spec.owner) this.chown(path, spec.owner);
		}
	}

	/**
	 * Creates a file tree from a snapshot.
	 * @param madeAt files with exactly this modification time get the current time instead
	 */
	static fromSnapshot(snapshot: FilesSnapshot, clock: { readonly wallMs: number }, madeAt?: number): Files {
		const files = new Files(clock);
		files.filesystem.restore(snapshot, madeAt);
		files.mounts.mount = { ...files.mounts.mount!, root: files.filesystem.root };
		return files;
	}

	/** Returns a snapshot of the root filesystem, excluding mounts. */
	snapshot(): FilesSnapshot {
		return snapshotOf(this.filesystem.root);
	}

	/** Notified when the root filesystem changes, or when a mounted file is changed through this tree. */
	get changed(): WaitQueue {
		return this.filesystem.changed;
	}

	get space(): Space {
		return this.filesystem.space;
	}

	set space(space: Space) {
		this.filesystem.space = space;
	}

	/** Returns a view of the same files and mounts, with another user's permissions. */
	as(user: Credentials): Files {
		return this.with({ user });
	}

	/** Returns a view of the same root filesystem in a new, empty mount namespace. */
	unshare(root: Partial<Omit<Mount, 'root'>> = {}): Files {
		const mounts = new MountTree();
		mounts.mount = { ...this.mounts.mount!, ...root };
		return this.with({ mounts });
	}

	/**
	 * Bind-mounts `sourcePath` of the tree `source` at `path`, including its submounts. Changes are visible in both
	 * trees.
	 */
	mount(path: string, source: Files, sourcePath = '/', options: Partial<Omit<Mount, 'root'>> = {}): void {
		const from = source.find(sourcePath, true);
		const { inode, names } = this.find(path, true);
		if ((inode.kind === 'directory') !== (from.inode.kind === 'directory')) throw new FileError('ENOTDIR', path);
		const below = [...(from.mounts?.all() ?? [])].filter(([inside]) => inside !== '');
		const rights = { isReadOnly: from.mount.isReadOnly || options.isReadOnly === true };
		this.mounts.set(names, { ...from.mount, ...options, ...rights, root: from.inode });
		for (const [inside, mount] of below) this.mounts.set([...names, ...segments(inside)], mount);
	}

	/** Removes a mount. `path` must be the mount point as listed by `mountTable`. */
	unmount(path: string): void {
		if (segments(path).length === 0) throw new FileError('EBUSY', path);
		this.mounts.set(segments(path), undefined);
	}

	/** Makes the root filesystem read-only. Other mounts aren't affected. */
	makeRootReadOnly(): void {
		this.mounts.mount = { ...this.mounts.mount!, isReadOnly: true };
	}

	/** Returns all mounts with their paths, parents before children. */
	mountTable(): [path: string, mount: Mount][] {
		return [...this.mounts.all()].map(([path, mount]) => [path || '/', mount]);
	}

	/** Returns the mount that contains the file. */
	mountOf(path: string): Mount {
		return this.find(path, true).mount;
	}

	/** Returns true if the path exists and the user may traverse its parent directories. */
	exists(path: string): boolean {
		return this.tryWalk(path)?.inode !== undefined;
	}

	isDirectory(path: string): boolean {
		return this.tryWalk(path)?.inode?.kind === 'directory';
	}

	/** Returns the file's type without following a final symbolic link, or undefined on any error. */
	kindOf(path: string): Inode['kind'] | undefined {
		return this.tryWalk(path, path.endsWith('/'))?.inode?.kind;
	}

	/** Returns true if the user has the given permission on the file, like access(2). */
	canAccess(path: string, access: 'read' | 'write' | 'execute'): boolean {
		const resolved = this.tryWalk(path);
		if (!resolved?.inode) return false;
		const { inode, mount } = resolved;
		if (access === 'write' && isReadOnly(mount) && !isSpecial(inode)) return false;
		if (access === 'execute' && mount.isNoExec && inode.kind === 'file') return false;
		return isAllowed(this.userIn(mount), inode, access);
	}

	/** Returns true if both paths resolve to the same inode. */
	isSame(path: string, other: string): boolean {
		const inode = this.tryWalk(path)?.inode;
		return inode !== undefined && inode === this.tryWalk(other)?.inode;
	}

	/** Returns a file's metadata. Follows symbolic links unless `follow` is false. */
	stat(path: string, options: { follow?: boolean } = {}): Stat {
		const { inode } = this.find(path, options.follow ?? true);
		const { kind, mode, mtimeMs, uid, gid } = inode;
		const stat = { kind, inode: inode.number, mode, mtimeMs, uid, gid, size: 0, links: 1 };
		if (inode.kind === 'file') return { ...stat, size: byteLength(inode.content) };
		if (inode.kind === 'symlink') return { ...stat, size: byteLength(inode.target), target: inode.target };
		if (inode.kind !== 'directory') return stat;
		const subdirectories = [...inode.entries.values()].filter((entry) => entry.kind === 'directory');
		return { ...stat, size: 4096, links: 2 + subdirectories.length };
	}

	/** Returns the names in a directory, sorted by code unit, without '.' and '..'. */
	list(path: string): string[] {
		const resolved = this.find(path, true);
		if (resolved.inode.kind !== 'directory') throw new FileError('ENOTDIR', path);
		this.requireAccess(resolved, 'read', path);
		return [...resolved.inode.entries.keys()].sort(byCodeUnit);
	}

	read(path: string): string {
		return this.open(path).content;
	}

	/** Creates or overwrites a file, without checking for free space. */
	write(path: string, content: string, mode?: number): void {
		const file = this.open(path, { create: true });
		if (mode !== undefined && [0, file.uid].includes(this.user.uid)) file.mode = mode;
		this.setContent(file, content);
	}

	/** Like `write`, but throws ENOSPC if the disk is full. */
	save(path: string, content: string, mode?: number): void {
		this.requireSpace(path, content);
		this.write(path, content, mode);
	}

	/** Throws ENOSPC if the filesystem at `path` has no space for `content`. */
	requireSpace(path: string, content: string): void {
		const { filesystem } = this.tryWalk(path)?.mount.root ?? this;
		if (content !== '' && !filesystem.hasSpace(content.length)) throw new FileError('ENOSPC', path);
	}

	/** Returns true if another file can be created at this path without exceeding `LIMITS.disk`. */
	fits(path: string): boolean {
		return (this.tryWalk(path)?.mount.root ?? this).filesystem.fits(INODE_SIZE);
	}

	/**
	 * Creates a file whose content is generated on every read, like the files in /proc. Writing to it turns it into an
	 * ordinary file, unless `onWrite` is given.
	 * @param onWrite receives the written content instead of the file
	 */
	writeLive(path: string, content: () => string, mode: number, onWrite?: (content: string) => void): FileInode {
		const file = this.open(path, { create: true, mode });
		file.mode = mode;
		Object.defineProperty(file, 'content', {
			get: content,
			set:
				onWrite ??
				((value: string) => Object.defineProperty(file, 'content', { value, writable: true, enumerable: true })),
			configurable: true,
			enumerable: true
		});
		this.touchInode(file);
		return file;
	}

	append(path: string, text: string): void {
		const file = this.open(path, { create: true });
		this.setContent(file, file.content + text);
	}

	/**
	 * Opens a file and returns its inode, which stays valid after `unlink` or `rename`. Devices behave like /dev/null.
	 * @param options set `create` to open the file for writing instead of reading
	 */
	open(path: string, options: { create?: boolean; mode?: number } = {}): FileInode {
		const resolved = this.walk(path, true);
		const { inode } = resolved;
		if (!inode) {
			if (!options.create) throw new FileError('ENOENT', path);
			// A path with a trailing slash names a directory, so it can't be created as a file.
			if (path.endsWith('/')) throw new FileError('EISDIR', path);
			const head = this.newInode(resolved, options.mode ?? 0o644, path);
			return this.put(resolved, { kind: 'file', content: '', ...head });
		}
		if (inode.kind === 'directory') throw new FileError('EISDIR', path);
		if (options.create && inode.kind === 'file') requireWritable(resolved, path);
		this.requireAccess(resolved, options.create ? 'write' : 'read', path);
		if (inode.kind === 'socket') throw new FileError('ENXIO', path);
		if (inode.kind === 'file') return inode;
		return { ...inode, filesystem: new Filesystem(this.filesystem.clock), kind: 'file', content: '' };
	}

	setContent(file: FileInode, content: string): void {
		const added = content.length - file.content.length;
		file.content = content;
		file.writer = this.filesystem;
		this.touchInode(file);
		file.filesystem.grow(added);
	}

	mkdir(path: string, options: { parents?: boolean; mode?: number } = {}): void {
		if (path.length >= PATH_MAX) throw new FileError('ENAMETOOLONG', path);
		const make = (resolved: ResolvedPath, at: string): void => {
			const inherited = resolved.parent.inode.mode & SET_GROUP;
			const head = this.newInode(resolved, (options.mode ?? 0o755) | inherited, at);
			this.put(resolved, { kind: 'directory', entries: new Map<string, Inode>(), ...head });
		};
		if (!options.parents) return make(this.resolveNew(path), path);
		let made = '';
		for (const name of segments(normalPath(path))) {
			made += `/${name}`;
			const resolved = this.walk(made, true);
			if (!resolved.inode) make(resolved, made);
			else if (resolved.inode.kind !== 'directory') throw new FileError('ENOTDIR', path);
		}
	}

	rmdir(path: string): void {
		const resolved = this.find(path, false);
		if (resolved.inode.kind !== 'directory') throw new FileError('ENOTDIR', path);
		this.requireRemovable(resolved, path);
		if (resolved.inode.entries.size > 0) throw new FileError('ENOTEMPTY', path);
		this.remove(resolved);
	}

	unlink(path: string): void {
		const resolved = this.find(path, false);
		if (resolved.inode.kind === 'directory') throw new FileError('EISDIR', path);
		this.requireRemovable(resolved, path);
		this.remove(resolved);
	}

	/** Removes a file, or a directory and all its contents. */
	removeTree(path: string): void {
		if (this.find(path, false).inode.kind !== 'directory') return this.unlink(path);
		for (const name of this.list(path)) this.removeTree(`${path}/${name}`);
		this.rmdir(path);
	}

	/** Renames a file within one mount, like rename(2). It can replace an existing file or empty directory. */
	rename(from: string, to: string): void {
		const source = this.find(from, false);
		const target = this.walk(to, to.endsWith('/'));
		const { inode } = source;
		const existing = target.inode;
		if (existing === inode) return;
		if (source.parent.mount !== target.parent.mount) throw new FileError('EXDEV', to);
		if (inode.kind === 'directory' && `${normalPath(to)}/`.startsWith(`${normalPath(from)}/`))
			throw new FileError('EINVAL', to);
		this.requireRemovable(source, from);
		if (existing) {
			if (existing.kind === 'directory') {
				if (inode.kind !== 'directory') throw new FileError('EISDIR', to);
				if (existing.entries.size > 0) throw new FileError('ENOTEMPTY', to);
			} else if (inode.kind === 'directory') throw new FileError('ENOTDIR', to);
			this.requireRemovable({ ...target, inode: existing }, to);
		} else this.requireAccess(target.parent, 'write', to);
		this.put(target, inode);
		this.remove(source);
	}

	symlink(target: string, path: string): void {
		const resolved = this.resolveNew(path);
		this.put(resolved, { ...this.newInode(resolved, 0o777, path), kind: 'symlink', target });
	}

	makeSpecial(path: string, kind: 'device' | 'socket', mode: number): void {
		const resolved = this.resolveNew(path);
		this.put(resolved, { ...this.newInode(resolved, mode, path), kind });
	}

	/**
	 * Checks that the user may connect to the Unix socket at `path`, and returns an object that identifies the socket
	 * across mounts.
	 */
	socketAt(path: string): object {
		const resolved = this.find(path, true);
		this.requireAccess(resolved, 'write', path);
		if (resolved.inode.kind !== 'socket') throw new FileError('ECONNREFUSED', path);
		return resolved.inode;
	}

	chmod(path: string, mode: number): void {
		const resolved = this.find(path, true);
		requireWritable(resolved, path);
		if (!actsAsOwner(this.userIn(resolved.mount), resolved.inode)) throw new FileError('EPERM', path);
		resolved.inode.mode = mode & 0o7777;
	}

	/** Changes a file's owner or group. Omitted IDs are left unchanged. Changing the owner takes CAP_CHOWN. */
	chown(path: string, owner: Partial<Owner>, options: { follow?: boolean } = {}): void {
		const resolved = this.find(path, options.follow ?? true);
		requireWritable(resolved, path);
		const { inode, mount } = resolved;
		const { uid = inode.uid, gid = inode.gid } = owner;
		const user = this.userIn(mount);
		const isOwnChange = user.uid === inode.uid && uid === inode.uid && (gid === inode.gid || isInGroup(user, gid));
		if (!isOwnChange && !hasCapability(user, 'CHOWN')) throw new FileError('EPERM', path);
		Object.assign(inode, { uid, gid });
	}

	/** Sets the modification time (default: now). */
	touch(path: string, mtimeMs?: number): void {
		const resolved = this.find(path, true);
		if (!isSpecial(resolved.inode)) requireWritable(resolved, path);
		if (this.userIn(resolved.mount).uid !== resolved.inode.uid) this.requireAccess(resolved, 'write', path);
		this.touchInode(resolved.inode, mtimeMs);
	}

	/** Returns the path with all symbolic links resolved. */
	realPath(path: string): string {
		return `/${this.find(path, true).names.join('/')}`;
	}

	private with(changes: { user: Credentials } | { mounts: MountTree }): Files {
		return Object.assign(Object.create(Files.prototype) as Files, this, changes);
	}

	private userIn({ remote }: Mount): Credentials {
		return remote ? remote.userFor(this.user) : this.user;
	}

	private requireAccess({ inode, mount }: PathStep, access: 'read' | 'write' | 'execute', path: string): void {
		if (inode && !isAllowed(this.userIn(mount), inode, access)) throw new FileError('EACCES', path);
	}

	private requireRemovable({ inode, parent, mounts }: ResolvedPath & { inode: Inode }, path: string): void {
		requireWritable(parent, path);
		this.requireAccess(parent, 'write', path);
		const user = this.userIn(parent.mount);
		if (parent.inode.mode & STICKY && !actsAsOwner(user, inode) && !actsAsOwner(user, parent.inode))
			throw new FileError('EPERM', path);
		if (mounts) throw new FileError('EBUSY', path);
	}

	/** Checks that the user may create a file in the parent directory, and allocates its inode. */
	private newInode({ parent }: ResolvedPath, mode: number, path: string): InodeHead {
		requireWritable(parent, path);
		this.requireAccess(parent, 'write', path);
		const { uid, gid } = this.userIn(parent.mount);
		const { inode } = parent;
		return inode.filesystem.newInode(mode, { uid, gid: inode.mode & SET_GROUP ? inode.gid : gid });
	}

	private touchInode(inode: Inode, mtimeMs = this.filesystem.clock.wallMs): void {
		inode.mtimeMs = mtimeMs;
		inode.filesystem.revision++;
		this.changed.notifyAll();
		inode.filesystem.changed.notifyAll();
	}

	private find(path: string, follow: boolean): ResolvedPath & { inode: Inode } {
		const resolved = this.walk(path, follow || path.endsWith('/'));
		if (!resolved.inode) throw new FileError('ENOENT', path);
		return resolved as ResolvedPath & { inode: Inode };
	}

	private resolveNew(path: string): ResolvedPath {
		const resolved = this.walk(path, path.endsWith('/'));
		if (resolved.inode) throw new FileError('EEXIST', path);
		return resolved;
	}

	/** Like `walk`, but returns undefined instead of throwing a FileError. */
	private tryWalk(path: string, follow = true): ResolvedPath | undefined {
		try {
			return this.walk(path, follow, true);
		} catch (error) {
			if (error instanceof FileError) return undefined;
			throw error;
		}
	}

	/**
	 * Resolves a path, crossing mounts and checking permissions.
	 * @param allowsMissingParent if true, a missing parent directory doesn't throw. This avoids the cost of an exception.
	 */
	private walk(path: string, follow: boolean, allowsMissingParent = false): ResolvedPath {
		if (path.length >= PATH_MAX) throw new FileError('ENAMETOOLONG', path);
		spend(1 + path.length / 16);
		const top = this.mounts.mount!;
		const root = { inode: top.root as DirectoryInode, mount: top, mounts: this.mounts };
		const { user } = this;
		let links = 0;
		let ahead = segments(path);
		/** The index of the next path component to resolve. */
		let next = 0;
		let names: string[] = [];
		let directories: ResolvedPath['parent'][] = [root];
		while (next < ahead.length) {
			const name = ahead[next++]!;
			const isLast = next === ahead.length;
			if (name === '..') {
				if (names.pop() !== undefined) directories.pop();
				continue;
			}
			if (name.length > NAME_MAX) throw new FileError('ENAMETOOLONG', path);
			const parent = directories[directories.length - 1]!;
			const { remote } = parent.mount;
			if (!isAllowed(remote ? remote.userFor(user) : user, parent.inode, 'execute'))
				throw new FileError('EACCES', path);
			const mounts = parent.mounts?.child(name);
			const mount = mounts?.mount ?? parent.mount;
			const inode = mounts?.mount?.root ?? parent.inode.entries.get(name);
			mounts?.mount?.remote?.reach(path);
			if (inode?.kind === 'symlink' && (follow || !isLast)) {
				if (++links > LINKS_MAX) throw new FileError('ELOOP', path);
				if (inode.target.startsWith('/')) {
					names = [];
					directories = [root];
				}
				ahead = [...segments(inode.target), ...ahead.slice(next)];
				next = 0;
				continue;
			}
			names.push(name);
			if (isLast && path[path.length - 1] === '/' && inode && inode.kind !== 'directory')
				throw new FileError('ENOTDIR', path);
			if (isLast || (!inode && allowsMissingParent)) return { inode, mount, mounts, names, parent };
			if (!inode) throw new FileError('ENOENT', path);
			if (inode.kind !== 'directory') throw new FileError('ENOTDIR', path);
			directories.push({ inode, mount, mounts });
		}
		return { ...directories.at(-1)!, names, parent: directories.at(-2) ?? root };
	}

	private put<T extends Inode>({ parent, names }: ResolvedPath, inode: T): T {
		parent.inode.entries.set(names.at(-1)!, inode);
		this.touchInode(parent.inode);
		return inode;
	}

	private remove({ inode, parent, names }: ResolvedPath): void {
		parent.inode.entries.delete(names.at(-1)!);
		parent.inode.filesystem.invalidateCount();
		this.touchInode(parent.inode);
		if (inode?.kind === 'file') inode.onRemoved?.();
	}
}

function requireWritable({ mount }: PathStep, path: string): void {
	if (isReadOnly(mount)) throw new FileError('EROFS', path);
}

function actsAsOwner(user: Credentials, inode: Inode): boolean {
	return user.uid === inode.uid || hasCapability(user, 'FOWNER');
}

function isSpecial({ kind }: Inode): boolean {
	return kind === 'device' || kind === 'socket';
}

function byCodeUnit(a: string, b: string): number {
	return a < b ? -1 : a > b ? 1 : 0;
}
