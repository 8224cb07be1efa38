import type { Program } from '../../sim/sys.ts';
import { parseSignal, processesOf, sendSignal, signalKernelProcess } from '../../shell/process/processes.ts';

/** Imitates kill(1) of util-linux. In a shell, the `kill` builtin takes precedence. */
export const kill: Program = {
	name: 'kill',
	*run(sys) {
		const args = sys.argv.slice(1);
		let signal = parseSignal('TERM')!;
		if (args[0]?.startsWith('-')) {
			const text = args[0] === '-s' ? (args.splice(0, 1), args[0] ?? '') : args[0].slice(1);
			args.shift();
			const parsed = parseSignal(text);
			if (parsed === undefined) {
				yield* sys.stderr.write(`kill: unknown signal ${text}\n`);
				return 1;
			}
			signal = parsed;
		}
		let code = 0;
		for (const text of args) {
			const entry = processesOf(sys.machine).find(Number(text));
			if (Number(text) === 1 && sys.machine.signalFirst) {
				if (signal !== 0) sys.machine.signalFirst(signal);
			} else if (entry && signal !== 0) sendSignal(entry.proc, signal);
			else if (!entry && !(yield* signalKernelProcess(sys.machine, Number(text), signal))) {
				yield* sys.stderr.write(`kill: (${text}): No such process\n`);
				code = 1;
			}
		}
		return code;
	}
};
