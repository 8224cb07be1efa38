import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { resolve } from 'node:path';
import { vi } from 'vitest';
import { main } from '../../src/cli/main.ts';

/** Runs `swarmlab`. */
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

/** Runs `swarmlab` in a subprocess, the same way as in a clone. */
export function spawnSwarmlab(argv: readonly string[], cwd = '.'): SpawnSyncReturns<string> {
	return spawnSync(process.execPath, [resolve('src/cli/swarmlab.mjs'), ...argv], { cwd, encoding: 'utf8' });
}
