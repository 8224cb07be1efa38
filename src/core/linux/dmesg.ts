import { gnuProgram } from '../programs/common/options.ts';
import { SHORT_WEEKDAYS } from '../formats/calendar.ts';
import type { Program } from '../sim/sys.ts';
import { syslogTime, type Journal } from './journal.ts';

/** Implements util-linux's `dmesg`. */
export function dmesgProgram(journal: Journal): Program {
	return gnuProgram(
		{
			name: 'dmesg',
			short: 'TtkP',
			long: { ctime: 'T', notime: 't', kernel: 'k', nopager: 'P' },
			unsimulated: 'w W H e l x c C L follow human reltime level decode clear read-clear color since until time-format',
			help: 'Usage: dmesg [options]'
		},
		function* (sys, options) {
			for (const { ms, message } of journal.kernelLog()) {
				const time = options.has('T') ? ctime(ms) : ((ms - journal.bootMs) / 1000).toFixed(6).padStart(12);
				yield* sys.stdout.write(options.has('t') ? `${message}\n` : `[${time}] ${message}\n`);
			}
			return 0;
		}
	);
}

/** Formats a time like ctime(3), e.g. 'Wed Jun 10 09:00:46 2026'. */
function ctime(ms: number): string {
	const at = new Date(ms);
	return `${SHORT_WEEKDAYS[at.getUTCDay()]!} ${syslogTime(ms)} ${at.getUTCFullYear()}`;
}
