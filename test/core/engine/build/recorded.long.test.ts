// Compares docker build with the output of the real builders for the same commands (test/support/data/build).
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { EraId } from '../../../../src/core/era/era.ts';
import { marked, recordedCommands } from '../../images/catalog/recording.ts';
import { machines } from './machines.ts';

function compare(name: string, era: EraId, essence: (lines: string[]) => string[]): void {
	const text = readFileSync(`test/support/data/build/${name}.txt`, 'utf8');
	const { sh } = machines(era);
	sh('docker pull alpine; docker pull busybox; mkdir project; cd project');
	const commands = recordedCommands(text);
	for (const { command, lines } of commands)
		expect.soft(essence(marked(sh(`cd ~/project; ${command}`)).map(plain)), command).toEqual(essence(lines.map(plain)));
	console.log(`${name}: ${commands.length} commands`);
	expect(commands.length).toBeGreaterThan(40);
}

const plain = (line: string): string =>
	line.replace(/\b[0-9a-f]{12}\b|\b[0-9a-f]{64}\b/g, 'ID').replace(/lstat \/\S+\//, 'lstat DIRECTORY/');

test('the classic builder prints what the real one prints', () => {
	// Mask the context size: the real client prints its last progress value, which can be off by a block.
	compare('classic', '20.10', (lines) => lines.map((line) => line.replace(/(Docker daemon) +\d+\.\d+kB/, '$1 SIZE')));
});

/** Maps the messages of the recorded BuildKit 0.8 to the current ones, taken from BuildKit's source. */
const REWORDED: readonly (readonly [RegExp, string])[] = [
	[
		/rpc error: code = Unknown desc = failed to solve with frontend dockerfile\.v0: (failed to create LLB definition: )?/,
		''
	],
	[/executor failed running \[(.*)\]:/, 'process "$1" did not complete successfully:'],
	[/" not found: not found/, '": not found'],
	[/failed to calculate checksum of ref \S+ /, ''],
	[/lstat DIRECTORY(\/missing): no such file or directory/, 'failed to compute cache key: "$1": not found'],
	[/open \/var\/\S+\//, 'open '],
	[/parse error line/, 'parse error on line'],
	[/unknown instruction: RUNN$/, 'unknown instruction: RUNN (did you mean RUN?)'],
	[/Unknown flag: form/, 'unknown flag: --form (did you mean from?)'],
	[/("Alpine": .* name) must/, '$1 (library/Alpine) must'],
	[/Invalid containerPort/, 'invalid containerPort'],
	[/target stage none could not be found/, 'target stage "none" could not be found (did you mean one?)'],
	[/"5s" "0s" "0s" '/, `"5s" "0s" "0s" "0s" '`],
	[/^\| ARG BASE$/, '| ARG BASE=alpine'],
	[/\[2\/1\] COPY/, '[2/2] ONBUILD COPY']
];

test('BuildKit has the same steps, cache hits and outcome as the real one', () => {
	compare('buildkit', '29', (lines) => {
		const reworded = lines.map((line) => REWORDED.reduce((text, [old, today]) => text.replace(old, today), line));
		// Real BuildKit runs steps in parallel, so their order varies.
		const steps = new Set<string>();
		for (const line of reworded) {
			const [, number, title] = /^! (#\d+) (\[.*\d\] (?!FROM).*)/.exec(line) ?? [];
			if (title === undefined) continue;
			const own = reworded
				.filter((other) => other.startsWith(`! ${number!} `))
				.map((other) => other.replace(/^! #\d+ /, ''));
			const output = own.filter((each) => /^\d+\.\d+ /.test(each)).map((each) => each.replace(/^\S+ /, ''));
			steps.add([title, ...output, own.at(-1)!.replace(/^(DONE|ERROR).*/, '$1')].join(' | '));
		}
		return [...[...steps].sort(), ...reworded.filter((line) => /^(\||=|! ERROR: failed)/.test(line))];
	});
});
