import { execFile } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeAll, describe, expect, inject, test } from 'vitest';
// This import only adds the type of the Vitest setting that names the folder for saved API responses.
import type {} from '../api-answers/global.ts';
import { compile } from '../../../src/clone/compile.mjs';
import type { Tag } from '../../support/run/tags.ts';

export const CORPUS = 'test/real/conformance/scripts';
/** Maximum number of runs per script. A difference between the clients only counts if it appears in every run. */
const PLAYS = 3;
interface FileResult {
	file: string;
	commands: number;
	skipped: number;
	differences: { line: number; command: string; what: string; real: string; ours: string }[];
	problems: string[];
}

export async function conformance(argv: readonly string[], env: NodeJS.ProcessEnv = process.env): Promise<Ended> {
	// overheard.ts runs the CLI and saves the engines' responses, so that they're checked against Docker's API description too.
	const command = [fileURLToPath(await compile('test/real/api-answers/overheard.ts')), 'conformance', ...argv];
	return new Promise((resolve) => {
		execFile(
			process.execPath,
			command,
			{ env: { ...env, API_ANSWERS: inject('apiAnswers') }, maxBuffer: 1 << 28 },
			(error, stdout, stderr) => resolve({ code: error ? Number(error.code) : 0, stdout, stderr })
		);
	});
}

interface Ended {
	code: number;
	stdout: string;
	stderr: string;
}

async function results(argv: readonly string[]): Promise<FileResult[]> {
	const { stdout, stderr } = await conformance(['--json', ...argv]);
	expect(stderr.replace(/^npm warn.*\n/gm, '')).toBe('');
	return stdout
		.trim()
		.split('\n')
		.map((line) => JSON.parse(line) as FileResult);
}

/** Reruns the scripts whose output differed. Differences that don't repeat are timing noise, so they're only logged. */
async function withoutChance(first: FileResult[], flags: readonly string[]): Promise<FileResult[]> {
	let known = first;
	for (let play = 2; play <= PLAYS; play++) {
		const doubted = known.filter(({ differences }) => differences.length > 0).map(({ file }) => file);
		if (doubted.length === 0) break;
		const again = await results([...flags, '--jobs=1', ...doubted]);
		known = known.map((result) => {
			const other = again.find(({ file }) => file === result.file);
			if (!other) return result;
			const stays = result.differences.filter((a) =>
				other.differences.some((b) => a.line === b.line && a.what === b.what)
			);
			for (const { line, command } of result.differences.filter((a) => !stays.includes(a)))
				console.log(`${result.file}:${line}: differed in play ${play - 1}, not in play ${play}: ${command}`);
			return { ...result, differences: stays };
		});
	}
	return known;
}

interface Client {
	/** The reason why this client is unavailable, if it is. */
	lack: string | undefined;
	tags?: Tag[];
	flags: readonly string[];
	olderEngines: readonly string[];
	/** The scripts to run. By default, all of them run. */
	only?: readonly string[] | undefined;
}

/** Defines the tests that compare our client with a real one. They fail if that exact version is missing. */
export function compareWith(name: string, { lack, tags = [], flags, olderEngines, only }: Client): void {
	describe(name, { tags }, () => {
		beforeAll(() => {
			if (lack) throw new Error(`Not compared. ${lack}`);
		});

		test('prints what our docker prints, byte for byte', { timeout: 1_200_000 }, async () => {
			const scripts = only ?? readdirSync(CORPUS).filter((file) => file.endsWith('.txt'));
			const first = await results([...flags, ...scripts.toSorted().map((file) => join(CORPUS, file))]);
			const all = await withoutChance(first, flags);
			const commands = all.reduce((sum, result) => sum + result.commands, 0);
			const found = all.flatMap(({ file, differences }) =>
				differences.map(({ line, ...rest }) => ({ where: `${file}:${line}`, ...rest }))
			);
			const differing = new Set(found.map(({ where }) => where)).size;
			console.log(`${commands - differing} of ${commands} commands equal, in ${all.length} scripts; ${name}`);
			expect(all.flatMap(({ problems }) => problems)).toEqual([]);
			expect(commands).toBeGreaterThanOrEqual(only ? 100 : 1_500);
			expect(found).toEqual([]);
		});

		test('also matches our docker with older engines', { timeout: 600_000 }, async () => {
			for (const engines of olderEngines) {
				const script = join(CORPUS, 'older-engines', `${engines}.txt`);
				const older = [...flags, `--engines=${engines}`];
				const first = await results([...older, script]);
				const { commands, differences, problems } = (await withoutChance(first, older))[0]!;
				console.log(`${commands} commands before engines of ${engines}; ${name}`);
				expect(problems).toEqual([]);
				expect(commands).toBeGreaterThanOrEqual(10);
				expect(differences).toEqual([]);
			}
		});
	});
}
