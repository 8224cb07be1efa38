// Tests that files and programs written for Swarmlab 0.2.0 still work with the CLI and the library.
// browser/saved-work/promises.test.ts tests the page.
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { replay } from '../../src/cli/create-world.ts';
import { swarmlab } from '../cli/swarmlab.ts';
import { EXPECTED, fixture, readFixture, summaryOf } from './fixtures.ts';

const out = mkdtempSync(join(tmpdir(), 'swarmlab-promises-'));
afterAll(() => rmSync(out, { recursive: true }));

const rowsOf = (text: string): unknown[] =>
	text
		.trimEnd()
		.split('\n')
		.map((line): unknown => JSON.parse(line));

it("a program that imports 'swarmlab' prints the same as with 0.2.0", async () => {
	const log = vi.spyOn(console, 'log').mockImplementation(() => {});
	await import(fixture('world.mjs'));
	const [printed] = log.mock.lastCall as [string];
	log.mockRestore();
	expect(JSON.parse(printed)).toEqual(JSON.parse(readFixture('world.out.json')));
});

describe.each(['sandbox', 'faults'] as const)('the recording %s.json', (name) => {
	const file = fixture(`recordings/${name}.json`);
	const expected = EXPECTED.worlds[name];

	it('replays to the same cluster', () => {
		expect(summaryOf(replay(JSON.parse(readFileSync(file, 'utf8'))).snapshot())).toEqual(expected);
	});

	it('opens with exec --from', async () => {
		const { code, stdout } = await swarmlab('exec', '--from', file, '--json', fixture('cli/services.txt'));
		// Accept any running count, because `service ls` includes tasks on nodes that are down, as Docker does.
		const lines = Object.entries(expected.services).map(([one, text]) => `${one} \\d+${/\/\d+/.exec(text)![0]}\n`);
		expect(rowsOf(stdout)).toMatchObject([{ code: 0, stdout: expect.stringMatching(`^${lines.sort().join('')}$`) }]);
		expect(code).toBe(0);
	});

	it.each(['sh', 'md', 'cast'])('can be exported as %s', async (form) => {
		const saved = join(out, `${name}-${form}`);
		expect(await swarmlab('export', file, '--as', form, '--out', saved)).toMatchObject({ code: 0 });
		const text = readFileSync(saved, 'utf8');
		const shown = form === 'cast' ? rowsOf(text).flatMap((row) => (Array.isArray(row) ? [row[2]] : [])) : [text];
		expect(shown.join('')).toContain('--name web');
	});
});

describe('exec', () => {
	it('exits with 0 even if a simulated command fails', async () => {
		const { code, stdout } = await swarmlab('exec', '--json', fixture('cli/script.txt'));
		expect(rowsOf(stdout)).toMatchObject([
			{ machine: 'mgr1', code: 0, command: 'docker service create --detach --name web --replicas 2 nginx' },
			{ machine: 'mgr2', code: 0, stdout: 'web\n', stderr: '', t: expect.any(Number) },
			{ machine: 'mgr2', code: 1, stderr: expect.stringContaining('nothing') }
		]);
		expect(code).toBe(0);
	});

	it('takes --era, --client, --cluster, --seed and --trace', async () => {
		const flags = ['--era', '19.03', '--client', '28.2', '--cluster', '3m1w', '--seed', '5', fixture('cli/plain.txt')];
		const [nodes, version] = rowsOf((await swarmlab('exec', '--json', ...flags)).stdout);
		expect(nodes).toMatchObject({ stdout: expect.stringMatching(/^(\w{25}\n){4}$/) });
		expect(version).toMatchObject({ stdout: expect.stringMatching(/^19\.03\S* 28\.2\S*\n$/) });
		const plain = await swarmlab('exec', ...flags);
		expect(await swarmlab('exec', ...flags)).toEqual(plain);
		expect((await swarmlab('exec', '--trace', ...flags)).stdout.length).toBeGreaterThan(plain.stdout.length);
	});

	it('has a single manager with Docker 28.2 by default', async () => {
		expect(rowsOf((await swarmlab('exec', '--json', fixture('cli/plain.txt'))).stdout)).toMatchObject([
			{ stdout: expect.stringMatching(/^\w{25}\n$/) },
			{ stdout: expect.stringMatching(/^28\.2\S* 28\.2\S*\n$/) }
		]);
	});
});

it.each([
	[1, 'a line without a prompt', ['exec', fixture('cli/no-prompt.txt')]],
	[1, 'a missing file', ['exec', fixture('cli/missing.txt')]],
	[1, 'a broken lesson', ['site', fixture('cli/broken-lesson'), '--out', join(out, 'broken')]],
	[2, 'an unknown flag', ['exec', '--nonsense', fixture('cli/plain.txt')]],
	[2, 'an unknown form', ['export', fixture('recordings/sandbox.json'), '--as', 'pdf']],
	[2, 'an unknown command', ['nonsense']]
])('the exit code is %i for %s', async (code, _, argv) => {
	expect(await swarmlab(...argv)).toMatchObject({ code });
});

describe('a lesson of format 1', () => {
	it('passes its test', async () => {
		expect(await swarmlab('lesson', 'test', fixture('lessons'), '--seeds', '2')).toMatchObject({ code: 0 });
	});

	it('becomes a site, together with the course', async () => {
		const site = join(out, 'site');
		const flags = ['--out', site, '--course', '--url', 'https://example.org/lab'];
		const { code, stdout } = await swarmlab('site', fixture('lessons'), ...flags);
		expect(code).toBe(0);
		expect(stdout).toContain('src="https://example.org/lab/embed.js"');
		const pages = ['stack-secret.html', 'first-swarm.html', 'embed.html', 'embed.js'];
		const pictures = ['stack-secret', 'first-swarm', 'first-swarm.zh-CN', 'badge'].map((name) => `embed/${name}.svg`);
		expect([...pages, ...pictures].filter((path) => !existsSync(join(site, path)))).toEqual([]);
	});

	it('becomes a package for SCORM 1.2', async () => {
		const zip = join(out, 'scorm.zip');
		expect(await swarmlab('site', '--scorm', fixture('lessons/stack-secret'), '--out', zip)).toMatchObject({ code: 0 });
		const manifest = strFromU8(unzipSync(readFileSync(zip))['imsmanifest.xml']!);
		expect(manifest).toContain('<schemaversion>1.2</schemaversion>');
	});
});
