import { expect, test } from 'vitest';
import { runDataFile } from '../../support/datadriven.ts';
import { Runner } from './machine.ts';

test('commands on a fresh machine print the output in test/support/data/shell/transcript.txt', () => {
	const path = 'test/support/data/shell/transcript.txt';
	const { count, differences } = runDataFile(path, (input) => {
		const { both, code } = new Runner().run(input);
		return code === 0 ? both : `${both}${both === '' || both.endsWith('\n') ? '' : '\n'}[${code}]`;
	});
	console.log(`${count} transcripts`);
	expect(count).toBeGreaterThan(20);
	expect(differences.join('\n\n')).toBe('');
});
