import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { expect } from 'vitest';
import { swarmlab } from '../cli/swarmlab.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { expectTexts, withPatterns, type Texts } from './expectations.ts';
import type { Release } from './releases.ts';

/** A call of `swarmlab`, and its result. `shows` and `hides` apply to the standard output. */
export interface Command extends Texts {
	/** The arguments. `./` starts a path in the release's folder, and `OUT/` one in a temporary folder. */
	run: string;
	/** The file to pass as the standard input. */
	input?: string;
	/** The exit code, by default 0. */
	code?: number;
	/** Part of the output's JSON. */
	json?: object;
	/** The same for an output with one JSON value on each line. */
	lines?: object[];
	/** The files that appear in `OUT`. A path may lead into a zip file. */
	writes?: Record<string, Texts>;
}

/** Runs a command and checks its result. Returns its standard output. */
export async function expectCommand(release: Release, command: Command): Promise<string> {
	const { run, input, code = 0, json, lines, writes = {}, ...texts } = command;
	const out = temporaryFolder();
	const argv = run.split(' ').map((word) => (word.startsWith('./') ? release.path(word) : word.replace(/^OUT/, out)));
	const { stdout, ...result } = input ? withInput(argv, release.read(input)) : await swarmlab(...argv);
	expect(result.code, stdout + result.stderr).toBe(code);
	expectTexts(stdout, texts);
	if (json) expect(JSON.parse(stdout)).toMatchObject(withPatterns(json));
	if (lines) expect(jsonLines(stdout)).toMatchObject(withPatterns(lines));
	for (const [path, content] of Object.entries(writes)) expectTexts(readWritten(out, path), content);
	return stdout;
}

export const jsonLines = (text: string): unknown[] =>
	text
		.trimEnd()
		.split('\n')
		.map((line): unknown => JSON.parse(line));

function withInput(argv: string[], input: string): { code: number | null; stdout: string; stderr: string } {
	const { status, stdout, stderr } = spawnSync(process.execPath, ['src/cli/swarmlab.mjs', ...argv], {
		input,
		encoding: 'utf8'
	});
	return { code: status, stdout, stderr };
}

function readWritten(folder: string, path: string): string {
	const [file = '', entry] = path.split(/(?<=\.zip)\//);
	const bytes = readFileSync(join(folder, file));
	return strFromU8(entry ? unzipSync(bytes)[entry]! : bytes);
}
