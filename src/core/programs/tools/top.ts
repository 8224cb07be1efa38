import { sleep } from '../../sim/process.ts';
import { Failure, gnuProgram } from '../common/options.ts';
import { kernelOf } from '../common/kernel.ts';

/** Imitates BusyBox's `top`, which Docker's examples use to keep a container running. CPU usage is always zero. */
export const top = gnuProgram(
	{ name: 'top', short: 'bn:d:', unsimulated: 'm H', help: 'Usage: top [-b] [-n COUNT] [-d SECONDS]' },
	function* (sys, options) {
		const [count, seconds] = [Number(options.value('n') ?? Infinity), Number(options.value('d') ?? 5)];
		if (!(count > 0 && seconds > 0)) throw new Failure('invalid number', 1);
		const terminal = options.has('b') ? undefined : sys.terminal(0);
		for (let round = 1; ; round++) {
			const { size, used } = kernelOf(sys).memory();
			const rows = (sys.machine.processes?.() ?? []).map(
				({ pid, command }) => `${String(pid).padStart(5)}     0 root     S     1624   0%   0   0% ${command}\n`
			);
			yield* sys.stdout.write(
				`${terminal ? '\x1b[H\x1b[J' : ''}Mem: ${Math.floor(used / 1024)}K used, ${Math.floor((size - used) / 1024)}K free, 0K shrd, 0K buff, 0K cached\n` +
					'CPU:   0% usr   0% sys   0% nic 100% idle   0% io   0% irq   0% sirq\n' +
					`  PID  PPID USER     STAT   VSZ %VSZ CPU %CPU COMMAND\n${rows.join('')}`
			);
			if (round >= count) return 0;
			yield* sleep(Math.max(100, Math.round(1000 * seconds)));
			if (terminal && sys.stdin.poll()?.includes('q')) return 0;
		}
	}
);
