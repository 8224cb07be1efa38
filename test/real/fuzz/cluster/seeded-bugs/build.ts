import { join, sep } from 'node:path';
import type { Plugin } from 'vite';
import { bundle } from '../../../../support/bundle.ts';
import { SEEDED_BUGS, type SeededBug } from './bugs.ts';
import type * as entry from './entry.ts';

/** The global variable that holds the name of the active bug. */
const SWITCH = 'globalThis.swarmlabSeededBug';

export type Simulation = typeof entry;

export interface BuggySimulation extends Simulation {
	/** Enables one bug and disables all others. */
	switchOn(bug: SeededBug | undefined): void;
}

/**
 * Bundles the simulation with a runtime switch for each seeded bug. The source files aren't modified.
 * @throws Error if the line that a bug replaces no longer exists
 */
export async function buildBuggySimulation(): Promise<BuggySimulation> {
	const found = new Set<SeededBug>();
	const { file, remove } = await bundle(join(import.meta.dirname, 'entry.ts'), [switches(found)]);
	try {
		const missing = SEEDED_BUGS.filter((bug) => !found.has(bug)).map(({ file }) => file);
		if (missing.length > 0)
			throw new Error(`Seeded bugs in files that the simulation doesn't have: ${missing.join(', ')}`);
		const simulation = (await import(file.href)) as Simulation;
		await simulation.loadLanguages();
		return {
			...simulation,
			switchOn: (bug) => Object.assign(globalThis, { swarmlabSeededBug: bug?.name })
		};
	} finally {
		remove();
	}
}

/** Returns a Vite plugin that rewrites each seeded bug's line, so that the bug can be enabled at runtime. */
function switches(found: Set<SeededBug>): Plugin {
	return {
		name: 'seeded-bugs',
		enforce: 'pre',
		transform(code, id) {
			const file = id.split(sep).join('/');
			const bugs = SEEDED_BUGS.filter((bug) => file.endsWith(`/src/core/${bug.file}`));
			for (const bug of bugs) found.add(bug);
			return bugs.length > 0 ? bugs.reduce(withSwitch, code) : undefined;
		}
	};
}

export function withSwitch(code: string, { name, file, right, wrong }: SeededBug): string {
	const parts = code.split(right);
	if (parts.length !== 2)
		throw new Error(
			`The seeded bug "${name}" needs a line in src/core/${file} with exactly one "${right}", but there are ${parts.length - 1}. Update test/real/fuzz/cluster/seeded-bugs/bugs.ts.`
		);
	return parts.join(`(${SWITCH} === ${JSON.stringify(name)} ? (${wrong}) : (${right}))`);
}
