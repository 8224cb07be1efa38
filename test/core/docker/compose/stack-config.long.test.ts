// Tests that `docker stack config` prints the same as the real client, for both valid and invalid Compose files.
// config-*.txt has the output of Docker 28.2.2. To record it again, set REAL_DOCKER=/usr/local/bin/docker REWRITE=1.
import { readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { readCases, runDataFile } from '../../../support/datadriven.ts';
import { NO_ENGINE } from '../canned-engine.ts';
import { REAL_DOCKER, runRealClient } from '../real-client.ts';
import { runDocker } from '../replay.ts';
import { outcomeText, parseCase } from './case-input.ts';

const FILES = readdirSync(import.meta.dirname).filter((name) => /^config-.*\.txt$/.test(name));

test('there are Compose files to compare', () => {
	expect(FILES.length).toBeGreaterThan(3);
});

test.each(FILES)('%s: each file gives the same output or error as with the real client', async (name) => {
	const path = resolve(import.meta.dirname, name);
	const real = new Map<string, string>();
	if (REAL_DOCKER) {
		for (const { input } of readCases(path)) {
			if (input !== '') real.set(input, outcomeText(await runRealClient(parseCase(input), NO_ENGINE)));
		}
	}
	const { count, differences } = runDataFile(path, (input) => real.get(input) ?? ours(input));
	console.log(`${name}: ${count - differences.length} of ${count} Compose files as the real client`);
	expect(count).toBeGreaterThan(0);
	expect(differences.join('\n')).toBe('');
});

function ours(input: string): string {
	const { argv, env, files, stdin } = parseCase(input);
	const named = Object.entries(files ?? {}).map(([file, text]) => [`/root/${file}`, text]);
	return outcomeText(
		runDocker({
			handler: function* () {
				return { status: 0, headers: {} };
			},
			argv,
			files: { '/root/': '', ...Object.fromEntries(named) },
			env: env ?? {},
			...(stdin === undefined ? {} : { stdin })
		})
	);
}
