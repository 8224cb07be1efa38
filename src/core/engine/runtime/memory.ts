import type { Filesystem } from '../../sim/fs/filesystem.ts';
import type { Proc } from '../../sim/process.ts';

/** Approximate memory used by the kernel, systemd and Docker. */
const SYSTEM_BYTES = 300_000_000;

/** A process killed by the OOM killer, and its memory usage. */
export interface OomKill {
	readonly proc: Proc;
	readonly bytes: number;
	/** True if the whole machine ran out of memory, false if the container reached its limit. */
	readonly isGlobal: boolean;
}

/** The memory of one machine, which its containers share. There's no swap. */
export class MachineMemory {
	readonly groups = new Set<MemoryGroup>();
	/** Bytes used by all containers. */
	used = 0;

	/** Bytes available to containers, after system overhead. */
	readonly size: number;

	constructor(private readonly bytes: number) {
		this.size = bytes - Math.min(SYSTEM_BYTES, bytes / 4);
	}

	/** Returns total and used bytes including system overhead, for `free`. */
	usage(): { size: number; used: number } {
		return { size: this.bytes, used: this.bytes - this.size + this.used };
	}

	/** Kills the largest processes until usage is within the machine's memory. */
	reclaim(): void {
		while (this.used > this.size) {
			const fullest = [...this.groups].reduce((a, b) => (b.largest().bytes > a.largest().bytes ? b : a));
			if (!fullest.killLargest({ isGlobal: true })) return;
		}
	}
}

/** A container's memory cgroup. Source: Linux, mm/oom_kill.c and admin-guide/cgroup-v2.rst. */
export class MemoryGroup {
	/** Called just before the OOM killer kills a process in this group. */
	onOutOfMemory: ((kill: OomKill) => void) | undefined;
	private readonly held = new Map<Proc, number>();
	private readonly filesystems: Filesystem[] = [];
	private counted = 0;

	/**
	 * @param limit the limit in bytes, or 0 for no limit
	 * @param first returns the main process, which is killed if no process has reported any usage
	 */
	constructor(
		private readonly machine: MachineMemory,
		public limit: number,
		private readonly first: () => Proc | undefined
	) {
		machine.groups.add(this);
	}

	/** Bytes used by the group's processes and tmpfs mounts. */
	get used(): number {
		const inFiles = this.filesystems.reduce((sum, filesystem) => sum + filesystem.used, 0);
		return [...this.held.values()].reduce((sum, bytes) => sum + bytes, inFiles);
	}

	/** The number of processes that have reported their memory usage. */
	get holders(): number {
		return this.held.size;
	}

	/** Sets a process's memory usage. This may trigger an OOM kill of any process. */
	setUsage(proc: Proc, bytes: number): void {
		if (proc.isOver) return;
		if (!this.held.has(proc)) proc.onExit(() => this.release(proc));
		this.held.set(proc, bytes);
		this.enforce();
	}

	/** Raises a process's memory usage to `bytes` if it's currently lower. */
	raiseUsage(proc: Proc, bytes: number): void {
		if (bytes > (this.held.get(proc) ?? 0)) this.setUsage(proc, bytes);
	}

	/** Counts the files in a tmpfs towards this group's usage. */
	addTmpfs(filesystem: Filesystem): void {
		this.filesystems.push(filesystem);
		filesystem.onGrown = () => this.enforce();
	}

	setLimit(bytes: number): void {
		this.limit = bytes;
		this.enforce();
	}

	/** Kills processes until both the container and the machine are within their memory limits. */
	private enforce(): void {
		this.count();
		while (this.limit > 0 && this.counted > this.limit) if (!this.killLargest({ isGlobal: false })) break;
		this.machine.reclaim();
	}

	largest(): { proc: Proc | undefined; bytes: number } {
		let largest = { proc: this.first(), bytes: 0 };
		for (const [proc, bytes] of this.held) if (bytes > largest.bytes) largest = { proc, bytes };
		return largest;
	}

	/** Kills the process that uses the most memory. Returns true if this freed any. */
	killLargest({ isGlobal }: Pick<OomKill, 'isGlobal'>): boolean {
		const { proc, bytes } = this.largest();
		if (!proc) return false;
		// Report the usage without the excess, because that part was never allocated.
		const excess = isGlobal ? this.machine.used - this.machine.size : this.counted - this.limit;
		this.onOutOfMemory?.({ proc, bytes: Math.max(0, bytes - excess), isGlobal });
		this.release(proc);
		proc.kill('SIGKILL');
		return bytes > 0;
	}

	/** Releases all memory when the container exits. */
	end(): void {
		this.held.clear();
		for (const filesystem of this.filesystems.splice(0)) filesystem.onGrown = undefined;
		this.count();
		this.machine.groups.delete(this);
	}

	private release(proc: Proc): void {
		this.held.delete(proc);
		this.count();
	}

	private count(): void {
		const { used } = this;
		this.machine.used += used - this.counted;
		this.counted = used;
	}
}
