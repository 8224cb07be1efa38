import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { expect, it, onTestFinished } from 'vitest';
import { scormContents } from '../../src/cli/scorm-contents.ts';
import { writeScormPackage } from '../../src/cli/scorm.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { swarmlab } from './swarmlab.ts';

// test/browser/class/scorm.test.ts tests how a package behaves in a learning platform.
it.each([[['first-swarm']], [['accessing-services', 'first-swarm']]])(
	'the manifest for %j lists all files',
	async (ids) => {
		const out = join(temporaryFolder(), 'package.zip');
		expect(await swarmlab('site', ...ids.flatMap((id) => ['--scorm', id]), '--out', out)).toMatchObject({ code: 0 });
		const files = unzipSync(readFileSync(out));
		const python =
			'import sys,json,xml.etree.ElementTree as x; print(json.dumps([e.get("href") for e in x.parse(sys.stdin.buffer).iter() if e.tag.endswith("}file")]))';
		const listed = execFileSync('python3', ['-c', python], { input: files['imsmanifest.xml'], encoding: 'utf8' });
		expect([...(JSON.parse(listed) as string[]).map(decodeURI), 'imsmanifest.xml'].sort()).toEqual(
			Object.keys(files).sort()
		);
	}
);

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
	expect(await swarmlab('site', '--scorm', 'lost', '--scorm', 'first-swarm', '--out', out)).toMatchObject({
		code: 1,
		stderr: expect.stringMatching(/no lesson lost.* ship-your-app/) as string
	});
	expect(existsSync(out)).toBe(false);
});

it("lets learners report problems, but not open the lesson's file with its solution", async () => {
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-scorm-'));
	onTestFinished(() => rmSync(folder, { recursive: true }));
	const [out, url] = [join(folder, 'lesson.zip'), 'https://github.com/ada/lessons'];
	expect((await swarmlab('site', '--scorm', 'first-swarm', '--out', out, '--repository', url)).code).toBe(0);
	const files = unzipSync(readFileSync(out), { filter: ({ name }) => /\.(json|html)$/.test(name) });
	const addresses = Object.values(files).flatMap(
		(bytes) => strFromU8(bytes).match(/https:[^"]*ada\/lessons[^"]*/g) ?? []
	);
	expect([...new Set(addresses)]).toEqual([url]);
});

it.each([
	[['access-mesh', 'first-swarm', 'lessons/access-mesh'], [], ['access-mesh', 'first-swarm']],
	[['lessons/access-mesh'], ['lessons/first-swarm'], ['access-mesh', 'first-swarm']],
	[['first-steps'], ['lessons'], ['first-swarm']],
	[['classic-swarm'], [], ['classic-swarm']],
	[['chapter:classic-swarm'], [], ['classic-swarm', 'classic-swarm-later']]
])('--scorm %j with %j packs %j', (names, words, ids) => {
	expect(scormContents(names, words).ids).toEqual(ids);
});

it('omits characters that are invalid in XML from the manifest', () => {
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-scorm-'));
	onTestFinished(() => rmSync(folder, { recursive: true }));
	const out = join(folder, 'lesson.zip');
	writeScormPackage({ ...scormContents(['lessons/first-swarm'], []), title: 'A\0\x1bB\vC\uffff& 𠮷' }, out);
	const files = unzipSync(readFileSync(out), { filter: ({ name }) => name === 'imsmanifest.xml' });
	expect(/<title>(.*?)</.exec(strFromU8(files['imsmanifest.xml']!))?.[1]).toBe('A B C &amp; 𠮷');
});
