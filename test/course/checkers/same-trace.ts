import { readFileSync, writeFileSync } from 'node:fs';
import { expect } from 'vitest';
import { sha256Hex } from '../../../src/core/formats/sha256.ts';
import { editionName } from '../../../src/core/grading/edition.ts';
import { SIMULATION_NAME } from '../../../src/core/grading/simulation-name.ts';
import type { Action } from '../../../src/core/lesson/lesson-types.ts';
import type { Checker } from './checked-play.ts';

/** One row per lesson: its ID, the simulation's name, and hashes of the lesson's input, its trace and its output. */
const TRACES = 'test/course/traces.txt';

/** Hashes a value without its line numbers, which change whenever a lesson's prose does. */
const shortHash = (value: unknown): string =>
	sha256Hex(JSON.stringify(value, (key, inner: unknown) => (key === 'line' ? undefined : inner))).slice(0, 10);

/** Checks that an unchanged lesson produces the trace and output stored in traces.txt, unless SIMULATION_NAME has changed. */
export const sameTrace: Checker = ({ lesson, world }) => {
	const actions: Action[] = [];
	const outputs: unknown[] = [];
	return {
		afterAction(action, played) {
			actions.push(action);
			outputs.push(played.map(({ result }) => [result.code, result.stdout]));
		},
		atEnd() {
			const key = `${lesson.id} ${SIMULATION_NAME} ${shortHash([editionName(lesson), lesson.seed, actions])}`;
			const row = `${key} ${world.sim.trace.hash()} ${shortHash(outputs)}`;
			const rows = readFileSync(TRACES, 'utf8').match(/.+/g) ?? [];
			const saved = rows.find((other) => other.startsWith(`${lesson.id} `));
			if (saved?.startsWith(key)) {
				const advice = "If the simulation has changed, change SIMULATION_NAME. If it's the lesson, delete its row";
				expect.soft(row, `${advice} in ${TRACES}. Then run this test with REWRITE=1`).toBe(saved);
			} else if (process.env['REWRITE']) {
				writeFileSync(TRACES, `${[...rows.filter((other) => other !== saved), row].sort().join('\n')}\n`);
			} else expect.soft(row, `${TRACES} is out of date. Run this test with REWRITE=1`).toBe(saved);
		}
	};
};
