// Runs the commands in the given files with the real programs on the PATH, and saves their output as the expected results:
//   tsx test/core/images/catalog/record.ts FILE...
// Lines start with '| ' for stdout, '! ' for stderr and '= ' for the exit code. A '\' marks a missing final newline.
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { marked, recordedCommands } from './recording.ts';

for (const file of process.argv.slice(2)) {
	const text = readFileSync(file, 'utf8');
	const head = text.split('\n').filter((line) => line.startsWith('#'));
	const lines = recordedCommands(text).flatMap(({ command }) => {
		const { stdout, stderr, status } = spawnSync('sh', ['-c', command], { encoding: 'utf8', input: '' });
		return [`$ ${command}`, ...marked({ stdout, stderr, code: status ?? -1 })];
	});
	writeFileSync(file, `${[...head, ...lines].join('\n')}\n`);
}
