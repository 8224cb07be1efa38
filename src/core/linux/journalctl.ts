import { SHORT_WEEKDAYS } from '../formats/calendar.ts';
import type { Program } from '../sim/sys.ts';
import { diagnosticsModule } from './diagnostics/lazy.ts';
import type { Journal } from './journal.ts';
import type { SystemdStyle } from './systemd/systemd-style.ts';

export function journalctlProgram(journal: Journal, style: SystemdStyle): Program {
	return {
		name: 'journalctl',
		*run(sys) {
			return yield* (yield* diagnosticsModule.load()).journalctl(journal, style).run(sys);
		}
	};
}

/** Formats a time like systemd, e.g. 'Fri 2026-11-20 09:00:00 UTC'. */
export function dayTime(ms: number): string {
	const at = new Date(ms);
	return `${SHORT_WEEKDAYS[at.getUTCDay()]!} ${at.toISOString().slice(0, 19).replace('T', ' ')} UTC`;
}
