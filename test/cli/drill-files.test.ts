import { execFileSync } from 'node:child_process';
import {
	lstatSync,
	mkdtempSync,
	readFileSync,
	realpathSync,
	rmSync,
	statSync,
	symlinkSync,
	writeFileSync
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { diffOf, readStackFiles, writeStackFiles } from '../../src/cli/drill/stack-files.ts';

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'swarmlab-fix-')));
afterAll(() => rmSync(folder, { recursive: true }));

const BEFORE = '# 商店 🛒\na: 1\nb: 2\nc: 3\n';
const AFTER = '# 商店 🛒\na: 1\nb: 4\nc: 3\nd: 5\n';
const FORMS: Record<string, (text: string) => Buffer> = {
	LF: (text) => Buffer.from(text),
	'CRLF and a mark': (text) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`),
	CR: (text) => Buffer.from(text.replaceAll('\n', '\r')),
	'mixed ends, ü': (text) => Buffer.from(text.replace('1\n', '1\r\n')),
	'no last end': (text) => Buffer.from(text.trimEnd().replaceAll('\n', '\r\n')),
	'UTF-16LE': (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
	'UTF-16BE': (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16()
};

function saved(name: string, content: string | Buffer): string {
	writeFileSync(join(folder, name), content, { mode: 0o600 });
	return join(folder, name);
}

test.for(Object.entries(FORMS))("--fix and --diff preserve the file's format: %s", { tags: 'git' }, ([name, form]) => {
	const after = readStackFiles([saved(name, form(AFTER))]);
	const path = saved(name, form(BEFORE));
	const files = readStackFiles([path]);
	writeStackFiles(files, after);
	expect(readFileSync(path)).toEqual(form(AFTER));

	const { diff, notes } = diffOf(files, after);
	if (name.startsWith('UTF-16')) return expect(notes[0]).toContain('Use --fix');
	expect(notes).toEqual([`apply this diff in ${folder}`]);
	saved(name, form(BEFORE));
	execFileSync('git', ['-c', 'core.autocrlf=false', 'apply'], { cwd: folder, input: diff, stdio: 'pipe' });
	expect(readFileSync(path)).toEqual(form(AFTER));
});

test(
	"--fix follows a symbolic link and keeps the file's mode, and --diff names the link's target",
	{ tags: 'unix' },
	() => {
		const after = readStackFiles([saved('target', AFTER)]);
		const path = saved('target', BEFORE);
		symlinkSync(path, `${path}.link`);
		const files = readStackFiles([`${path}.link`]);
		expect(diffOf(files, after)).toEqual(diffOf(readStackFiles([path]), after));
		writeStackFiles(files, after);
		expect(readFileSync(path, 'utf8')).toBe(AFTER);
		expect([statSync(path).mode & 0o777, lstatSync(`${path}.link`).isSymbolicLink()]).toEqual([0o600, true]);
	}
);

test('nothing is written if one of the files has changed', () => {
	const paths = [saved('a', BEFORE), saved('b', BEFORE)];
	const files = readStackFiles(paths);
	saved('b', 'edited');
	expect(() =>
		writeStackFiles(
			files,
			files.map(({ name }) => ({ name, text: AFTER }))
		)
	).toThrow('b has changed');
	expect(paths.map((path) => readFileSync(path, 'utf8'))).toEqual([BEFORE, 'edited']);
});
