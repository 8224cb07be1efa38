import { execFile } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeAll, describe, expect, inject, test } from 'vitest';
// Where answers are kept.
import type {} from '../api-answers/global.ts';
import { compile } from '../../src/clone/compile.mjs';

export const CORPUS = 'test/conformance';
/** A difference is one that is seen in every play. */
const PLAYS = 3;
interface FileResult {
	file: string;
	commands: number;
	skipped: number;
	differences: { line: number; command: string; what: string; real: string; ours: string }[];
	problems: string[];
}

export async function conformance(argv: readonly string[], env: NodeJS.ProcessEnv = process.env): Promise<Ended> {
	// Their engines' answers are held against Docker's description like all others.
	const command = [fileURLToPath(await compile('test/api-answers/overheard.ts')), 'conformance', ...argv];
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

/** What differs in one play and not in the next is the fault of the held clock and not of our client: it is told. */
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
	/** Why it can't be compared with, if it can't. */
	lack: string | undefined;
	flags: readonly string[];
	olderEngines: readonly string[];
	/** Scripts in the corpus, if not all. */
	only?: readonly string[] | undefined;
}

/** The tests that compare our client with a real one. Without exactly that one, they fail. */
export function compareWith(name: string, { lack, flags, olderEngines, only }: Client): void {
	describe(name, () => {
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

		test('does so before older engines, too', { timeout: 600_000 }, async () => {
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
