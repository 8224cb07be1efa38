// Drills stack files, and compares the results with those of earlier versions. Today's version may find more.
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { spawnSwarmlab, swarmlab } from '../cli/swarmlab.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { expectTexts, type Texts } from './expectations.ts';
import { casesOf, type Case } from './releases.ts';

/** Returns the promised fields of a list in the drill's JSON. Earlier versions lack some fields and lists. */
const listIn = (json: string, list: string): object[] =>
	((JSON.parse(json) as Record<string, Record<string, string | undefined>[] | undefined>)[list] ?? []).map(
		({ kind, level, service, file, line, reason }) =>
			Object.fromEntries(
				Object.entries({ kind, level, service, file: file && basename(file), line, reason }).filter(
					([, value]) => value !== undefined
				)
			)
	);

function expectListed(now: string, then: string, list: string): void {
	for (const entry of listIn(then, list)) expect(listIn(now, list)).toContainEqual(expect.objectContaining(entry));
}

/** Copies a stack file's folder, and returns the copy's path and a function that drills it from there. */
function copied({ release, name, expected }: Case<{ options: string }>) {
	const folder = temporaryFolder();
	cpSync(dirname(release.path(name)), folder, { recursive: true });
	const drill = (...flags: string[]): string =>
		spawnSwarmlab(['drill', ...flags, ...expected.options.split(' '), basename(name)], folder).stdout;
	return { path: join(folder, basename(name)), drill };
}

/** `shows` and `hides` apply to the JSON. */
interface Findings extends Texts {
	options: string;
	code?: number;
	/** The file with the earlier version's output. */
	json?: string;
	/** Part of one finding. */
	finding?: object;
	invalidHints?: number;
}

describe('drill --json has the same findings', () => {
	it.each(casesOf<Findings>('drills'))('%s', async (_, { release, name, expected }) => {
		const { options, code, json, finding, invalidHints = 0, ...texts } = expected;
		const result = await swarmlab('drill', '--json', ...options.split(' '), release.path(name));
		if (json) {
			expect(listIn(release.read(json), 'findings')).not.toEqual([]);
			for (const list of ['findings', 'accepted']) expectListed(result.stdout, release.read(json), list);
		}
		if (finding) expect(listIn(result.stdout, 'findings')).toContainEqual(expect.objectContaining(finding));
		expect(result.stdout.match(/"invalid-hint"/g) ?? []).toHaveLength(invalidHints);
		expectTexts(result.stdout, texts);
		if (code !== undefined) expect(result.code).toBe(code);
	});
});

describe('drill --sarif has the same results', () => {
	const resultsIn = (json: string): string[] =>
		(JSON.parse(json) as { runs: [{ results: Record<string, unknown>[] }] }).runs[0].results.map(
			({ ruleId, level, locations }) => JSON.stringify([ruleId, level, locations])
		);

	it.each(casesOf<{ options: string; sarif: string } & Texts>('sarif'))('%s', (_, example) => {
		const { options: __, sarif, ...texts } = example.expected;
		const results = resultsIn(copied(example).drill('--sarif'));
		expect(results).toEqual(expect.arrayContaining(resultsIn(example.release.read(sarif))));
		expectTexts(results.join('\n'), texts);
	});
});

describe("--diff and --fix give the same file, which keeps the author's lines", () => {
	it.each(casesOf<{ options: string; json: string; adds: string[] }>('patches'))('%s', (_, example) => {
		const { release, name, expected } = example;
		const original = release.read(name);
		const { path, drill } = copied(example);
		execFileSync('git', ['apply'], { cwd: dirname(path), input: drill('--diff') });
		const applied = readFileSync(path, 'utf8');
		writeFileSync(path, original);
		expectListed(drill('--fix', '--json'), release.read(expected.json), 'fixed');
		expect(readFileSync(path, 'utf8')).toBe(applied);
		expect(applied.split('\n')).toEqual(expect.arrayContaining([...original.split('\n'), ...expected.adds]));
	});
});
