import { diagnoseHang } from '../../../core/view/diagnosis/hangs.ts';
import type { WorldApi } from './world-api.ts';

/**
 * A command is assumed to run forever once it has exceeded its explicit sleeps and timeouts by this much virtual time.
 */
const MAX_RUNTIME_MS = 3_600_000;
const UNIT_MS: Readonly<Record<string, number>> = { '': 1000, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/** Returns the total duration of all `sleep` and `timeout` commands in a command line. */
function explicitWaitMs(line: string): number {
	const waits = [...line.matchAll(/\b(?:sleep|timeout) +(\d+(?:\.\d+)?)([smhd]?)\b/g)];
	return waits.reduce((sum, [, count, unit]) => sum + Number(count) * UNIT_MS[unit!]!, 0);
}

/**
 * Returns true if a running command will finish without further input. The simulation then keeps running even if the
 * user is away.
 * @param isAwaited true if a script is waiting for a result. Scripts can't press keys, so the check is more lenient.
 */
export function hasFinishingCommand(world: WorldApi, isAwaited: boolean): boolean {
	const { view, sim } = world;
	return view.commands.some((command) => {
		if (command.code !== undefined || /\bsleep +inf/.test(command.line)) return false;
		const age = sim.now - command.at;
		const named = explicitWaitMs(command.line);
		const isRead = !isAwaited && world.terminal(command.machine).isRead();
		const hang = diagnoseHang(view, command, sim.now, isRead);
		const hasTimeout = /\btimeout +\d/.test(command.line);
		const mayEnd = hasTimeout || (hang ? hang.kind === 'slow' || hang.kind === 'leader' : !isRead);
		const isInTime = age < named + MAX_RUNTIME_MS;
		return isAwaited ? mayEnd || isInTime : mayEnd && isInTime;
	});
}
