import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Runner } from '../shell/machine.ts';

/** A command line and its recorded output from Debian 12, where each case ran in a separate folder. */
interface Case {
	readonly line: string;
	readonly expected: string;
}

export function cases(text: string): Case[] {
	return text
		.split(/^\$ /m)
		.slice(1)
		.map((block) => {
			const [line = '', ...rest] = block.split(/^(?=> )/m);
			return { line: line.trimEnd(), expected: rest.join('').replace(/\n+$/, '') };
		});
}

/** Formats a result. Stdout lines start with `> `, stderr lines with `> ! `, and ⏎ marks a missing final newline. */
function told({ code, stdout, stderr }: { code: number; stdout: string; stderr: string }): string {
	const marked = (text: string, mark: string): string[] =>
		text === ''
			? []
			: (text.endsWith('\n') ? text.slice(0, -1) : `${text}⏎`).split('\n').map((line) => `> ${mark}${line}`);
	return [...marked(stdout, ''), ...marked(stderr, '! '), ...(code === 0 ? [] : [`> [${code}]`])].join('\n');
}

export function real(line: string): string {
	const folder = mkdtempSync(join(tmpdir(), 'recorded-'));
	const result = spawnSync('/bin/bash', ['--norc', '-c', line], {
		cwd: folder,
		encoding: 'utf8',
		input: '',
		env: { PATH: '/usr/sbin:/usr/bin:/bin', HOME: '/root', LANG: 'C.UTF-8', LC_ALL: 'C.UTF-8' }
	});
	rmSync(folder, { recursive: true, force: true });
	return told({ code: result.status ?? -1, stdout: result.stdout, stderr: result.stderr });
}

/** Runs all cases with the real programs and rewrites the file. @param prepare shell code to run before each case */
export function record(file: URL, prepare: string): void {
	const text = readFileSync(file, 'utf8');
	const head = text.slice(0, text.search(/^\$ /m));
	const blocks = cases(text).map(({ line }) => {
		const expected = real(prepare + line);
		return `$ ${line}\n${expected === '' ? '' : `${expected}\n`}`;
	});
	writeFileSync(file, head + blocks.join('\n'));
}

/** Lists the cases in which our programs' output differs from the recording. */
export function differences(lines: readonly Case[], prepare: string): string[] {
	const { machine } = new Runner();
	return lines.flatMap(({ line, expected }, i) => {
		const runner = new Runner(machine);
		runner.run(`mkdir /tmp/${i}; cd /tmp/${i}; export HOME=/root; ${prepare}`);
		const seen = told(runner.run(line));
		return seen === expected ? [] : [`$ ${line}\nreal:\n${expected}\nours:\n${seen}`];
	});
}
