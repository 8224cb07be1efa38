// Runs the commands in the given files with the real Docker Compose, and saves their output as the expected results:
//   DOCKER_HOST=unix://… tsx test/core/docker/compose-plugin/record.ts test/support/data/compose/*.txt
// Needs a docker client with the Compose plugin on the PATH, and an engine from test/real/lab that has alpine and nginx.
import { spawnSync } from 'node:child_process';
import { mkdirSync, rmSync } from 'node:fs';
import { runDataFile } from '../../../support/datadriven.ts';
import { DIRECTORY, masked, ON_TERMINAL, screenOf } from './recording.ts';

process.env['REWRITE'] = '1';
const options = { cwd: DIRECTORY, encoding: 'utf8', input: '', env: { ...process.env, LC_ALL: 'C' } } as const;

function run(input: string): string {
	if (!input.startsWith(ON_TERMINAL)) return spawnSync('bash', ['-c', `exec 2>&1\n${input}`], options).stdout;
	const command = `stty cols 80 rows 24; ${input.slice(ON_TERMINAL.length)}`;
	return screenOf(spawnSync('script', ['-qec', command, '/dev/null'], options).stdout);
}

for (const file of process.argv.slice(2)) {
	rmSync(DIRECTORY, { recursive: true, force: true });
	mkdirSync(DIRECTORY, { recursive: true });
	runDataFile(file, (input) => masked(run(input)));
}
