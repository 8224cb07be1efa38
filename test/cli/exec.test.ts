import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { World } from '../../src/common/eager-world.ts';
import { swarmlab } from './swarmlab.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-exec-'));
const file = join(folder, 'script.txt');
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => vi.restoreAllMocks());

function exec(script: string, ...flags: string[]): ReturnType<typeof swarmlab> {
	writeFileSync(file, script);
	return swarmlab('exec', ...flags, file);
}

test('a command that never ends times out, and the next one runs', async () => {
	const { stdout } = await exec('mgr1$ while sleep 60; do :; done\nmgr1$ echo next\n');
	expect(stdout).toContain('swarmlab: still running after 600 virtual seconds.');
	expect(stdout).toContain('mgr1$ echo next\nnext\n');
});

test('--era also sets the version of the client', async () => {
	const { stdout } = await exec(
		"mgr1$ docker version -f '{{.Client.Version}} {{.Server.Version}}'\n",
		'--era',
		'19.03'
	);
	expect(stdout).toMatch(/^19\.03\S* 19\.03\S*$/m);
});

test("an internal error is reported in one line, with the script's line number", async () => {
	vi.spyOn(World.prototype, 'fault').mockImplementation(() => {
		throw new TypeError('planted\nin two lines');
	});
	const { code, stdout, stderr } = await exec('mgr1$ echo before\n# fault stop mgr1\nmgr1$ echo after\n');
	expect(stdout).toBe('mgr1$ echo before\nbefore\n');
	expect(stderr).toBe(
		`${file}:2: stopped by a bug in Swarmlab (TypeError: planted). For a report, run it again with SWARMLAB_DEBUG=1.\n`
	);
	expect(code).toBe(1);
});

test('a script that never ends is refused', { tags: 'unix' }, async () => {
	expect(await swarmlab('exec', '/dev/zero')).toEqual({
		code: 1,
		stdout: '',
		stderr: "swarmlab exec: /dev/zero is larger than 50 MB, which is Swarmlab's limit\n"
	});
});
