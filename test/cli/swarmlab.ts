import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { resolve } from 'node:path';
import { vi } from 'vitest';
import { main } from '../../src/cli/main.ts';

/** Runs the CLI in this process, and captures its exit code and output. */
export async function swarmlab(...argv: string[]): Promise<{ code: number; stdout: string; stderr: string }> {
	const printed = { stdout: '', stderr: '' };
	const spies = (['stdout', 'stderr'] as const).map((name) =>
		vi.spyOn(process[name], 'write').mockImplementation((text) => {
			printed[name] += String(text);
			return true;
		})
	);
	try {
		return { code: await main(argv), ...printed };
	} finally {
		for (const spy of spies) spy.mockRestore();
	}
}

/** Runs the CLI in a subprocess, through the launcher script that a git clone uses. */
export function spawnSwarmlab(argv: readonly string[], cwd = '.'): SpawnSyncReturns<string> {
	return spawnSync(process.execPath, [resolve('src/cli/swarmlab.mjs'), ...argv], { cwd, encoding: 'utf8' });
}
