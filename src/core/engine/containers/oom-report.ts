import type { ContainerInstance } from '../runtime/container-instance.ts';
import type { OomKill } from '../runtime/memory.ts';

/** The kernel truncates process names to this length. */
const NAME_LENGTH = 15;

/**
 * Returns the last two lines of the kernel's OOM kill report. Only anon-rss is simulated; the other sizes are derived
 * from it or zero. Source: Linux, mm/oom_kill.c.
 */
export function oomReport(
	{ proc, bytes, isGlobal }: OomKill,
	instance: ContainerInstance,
	id: string,
	cgroups: number
): string[] {
	const row = instance.processes.findLast(({ argv }) => argv[0] === proc.name) ?? instance.processes[0];
	const [pid, uid] = [row?.pid ?? instance.pid, row?.user.uid ?? 0];
	const name = (row?.argv[0] ?? proc.name).replace(/^.*\//, '').slice(0, NAME_LENGTH);
	const [slice, cpuset] = cgroups === 2 ? ['system.slice', `docker-${id}.scope`] : ['docker', id];
	const group = `/${slice}/${cpuset}`;
	const [constraint, full, title] = isGlobal
		? ['NONE', 'global_oom', 'Out of memory']
		: ['MEMCG', `oom_memcg=${group}`, 'Memory cgroup out of memory'];
	const kB = Math.round(bytes / 1024);
	return [
		`oom-kill:constraint=CONSTRAINT_${constraint},nodemask=(null),cpuset=${cpuset},mems_allowed=0,${full},task_memcg=${group},task=${name},pid=${pid},uid=${uid}`,
		`${title}: Killed process ${pid} (${name}) total-vm:${kB}kB, anon-rss:${kB}kB, file-rss:0kB, shmem-rss:0kB, UID:${uid} pgtables:${Math.ceil(kB / 512)}kB oom_score_adj:0`
	];
}
