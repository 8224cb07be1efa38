// @module-tag gnu
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { runLine, type ShellResult, type ShellMemory, type ShellProgram } from '../../../src/cli/real/shell.ts';
import { singleQuoted } from '../../../src/core/formats/shell-quote.ts';

const home = realpathSync(mkdtempSync(join(tmpdir(), 'swarmlab-home-')));
afterAll(() => rmSync(home, { recursive: true }));

function run(line: string, memory: ShellMemory, programs: ShellProgram[] = []): Promise<ShellResult> {
	const start = `cd ${singleQuoted(home)}; PATH=$PWD/bin:$PATH`;
	return runLine('mgr1', line, (_, script) => ({ argv: ['bash', '-c', `${start}\n${script}`] }), {
		memory,
		timeoutMs: 20_000,
		onProgram: (program) => programs.push(program)
	});
}

test('lines that share their shell state keep their directory and variables', async () => {
	const memory = { script: '' };
	expect((await run('mkdir staff; cd staff; TEA_A="Mint tea" TEA_B=Assam; false', memory)).code).toBe(1);
	await run('export TEA_A', memory);
	const line = 'pwd; printenv TEA_A TEA_B; echo "[$TEA_B]"';
	expect(await run(line, memory)).toEqual({ code: 0, stdout: `${home}/staff\nMint tea\n[Assam]\n`, stderr: '' });
	expect((await run(line, { script: '' })).stdout).toBe(`${home}\n[]\n`);
});

test('a script counts as a program, and so do the docker commands in it', async () => {
	mkdirSync(join(home, 'bin'));
	writeFileSync(join(home, 'bin/docker'), '#!/bin/sh\n', { mode: 0o755 });
	writeFileSync(join(home, 'deploy.sh'), '#!/bin/sh\ndocker push web:$TAG\nexit 3\n', { mode: 0o755 });
	const programs: ShellProgram[] = [];
	expect((await run('TAG=v2 ./deploy.sh now', { script: '' }, programs)).code).toBe(3);
	expect(await Promise.all(programs.map(async ({ argv, ended }) => [...argv, (await ended).code]))).toEqual([
		['./deploy.sh', 'now', 3],
		[join(home, 'bin/docker'), 'push', 'web:v2', 0]
	]);
});
