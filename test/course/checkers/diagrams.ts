// Compares the diagrams with the simulation's state, using the checks in ../claims. CLAIMS=app,raft selects some of them.
import { readdirSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { afterAll, beforeAll, expect } from 'vitest';
import type { Action } from '../../../src/core/lesson/lesson-types.ts';
import type { World } from '../../../src/core/world/world.ts';
import { watchManagers } from '../claims/app.claims.ts';
import type { Claims, Compare } from '../claims/claims.ts';
import type { Checker } from './checked-play.ts';

const ONLY = process.env['CLAIMS']?.split(',');
const CLAIMS = await Promise.all(
	readdirSync('test/course/claims')
		.flatMap((file) => /^(.+)\.claims\.ts$/.exec(file)?.[1] ?? [])
		.filter((name) => ONLY?.includes(name) ?? true)
		.map(async (name) => ({ name, ...((await import(`../claims/${name}.claims.ts`)) as { claims: Claims }) }))
);
/** The interval between checks. It isn't aligned with the simulation's timers, so checks hit every phase of an update. */
const LOOK_MS = 1733;
export const MOST_SHOWN = 20;

export const onlyLooks = (action: Action): boolean =>
	action.type === 'command' && /^(docker .*\b(ls|ps|info|inspect|logs)\b|curl)/.test(action.text);

/**
 * Compares the diagrams with the simulation periodically as virtual time passes.
 * @returns a function that checks them immediately
 */
type Watch = (world: World, problems: string[], label?: string) => () => void;

/** Creates the checks for one test file, and prints their counts when the file ends. */
export function diagramChecks(): { watch: Watch; checker: Checker } {
	const compared = new Map<string, number>();
	beforeAll(watchManagers);
	afterAll(() => {
		console.log(
			[...compared]
				.map(([kind, count]) => `${kind}: ${count}`)
				.sort()
				.join('\n')
		);
		for (const { name } of CLAIMS) expect([...compared.keys()].join()).toContain(`${name}: `);
	});

	const watch: Watch = (world, problems, label = '') => {
		const checks = CLAIMS.map(({ name, claims }) => {
			const compare: Compare = (kind, what, shown, actual) => {
				compared.set(`${name}: ${kind}`, (compared.get(`${name}: ${kind}`) ?? 0) + 1);
				if (isDeepStrictEqual(shown, actual)) return;
				const when = `${label || `step ${world.view.step.number}`}, ${world.sim.now} ms`;
				problems.push(`${when}, ${what}: ${name} shows ${JSON.stringify(shown)}, but it's ${JSON.stringify(actual)}`);
			};
			return claims(world, compare);
		});
		const check = (): void => checks.forEach((one) => one());
		world.sim.root.every(LOOK_MS, check);
		return check;
	};
	const checker: Checker = ({ world }) => {
		const problems: string[] = [];
		const check = watch(world, problems);
		return {
			afterAction(action) {
				if (!onlyLooks(action)) check();
			},
			afterStep: check,
			atEnd: () => expect.soft(problems.slice(0, MOST_SHOWN), 'diagrams').toEqual([])
		};
	};
	return { watch, checker };
}
