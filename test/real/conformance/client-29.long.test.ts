import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { byTier, SAMPLES } from '../../support/tiers.ts';
import { compareWith, conformance, CORPUS } from './compare-clients.ts';
import { CLIENT_29, hasClient29, NO_CLIENT_29 } from '../../support/install/docker-29.ts';

compareWith('the client 29', {
	lack: hasClient29() ? undefined : NO_CLIENT_29,
	tags: ['docker-29'],
	flags: [`--docker=${CLIENT_29}`],
	olderEngines: byTier(['28.2'], ['1.12.3', '19.03', '28.2']),
	only: byTier(SAMPLES.client29, undefined)
});

test('a difference is reported, and the exit code is 1', async () => {
	const dir = mkdtempSync(join(tmpdir(), 'swl-test-'));
	const file = join(dir, 'wrong.txt');
	// Provoke a difference: for a missing file, the real bash's error includes a line number, and ours doesn't.
	writeFileSync(file, 'mgr1$ cat < nosuch\nmgr1$ docker node ls\n');
	const { code, stdout } = await conformance([file]);
	rmSync(dir, { recursive: true });
	expect(code).toBe(1);
	expect(stdout).toContain('real: "bash: line 1: nosuch: No such file or directory\\n"');
	expect(stdout).toContain('ours: "bash: nosuch: No such file or directory\\n"');
	expect(stdout).toContain('1 of 2 commands gave the same output');
});

test('a missing real client is reported', async () => {
	const { code, stderr } = await conformance([join(CORPUS, 'help.txt')], { ...process.env, PATH: '/nonexistent' });
	expect(code).toBe(2);
	expect(stderr).toContain("can't find a docker client on your PATH");
});

test('a program other than docker is refused as the real client', async () => {
	const { code, stderr } = await conformance([`--docker=${process.execPath}`, join(CORPUS, 'help.txt')]);
	expect(code).toBe(2);
	expect(stderr).toContain('--docker needs the path of a docker client');
});
