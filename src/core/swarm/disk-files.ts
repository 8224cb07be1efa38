import { base64, fromBase64 } from '../formats/base64.ts';
import { FileError, type Files } from '../sim/fs/files.ts';
import type { FileInode } from '../sim/fs/filesystem.ts';
import { createSwarmDisk, type SwarmDisk } from './disk.ts';
import { rethrowBug } from '../sim/invariant.ts';

const ROOT = '/var/lib/docker/swarm';

const hasNode = ({ node }: SwarmDisk): boolean => node !== undefined;
const hasCertificate = ({ node }: SwarmDisk): boolean => Boolean(node?.nodeId);

interface StateFile {
	path: string;
	mode: number;
	/** Returns true if the file should exist in the current state. */
	shouldExist(disk: SwarmDisk): boolean;
	/** Generates the file's content from the current state. */
	text(disk: SwarmDisk): string;
	/**
	 * Restores state from the file's content when the daemon starts. `text` is '' if the file is missing.
	 * @throws Error if the content is corrupt
	 */
	restore?(disk: SwarmDisk, text: string): void;
}

/**
 * The files in which a real daemon stores its swarm state. The key, Raft log and task database contain our own state as
 * base64-encoded JSON, which looks encrypted.
 *
 * Sources: swarmkit ca/config.go, raft/storage; moby daemon/cluster.
 */
const STATE_FILES: readonly StateFile[] = [
	{
		path: 'docker-state.json',
		mode: 0o600,
		shouldExist: hasNode,
		text: ({ node }) =>
			JSON.stringify({
				LocalAddr: '',
				RemoteAddr: node!.joinAddrs[0] ?? '',
				ListenAddr: node!.listenAddr,
				AdvertiseAddr: node!.advertiseAddr,
				DataPathAddr: node!.dataPathAddr ?? '',
				DefaultAddressPool: null,
				SubnetSize: 0,
				DataPathPort: 0,
				JoinInProgress: node!.nodeId === ''
			}),
		restore(disk, text) {
			if (text === '') delete disk.node;
		}
	},
	{
		path: 'state.json',
		mode: 0o600,
		shouldExist: hasNode,
		text: ({ node }) => JSON.stringify(node!.remotes.map(({ nodeId, addr }) => ({ node_id: nodeId, addr })))
	},
	{
		path: 'certificates/swarm-node.crt',
		mode: 0o644,
		shouldExist: hasCertificate,
		text: ({ certificate }) => certificate ?? '',
		restore(disk, text) {
			if (text !== '') disk.certificate = text;
		}
	},
	{
		path: 'certificates/swarm-node.key',
		mode: 0o600,
		shouldExist: hasCertificate,
		text: ({ node }) => pem(node!.lockKey === undefined ? 'PRIVATE KEY' : 'ENCRYPTED PRIVATE KEY', pack(node)),
		restore(disk, text) {
			if (text === '') delete disk.node;
			else disk.node = unpack(unpem(text)) as NonNullable<SwarmDisk['node']>;
		}
	},
	{
		path: 'certificates/swarm-root-ca.crt',
		mode: 0o644,
		shouldExist: hasCertificate,
		text: ({ node }) => node!.rootCertificate ?? pem('CERTIFICATE', pack(node!.rootDigest))
	},
	{
		path: 'raft/wal-v3-encrypted/0000000000000000-0000000000000000.wal',
		mode: 0o600,
		shouldExist: ({ raft }) => raft !== undefined,
		text: ({ raft }) => pack(raft),
		restore(disk, text) {
			if (text === '') delete disk.raft;
			else disk.raft = unpack(text) as NonNullable<SwarmDisk['raft']>;
		}
	},
	{
		path: 'worker/tasks.db',
		mode: 0o644,
		shouldExist: hasCertificate,
		text: ({ tasks }) => pack(tasks),
		restore(disk, text) {
			disk.tasks = text === '' ? {} : (unpack(text) as SwarmDisk['tasks']);
		}
	}
];

const DIRECTORIES: readonly (readonly [string, number])[] = [
	['certificates', 0o755],
	['raft', 0o700],
	['raft/snap-v3-encrypted', 0o700],
	['raft/wal-v3-encrypted', 0o700],
	['worker', 0o755]
];

