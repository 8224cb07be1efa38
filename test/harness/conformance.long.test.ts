import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, inject, test } from 'vitest';
// Where answers are kept.
import type {} from '../api-answers/global.ts';
import { DEFAULT_ERA } from '../../src/core/era/era.ts';
import { CLIENT_29, hasClient29 } from './install/docker-29.ts';
import { dockerClient } from './install/docker-client.ts';

const CORPUS = 'test/conformance';
/** A difference is one that is seen in every play. */
const PLAYS = 3;
interface FileResult {
	file: string;
	commands: number;
	skipped: number;
	differences: { line: number; command: string; what: string; real: string; ours: string }[];
	problems: string[];
}

function conformance(argv: readonly string[], env: NodeJS.ProcessEnv = process.env): Promise<Ended> {
	return new Promise((resolve) => {
		// Their engines' answers are held against Docker's description like all others.
		const command = ['test/api-answers/overheard.mjs', 'conformance', ...argv];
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

/** With THIRD=N, each client gets another third of the scripts. CI has no time for more. */
const third = process.env['THIRD'];

const onPath = dockerClient()?.version;

const CLIENTS = [
	{
		name: 'the client on the PATH',
		flags: [],
		// Another client says many things in its own words, and most commands the same.
		isExact: onPath !== undefined && onPath.startsWith(`${DEFAULT_ERA}.`),
		// Without it, the test fails.
		isMissing: false,
		olderEngines: ['1.12.3', '19.03']
	},
	{
		name: 'the client 29 (`npm run test:full` installs it with micromamba)',
		flags: [`--docker=${CLIENT_29}`],
		isExact: true,
		isMissing: !hasClient29(),
		olderEngines: ['1.12.3', '19.03', '28.2']
	}
];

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

describe.each(CLIENTS.map((client, turn) => [client.name, client, turn] as const))('%s', (name, client, turn) => {
	const { flags, isExact, isMissing, olderEngines } = client;
	const share = <T>(all: readonly T[]): T[] =>
		all.filter((_, i) => third === undefined || (i + Number(third)) % 3 === turn);

	test.skipIf(isMissing)('prints what our docker prints, byte for byte', { timeout: 1_200_000 }, async () => {
		const scripts = readdirSync(CORPUS).filter((file) => file.endsWith('.txt'));
		const first = await results([...flags, ...share(scripts.sort()).map((file) => join(CORPUS, file))]);
		const all = isExact ? await withoutChance(first, flags) : first;
		const commands = all.reduce((sum, result) => sum + result.commands, 0);
		const found = all.flatMap(({ file, differences }) =>
			differences.map(({ line, ...rest }) => ({ where: `${file}:${line}`, ...rest }))
		);
		const differing = new Set(found.map(({ where }) => where)).size;
		console.log(`${commands - differing} of ${commands} commands equal, in ${all.length} scripts; ${name}`);
		expect(all.flatMap(({ problems }) => problems)).toEqual([]);
		expect(commands).toBeGreaterThanOrEqual(third === undefined ? 1_500 : 500);
		if (isExact) expect(found).toEqual([]);
		else expect(differing).toBeLessThan(commands / 2);
	});

	test.skipIf(isMissing)('does so before older engines, too', { timeout: 600_000 }, async () => {
		const chosen = third === undefined ? olderEngines : [olderEngines[Number(third) % olderEngines.length]!];
		for (const engines of chosen) {
			const script = join(CORPUS, 'older-engines', `${engines}.txt`);
			const older = [...flags, `--engines=${engines}`];
			const first = await results([...older, script]);
			const { commands, differences, problems } = (isExact ? await withoutChance(first, older) : first)[0]!;
			console.log(`${commands} commands before engines of ${engines}; ${name}`);
			expect(problems).toEqual([]);
			expect(commands).toBeGreaterThanOrEqual(10);
			if (isExact) expect(differences).toEqual([]);
		}
	});
});

test('a difference is shown and ends with 1', async () => {
	const dir = mkdtempSync(join(tmpdir(), 'swl-test-'));
	const file = join(dir, 'wrong.txt');
	// The two shells tell where they stand in other words: bash counts the line.
	writeFileSync(file, 'mgr1$ cat < nosuch\nmgr1$ docker node ls\n');
	const { code, stdout } = await conformance([file]);
	rmSync(dir, { recursive: true });
	expect(code).toBe(1);
	expect(stdout).toContain('real: "bash: line 1: nosuch: No such file or directory\\n"');
	expect(stdout).toContain('ours: "bash: nosuch: No such file or directory\\n"');
	expect(stdout).toContain('1 of 2 commands gave the same output');
});

test('without a real client it says what is missing', async () => {
	const { code, stderr } = await conformance([join(CORPUS, 'help.txt')], { ...process.env, PATH: '/nonexistent' });
	expect(code).toBe(2);
	expect(stderr).toContain("can't find a docker client on your PATH");
});

test('another program is refused as the real client', async () => {
	const { code, stderr } = await conformance([`--docker=${process.execPath}`, join(CORPUS, 'help.txt')]);
	expect(code).toBe(2);
	expect(stderr).toContain('--docker needs the path of a docker client');
});
