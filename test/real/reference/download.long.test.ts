import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { filesIn } from '../../../src/site/file-list.ts';
import { checksumOf, download } from './download.ts';
import type { Source } from './sources.ts';

let top: string;
let target: string;
let source: Source;
const downloaded = (): string => readFileSync(join(target, 'data/a.txt'), 'utf8');

beforeEach(() => {
	top = mkdtempSync(join(tmpdir(), 'swarmlab data '));
	target = join(top, 'downloads/set');
	const config = join(top, 'gitconfig');
	writeFileSync(
		config,
		'[user]\nname=test\nemail=test@example.org\n[core]\nautocrlf=true\n[uploadpack]\nallowFilter=true'
	);
	vi.stubEnv('GIT_CONFIG_GLOBAL', config);

	const cwd = join(top, 'upstream');
	const git = (...args: string[]): string => execFileSync('git', args, { cwd, encoding: 'utf8', stdio: 'pipe' }).trim();
	mkdirSync(join(cwd, 'lib/data'), { recursive: true });
	writeFileSync(join(cwd, 'lib/data/a.txt'), 'pinned\n');
	writeFileSync(join(cwd, 'main.go'), '');
	git('init');
	git('add', '.');
	git('commit', '-m', 'Pinned');
	source = {
		repository: pathToFileURL(cwd).href,
		commit: git('rev-parse', 'HEAD'),
		paths: { 'lib/data': 'data' },
		sha256: checksumOf(join(cwd, 'lib'))
	};
	writeFileSync(join(cwd, 'lib/data/a.txt'), 'newer\n');
	git('commit', '-am', 'Newer');
});

afterEach(() => {
	vi.unstubAllEnvs();
	rmSync(top, { recursive: true });
});

test('downloads only the listed paths of the pinned commit, with their original line endings', () => {
	download(source, target);
	expect([filesIn(join(top, 'downloads')), downloaded()]).toEqual([['set/data/a.txt'], 'pinned\n']);
});

test("repairs a damaged copy, and doesn't download an intact one again", () => {
	download(source, target);
	writeFileSync(join(target, 'data/a.txt'), 'damaged');
	download(source, target);
	rmSync(join(top, 'upstream'), { recursive: true });
	download(source, target);
	expect(downloaded()).toBe('pinned\n');
});

test('a wrong checksum or an unknown commit leaves no files behind', () => {
	expect(() => download({ ...source, sha256: '0' }, target)).toThrow(`The checksum is ${source.sha256}`);
	expect(() => download({ ...source, commit: '1'.repeat(40) }, target)).toThrow('fetch');
	expect(readdirSync(join(top, 'downloads'))).toEqual([]);
});
