import { Failure, plainProgram } from '../../programs/common/options.ts';
import type { Process } from '../../sim/process.ts';
import type { Program, Sys } from '../../sim/sys.ts';
import type { UnitManager } from './manager.ts';

/** Starts a shutdown target such as `reboot.target`. Returns undefined for any other unit. */
export function powerTarget(sys: Sys, unit: string): Process<number> | undefined {
	const alias = unit.replace('runlevel0', 'poweroff').replace('runlevel6', 'reboot');
	const name = /^(poweroff|halt|reboot)\.target$/.exec(alias)?.[1];
	return name === undefined ? undefined : sys.machine.program(name)!.run(sys);
}

/** Implements `telinit`, and `init` when run as a command. Source: telinit(8) of systemd 252. */
export function telinit(manager: UnitManager, name: string): Program {
	return plainProgram(name, function* (sys) {
		const levels = sys.argv.slice(1).filter((word) => word !== '--no-wall');
		const [level = ''] = levels;
		if (levels.length === 1 && /^[0-6sSqQuU]$|^--help$/.test(level)) {
			const shutdown = powerTarget(sys, `runlevel${level}.target`);
			if (shutdown) return yield* shutdown;
			if (/[qu]/i.test(level)) manager.readUnits();
			// Runlevels 2 to 5 are no-ops, because their services are already running.
			else if (!/[2-5]/.test(level))
				throw new Failure(`swarmlab does not simulate ${level}; use 0 for poweroff, or 6 for reboot`, 1);
			return 0;
		}
		const wrongLevel = level.length === 1 ? `Unknown command '${level}'.` : 'Expected single character argument.';
		yield* sys.stderr.write(
			`${[`${name}: required argument missing.`, wrongLevel][levels.length] ?? 'Too many arguments.'}\n`
		);
		return 1;
	});
}
