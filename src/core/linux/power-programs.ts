import type { Process } from '../sim/process.ts';
import type { Scope } from '../sim/scope.ts';
import type { Timer } from '../sim/sim.ts';
import type { Program, Sys } from '../sim/sys.ts';
import { dayTime } from './journalctl.ts';

/** Lets programs power off or reboot their machine. */
export interface PowerControl {
	/** The scope that ends when the machine is powered off. */
	readonly scope: Scope;
	/** Stops Docker gracefully, and then powers off or reboots. */
	shutDown(restarts: boolean): void;
	/** Powers off or reboots immediately, without stopping services. */
	cut(restarts: boolean): void;
}

const MINUTE_MS = 60_000;

/**
 * Creates `poweroff`, `halt`, `reboot` and `shutdown`. Source: systemd's systemctl-compat-shutdown.c and
 * systemctl-compat-halt.c.
 */
export function powerPrograms(power: PowerControl): Program[] {
	let planned: Timer | undefined;
	const atOnce = (name: string, restarts: boolean): Program => ({
		name,
		*run(sys): Process<number> {
			const isForced = sys.argv.slice(1).some((word) => word === '--force' || /^-\w*f/.test(word));
			if (isForced) power.cut(restarts);
			else power.shutDown(restarts);
			return 0;
		}
	});
	const shutdown: Program = {
		name: 'shutdown',
		*run(sys): Process<number> {
			const options = sys.argv.slice(1).filter((word) => word.startsWith('-'));
			const [time = '+1'] = sys.argv.slice(1).filter((word) => !word.startsWith('-'));
			const has = (letter: string): boolean => options.some((word) => /^-\w/.test(word) && word.includes(letter));
			if (has('c')) {
				planned?.cancel();
				return 0;
			}
			const restarts = has('r') || options.includes('--reboot');
			const delayMs = delayOf(time, sys);
			if (delayMs === undefined) {
				yield* sys.stderr.write(`Failed to parse time specification: ${time}\n`);
				return 1;
			}
			planned?.cancel();
			if (delayMs === 0) {
				power.shutDown(restarts);
				return 0;
			}
			planned = power.scope.after(delayMs, () => power.shutDown(restarts));
			const at = dayTime(sys.machine.sim.wallMs + delayMs);
			yield* sys.stderr.write(
				`${restarts ? 'Reboot' : 'Shutdown'} scheduled for ${at}, use 'shutdown -c' to cancel.\n`
			);
			return 0;
		}
	};
	return [atOnce('poweroff', false), atOnce('halt', false), atOnce('reboot', true), shutdown].map(withHelp);
}

/** Wraps a program so that `--help` prints its usage instead of shutting the machine down. */
function withHelp(program: Program): Program {
	const { name } = program;
	return {
		name,
		*run(sys) {
			if (!sys.argv.includes('--help')) return yield* program.run(sys);
			yield* sys.stdout.write(`${name} ${name === 'shutdown' ? '[-h|-r|-c] [TIME]' : '[-f]'}\n`);
			return 0;
		}
	};
}

/**
 * Converts shutdown's time argument (`now`, `+5`, `5` or `23:30`) to a delay in ms. Returns undefined if it's invalid.
 */
function delayOf(time: string, sys: Sys): number | undefined {
	if (time === 'now') return 0;
	const minutes = /^\+?(\d{1,6})$/.exec(time);
	if (minutes) return Number(minutes[1]) * MINUTE_MS;
	const [, hour, minute] = /^([01]?\d|2[0-3]):([0-5]\d)$/.exec(time) ?? [];
	if (hour === undefined || minute === undefined) return undefined;
	const dayMs = 24 * 60 * MINUTE_MS;
	const now = sys.machine.sim.wallMs % dayMs;
	return ((Number(hour) * 60 + Number(minute)) * MINUTE_MS - now + dayMs) % dayMs;
}
