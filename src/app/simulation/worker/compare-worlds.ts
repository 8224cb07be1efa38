// Runs "Compare with a solution" in the background. This module is loaded on demand.
import { compare } from '../../../core/lesson/compare/compare.ts';
import type { Difference, Visible } from '../../../core/lesson/compare/difference.ts';
import type { Host } from './host.ts';
import type { Pacer } from './pacer.ts';
import { runInBackground } from './test-copy.ts';

export function compareInBackground(visible: Visible, pacer: Pacer, host: Host): Promise<Difference[]> {
	return runInBackground(
		pacer.requireInstance(),
		(runner, machines, copyWorld) => compare({ runner, machines }, copyWorld, visible),
		pacer,
		host
	);
}
