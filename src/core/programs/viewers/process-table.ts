import { accountNames } from '../../formats/accounts.ts';
import { self, type Process } from '../../sim/process.ts';
import type { KernelProcess, MachineApi } from '../../sim/sys.ts';
import { processesOf, sendSignal } from '../../shell/process/processes.ts';

export type ProcessRow = Required<Omit<KernelProcess, 'signal'>> & Pick<KernelProcess, 'signal'> & { user: string };

/**
 * Returns all visible processes, sorted by PID. It merges the shells' processes with the kernel's list of daemons and
 * containers.
 */
export function* processTable(machine: MachineApi): Process<ProcessRow[]> {
	const { sim, kernel } = machine;
	const caller = yield* self();
	const others = kernel ? yield* kernel.processes() : [];
	const started = processesOf(machine);
	const ofShells = started.all().map(({ pid, parentPid, command, terminal, startedAt, proc }): KernelProcess => ({
		pid,
		parent: machine.processes && !started.find(parentPid) ? 1 : parentPid,
		command,
		terminal,
		uid: machine.user?.uid ?? 0,
		state: proc === caller ? (terminal === '?' ? 'R' : 'R+') : command === '-bash' ? 'Ss' : 'S',
		startedMs: sim.wallMs - sim.now + startedAt,
		signal: (signal) => sendSignal(proc, signal)
	}));
	const userOf = accountNames(machine.files, 'passwd');
	const usual = {
		parent: 1,
		terminal: '?',
		state: 'Ss',
		startedMs: sim.wallMs - (kernel?.upMs() ?? 0),
		rss: 3848,
		vsz: 7196
	};
	return [...others, ...ofShells]
		.map(({ uid = 0, ...row }): ProcessRow => {
			const command = row.command.replace(/\p{Cc}/gu, ' ');
			const name = command
				.trim()
				.split(/[ :]/)[0]!
				.replace(/^-|^.*\//, '')
				.slice(0, 15);
			return { ...usual, uid, user: userOf(uid) ?? String(uid || 'root'), name, ...row, command };
		})
		.sort((a, b) => a.pid - b.pid);
}
