import type { Filesystem } from '../../sim/fs/filesystem.ts';
import type { Proc } from '../../sim/process.ts';

/** About what the kernel, systemd and Docker take. */
const SYSTEM_BYTES = 300_000_000;

/** A process that the kernel kills, and what it held. */
export interface OomKill {
	readonly proc: Proc;
	readonly bytes: number;
	/** The machine ran out of memory. Otherwise, the container reached its limit. */
	readonly isGlobal: boolean;
}

/** The memory of one machine, which its containers share. There's no swap. */
export class MachineMemory {
	readonly groups = new Set<MemoryGroup>();
	/** What all groups hold. */
	used = 0;

	/** What's left for containers. */
	readonly size: number;

	constructor(private readonly bytes: number) {
		this.size = bytes - Math.min(SYSTEM_BYTES, bytes / 4);
	}

	/** As `free` shows it. */
	usage(): { size: number; used: number } {
		return { size: this.bytes, used: this.bytes - this.size + this.used };
	}

	/** Kills the largest processes until the rest fits. */
	makeRoom(): void {
		while (this.used > this.size) {
			const fullest = [...this.groups].reduce((a, b) => (b.largest().bytes > a.largest().bytes ? b : a));
			if (!fullest.killLargest({ isGlobal: true })) return;
		}
	}
}

/** The memory of one container: its cgroup. Source: Linux, mm/oom_kill.c and admin-guide/cgroup-v2.rst. */
export class MemoryGroup {
	/** Told before the kernel kills one of its processes. */
	onOutOfMemory: ((kill: OomKill) => void) | undefined;
	private readonly held = new Map<Proc, number>();
	private readonly filesystems: Filesystem[] = [];
	private counted = 0;

	/**
	 * @param limit bytes; 0 for none
	 * @param first the process that goes when no other one holds anything
	 */
	constructor(
		private readonly machine: MachineMemory,
		public limit: number,
		private readonly first: () => Proc | undefined
	) {
		machine.groups.add(this);
	}

	/** Bytes that its processes have said they hold, and those in its tmpfs mounts. */
	get used(): number {
		const inFiles = this.filesystems.reduce((sum, filesystem) => sum + filesystem.used, 0);
		return [...this.held.values()].reduce((sum, bytes) => sum + bytes, inFiles);
	}

	/** How many of its processes have said what they hold. */
	get holders(): number {
		return this.held.size;
	}

	/** What a process holds from now on. It may get SIGKILL for it, or another process may. */
	hold(proc: Proc, bytes: number): void {
		if (proc.isOver) return;
		if (!this.held.has(proc)) proc.onExit(() => this.release(proc));
		this.held.set(proc, bytes);
		this.enforce();
	}

	/** The same for a process that only tells when it grows. */
	holdAtLeast(proc: Proc, bytes: number): void {
		if (bytes > (this.held.get(proc) ?? 0)) this.hold(proc, bytes);
	}

	/** The files of a tmpfs count as the container's memory. */
	addTmpfs(filesystem: Filesystem): void {
		this.filesystems.push(filesystem);
		filesystem.onGrown = () => this.enforce();
	}

	setLimit(bytes: number): void {
		this.limit = bytes;
		this.enforce();
	}

	/** Kills processes until the container is within its limit, and the machine within its memory. */
	private enforce(): void {
		this.count();
		while (this.limit > 0 && this.counted > this.limit) if (!this.killLargest({ isGlobal: false })) break;
		this.machine.makeRoom();
	}

	largest(): { proc: Proc | undefined; bytes: number } {
		let largest = { proc: this.first(), bytes: 0 };
		for (const [proc, bytes] of this.held) if (bytes > largest.bytes) largest = { proc, bytes };
		return largest;
	}

	/** @returns whether that has freed anything */
	killLargest({ isGlobal }: Pick<OomKill, 'isGlobal'>): boolean {
		const { proc, bytes } = this.largest();
		if (!proc) return false;
		// It never got the part that didn't fit.
		const excess = isGlobal ? this.machine.used - this.machine.size : this.counted - this.limit;
		this.onOutOfMemory?.({ proc, bytes: Math.max(0, bytes - excess), isGlobal });
		this.release(proc);
		proc.kill('SIGKILL');
		return bytes > 0;
	}

	/** The container has ended. */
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