/**
 * Exposes a SwarmDisk as files under /var/lib/docker/swarm, so that users can back it up, delete it and restore it. The
 * files mirror the current state, and are read back when the daemon starts.
 */
export class DiskFiles {
	/** The files whose content is generated from the current state, by path. */
	private readonly live = new Map<string, FileInode>();

	constructor(
		private readonly files: Files,
		private readonly disk: SwarmDisk,
		/** Called when the Raft log file is deleted. */
		private readonly onLogRemoved = () => {}
	) {}

	/** Updates the state from any files that were replaced or deleted. Called when the daemon starts. */
	load(): void {
		delete this.disk.isLogDamaged;
		try {
			this.files.mkdir(ROOT, { parents: true, mode: 0o700 });
		} catch (error) {
			// Ignore file errors, because the directory is only needed in a swarm.
			if (!(error instanceof FileError)) throw error;
		}
		for (const stateFile of STATE_FILES) {
			const path = `${ROOT}/${stateFile.path}`;
			const inode = this.live.get(path);
			const found = this.files.exists(path) ? this.files.open(path) : undefined;
			if (found === inode && (!found || isGenerated(found))) continue;
			// Freeze the old file's content, since the file may still exist under another name.
			if (inode) this.files.setContent(inode, inode.content);
			this.live.delete(path);
			try {
				stateFile.restore?.(this.disk, found?.content ?? '');
			} catch (error) {
				rethrowBug(error);
				// Treat a corrupt file as missing. A corrupt Raft log also prevents the manager from starting.
				stateFile.restore?.(this.disk, '');
				if (path.endsWith('.wal')) this.disk.isLogDamaged = true;
			}
		}
		if (!this.disk.node) Object.assign(this.disk, { ...createSwarmDisk(), raft: undefined });
		if (!this.disk.raft) delete this.disk.raft;
		this.sync();
	}

	/** Creates and removes files to match the current state. Files that the user deleted aren't recreated. */
	sync(): void {
		const { files, disk, live } = this;
		for (const stateFile of STATE_FILES) {
			const path = `${ROOT}/${stateFile.path}`;
			const shouldExist = stateFile.shouldExist(disk);
			if (shouldExist === live.has(path)) continue;
			if (shouldExist) {
				this.makeDirectories(disk);
				const file = files.writeLive(
					path,
					() => (stateFile.shouldExist(disk) ? stateFile.text(disk) : ''),
					stateFile.mode
				);
				if (path.endsWith('.wal')) file.onRemoved = this.onLogRemoved;
				live.set(path, file);
			} else {
				live.delete(path);
				if (files.exists(path)) files.unlink(path);
			}
		}
	}

	/** Removes all files. Called when the node leaves the swarm. */
	clear(): void {
		this.live.clear();
		removeAll(this.files, ROOT);
		this.files.mkdir(ROOT, { parents: true, mode: 0o700 });
	}

	private makeDirectories(disk: SwarmDisk): void {
		this.files.mkdir(ROOT, { parents: true, mode: 0o700 });
		for (const [name, mode] of DIRECTORIES) {
			if (name.startsWith('raft') && !disk.raft) continue;
			this.files.mkdir(`${ROOT}/${name}`, { parents: true, mode });
		}
	}
}

/**
 * Returns true if the file's content is still generated, and hasn't been overwritten by a command like `cp` or `tar
 * -x`.
 */
function isGenerated(file: FileInode): boolean {
	return Object.getOwnPropertyDescriptor(file, 'content')?.get !== undefined;
}

function removeAll(files: Files, path: string): void {
	if (!files.exists(path)) return;
	if (!files.isDirectory(path)) {
		files.unlink(path);
		return;
	}
	for (const name of files.list(path)) removeAll(files, `${path}/${name}`);
	files.rmdir(path);
}

/** Serialises a value as base64-encoded JSON. */
function pack(value: unknown): string {
	return base64(JSON.stringify(value));
}

function unpack(text: string): unknown {
	return JSON.parse(fromBase64(text));
}

function pem(kind: string, body: string): string {
	return `-----BEGIN ${kind}-----\n${(body.match(/.{1,64}/g) ?? []).join('\n')}\n-----END ${kind}-----\n`;
}

function unpem(text: string): string {
	return text.replace(/-----[A-Z ]+-----/g, '').replace(/\s/g, '');
}
