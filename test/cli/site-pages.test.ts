import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { setUpPages } from '../../src/cli/site-pages.ts';
import { pagesWorkflow } from '../../src/cli/site-workflow.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { swarmlab } from './swarmlab.ts';

// This test only checks quoting. installed.ts runs the generated GitHub workflow's commands.
it("quotes special characters in a folder's name for the workflow", { tags: 'gnu' }, () => {
	const name = "./it's my 课程 $HOME ${{ x }}";
	const [, word] = / site (.*) --out/.exec(pagesWorkflow([name]))!;
	expect(word).not.toContain('${{');
	expect(execFileSync('bash', ['-c', `printf %s ${word!}`], { encoding: 'utf8' })).toBe(name);
});

it('rejects lessons outside the repository, and a repository that already publishes a site', () => {
	expect(() => setUpPages(['..'], false)).toThrow('is outside');
	expect(() => setUpPages(['lessons'], false)).toThrow('pages.yml already publishes');
});

it('reports repeated and conflicting options', async () => {
	const { code, stderr } = await swarmlab('site', '--pages', '--out', 'a', '--out', 'b');
	expect(code).toBe(2);
	expect(stderr).toMatch(/--out takes one value, so only the last one is used: b\n.*without --out/);
});

it('names the lesson that has an error, and writes no files', async () => {
	const root = temporaryFolder();
	mkdirSync(join(root, 'one'));
	const settings = 'format: 1\ntitle: One\nsummary: A picture.\ncluster: { managers: 1, workers: 1 }';
	writeFileSync(join(root, 'one/en.md'), `---\n${settings}\n---\n\n## One {#begin}\n\n![Nothing](missing.png)\n`);
	const { code, stderr } = await swarmlab('site', join(root, 'one'), '--out', join(root, 'site'));
	expect(stderr).toMatch(/one.en\.md:10: the picture `missing\.png` doesn't exist/);
	expect([code, existsSync(join(root, 'site'))]).toEqual([1, false]);
});
