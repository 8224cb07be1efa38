import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { cases, differences, real, record } from './recorded.ts';

/**
 * Output of the real sed 4.9 and mawk 1.3.4 on Debian 12. REWRITE=1 runs all commands with the real programs and
 * regenerates the file; review the diff.
 */
const FILE = new URL('../../support/data/programs/filters.txt', import.meta.url);
const PREPARE = "printf 'a\\nb\\nc\\n' > f; printf '10 9\\nabc 5\\n 7 7\\n' > n; printf 'x:1\\ny:2' > p; ";

if (process.env['REWRITE']) {
	expect(real('sed --version')).toContain('(GNU sed) 4.9');
	expect(real('awk -W version')).toContain('mawk 1.3.4 20200120');
	record(FILE, PREPARE);
}

test.each(['sed', 'awk'])('%s prints what Debian’s does, byte for byte', (program) => {
	const lines = cases(readFileSync(FILE, 'utf8')).filter(({ line }) => new RegExp(`\\b${program}\\b`).test(line));
	const found = differences(lines, PREPARE);
	console.log(`${lines.length} lines of ${program}, ${found.length} different`);
	expect(lines.length).toBeGreaterThan(80);
	expect(found.join('\n\n')).toBe('');
});
