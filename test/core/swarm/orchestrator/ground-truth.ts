import { expect } from 'vitest';
import { linesOf } from '../../../real/replay/recording-files.ts';
import { runScenarios, runTopic } from '../../../real/vectors/files.ts';
import { sharedPath } from '../../../real/reference/shared-path.ts';

const vectors = (): string => sharedPath('reference/swarmkit/vectors');

/** Test vectors that are known to fail. Maps the last segment of each vector's ID to the reason. */
export type Known = Readonly<Record<string, string>>;

/** Expects all vectors of a topic to pass, except those in `known`, which must still fail. */
export function expectTopic(topic: string, atLeast: number, known: Known = {}): void {
	judge(topic, runTopic(vectors(), topic), atLeast, known);
}

export function expectScenarios(component: string, atLeast: number, known: Known = {}): void {
	judge(`scenarios/${component}`, runScenarios(vectors(), component), atLeast, known);
}

function judge(
	name: string,
	results: readonly { id: string; ok: boolean; why: string }[],
	atLeast: number,
	known: Known
): void {
	const failed = results.filter(({ ok }) => !ok);
	const key = (id: string): string => id.slice(id.lastIndexOf('/') + 1);
	console.log(`${name}: ${results.length - failed.length} of ${results.length}`);
	for (const { id } of failed) console.log(`  ${id}: ${known[key(id)] ?? 'NOT KNOWN TO FAIL'}`);
	expect(results.length - failed.length, `${name}: passing`).toBeGreaterThanOrEqual(atLeast);
	const unexpected = failed.filter(({ id }) => !(key(id) in known));
	expect(unexpected.map(({ id, why }) => `${id}: ${why}`)).toEqual([]);
	expect(failed.map(({ id }) => key(id)).sort(), `${name}: known to fail`).toEqual(Object.keys(known).sort());
}

/** Parses each line of a recording. */
export function readRecording<T>(name: string): T[] {
	const lines = linesOf(name);
	expect(lines.length).toBeGreaterThan(0);
	return lines.map((line) => JSON.parse(line) as T);
}
