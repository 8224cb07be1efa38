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
