import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { swarmlab } from './swarmlab.ts';

// What a package does in a learning platform: test/browser/scorm.test.ts.
it("says what's wrong with the lesson or the file", async () => {
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-scorm-'));
	onTestFinished(() => rmSync(folder, { recursive: true }));
	const out = join(folder, 'lesson.zip');
	expect(await swarmlab('site', '--scorm', 'first-swarm')).toMatchObject({
		code: 2,
		stderr: expect.stringContaining('--out FILE.zip') as string
	});
	expect(await swarmlab('site', '--scorm', 'lost', '--out', out)).toMatchObject({
		code: 1,
		stderr: expect.stringContaining("there's no lesson lost") as string
	});
	expect(await swarmlab('site', '--scorm', 'lessons', '--out', out)).toMatchObject({
		code: 1,
		stderr: expect.stringMatching(/one lesson, but lessons has \d+/) as string
	});
	expect(existsSync(out)).toBe(false);
});
