import type { Program } from '../../sim/sys.ts';
import { processesOf } from '../../shell/process/processes.ts';

/** Imitates `ps` of BusyBox 1.35, which lists all of the container's processes. */
export const ps: Program = {
	name: 'ps',
	*run(sys) {
		const { machine } = sys;
		const known = machine.processes?.() ?? [];
		const last = Math.max(0, ...known.map(({ pid }) => pid));
		const started = processesOf(machine)
			.all()
			.map(({ command }, i) => ({ pid: last + 1 + i, user: machine.user, command }));
		const rows = [...known, ...started].map(
			({ pid, user, command }) =>
				`${String(pid).padStart(5)} ${String(user?.name ?? user?.uid ?? 'root')
					.slice(0, 8)
					.padEnd(8)} ${command}\n`
		);
		yield* sys.stdout.write(`PID   USER     COMMAND\n${rows.join('')}`);
		return 0;
	}
};
