import { expect, test } from 'vitest';
import { parseKeyValueFile } from '../../../src/core/docker/commands/env-file.ts';

test('in an env file, only a name without "=" takes its value from the shell', () => {
	const shell = new Map(['OWN', 'EMPTY', 'BARE'].map((name) => [name, 'shell']));
	const text = 'OWN=1\nEMPTY=\nBARE\nUNSET_EMPTY=\nUNSET_BARE\n';
	expect(parseKeyValueFile(text, 'vars', (name) => shell.get(name))).toEqual([
		'OWN=1',
		'EMPTY=',
		'BARE=shell',
		'UNSET_EMPTY='
	]);
});
