import { FileError } from '../../sim/fs/files.ts';
import { parseDate } from '../system/date.ts';
import { absolute } from '../common/input.ts';
import { Failure, gnuProgram, quoteName } from '../common/options.ts';

export const touch = gnuProgram(
	{
		name: 'touch',
		short: 'acmd:',
		long: { 'no-create': 'c', date: 'd' },
		unsimulated: 'f h r t reference time no-dereference',
		help: 'Usage: touch [OPTION]... FILE...'
	},
	function* (sys, options) {
		if (options.operands.length === 0)
			throw new Failure("missing file operand\nTry 'touch --help' for more information.", 1);
		const date = options.value('d');
		const ms = date === undefined ? undefined : parseDate(date, sys.machine.sim.wallMs);
		if (date !== undefined && ms === undefined) throw new Failure(`invalid date format ‘${date}’`, 1);
		let code = 0;
		for (const name of options.operands) {
			try {
				const path = absolute(sys, name);
				if (!sys.machine.files.exists(path)) {
					if (options.has('c')) continue;
					sys.machine.files.open(path, { create: true });
				}
				// -a alone only changes the access time, which isn't simulated.
				if (!options.has('a') || options.has('m')) sys.machine.files.touch(path, ms);
			} catch (error) {
				if (!(error instanceof FileError)) throw error;
				const subject = sys.machine.hasBusybox ? name : `cannot touch ${quoteName(name)}`;
				yield* sys.stderr.write(`touch: ${subject}: ${error.text}\n`);
				code = 1;
			}
		}
		return code;
	}
);
