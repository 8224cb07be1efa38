// Compares the output of standalone Swarm with the transcripts in test/support/data/classic, which were checked against Swarm's
// source (v0.1.0-rc1, v1.2.5). REWRITE=1 regenerates them.
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { runDataFile } from '../../support/datadriven.ts';
import { Transcript } from '../world/transcript.ts';

const FILES = {
	'api.txt': '1.2.5 answers for all engines, and for those it has given up',
	'rc1.txt': 'rc1 answers as its source does, odd as that is',
	'identity.txt': 'an engine is known by its ID',
	'stores.txt': 'discovery keeps what its backend keeps'
};

describe('transcripts', () => {
	test.each(Object.entries(FILES))('%s: %s', (name) => {
		const transcript = new Transcript();
		const path = fileURLToPath(new URL(`../../support/data/classic/${name}`, import.meta.url));
		const { count, differences } = runDataFile(path, (input) => transcript.run(input));
		console.log(`${name}: ${count} cases`);
		expect(differences.join('\n')).toBe('');
		expect(count).toBeGreaterThan(3);
	});
});
