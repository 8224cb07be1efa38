import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { postCopyContents } from '../../src/cli/site-posts.ts';
import { filesIn, readSite } from '../../src/site/file-list.ts';
import { indexIn } from '../../src/site/page-index.ts';
import { swarmlab } from '../cli/swarmlab.ts';

const root = mkdtempSync(join(tmpdir(), 'swarmlab-posts-'));
const copy = join(root, 'lab');
const read = (name: string): string => readFileSync(join(copy, name), 'utf8');
const missing = (names: readonly string[]): string[] => names.filter((name) => !existsSync(join(copy, name)));
/** Returns the matches of a pattern in the copy's files of one kind. There must be some. */
function foundIn(kind: RegExp, pattern: RegExp): string[] {
	const found = filesIn(copy).flatMap((name) => (kind.test(name) ? (read(name).match(pattern) ?? []) : []));
	expect(found).not.toEqual([]);
	return found;
}

beforeAll(async () => {
	const { code, stdout } = await swarmlab('site', '--posts', '--out', copy, '--url', 'https://example.org/lab');
	expect(code).toBe(0);
	expect(stdout).toContain('src="https://example.org/lab/embed.js"></script>\n<swarm-lab post>');
});
afterAll(() => rmSync(root, { recursive: true }));

it("has at most a third of the whole site's bytes and files", () => {
	const bytes = (files: Map<string, Uint8Array>): number =>
		[...files.values()].reduce((sum, { length }) => sum + length, 0);
	const [small, full] = [readSite(copy), readSite('dist')];
	console.log(`${bytes(small)} of ${bytes(full)} bytes, in ${small.size} of ${full.size} files`);
	expect(bytes(small)).toBeLessThanOrEqual(bytes(full) / 3);
	expect(small.size).toBeLessThanOrEqual(full.size / 3);
});

it('has every file that its pages link to, and that its scripts and styles import', () => {
	expect(missing(foundIn(/\.html$/, /(?<= (?:src|href)=")[\w./-]+(?=["#])/g))).toEqual([]);
	const imported = foundIn(/^assets\/.*\.(?:js|css)$/, /(?<=(?:from"|import"|url\()\.\/)[\w.-]+/g);
	expect(missing(imported.map((name) => `assets/${name}`))).toEqual([]);
	expect(read('index.html')).toContain('href="./licenses.txt"');
});

it("has all the code of the simulation, the panes, the diagrams and a post's panel", () => {
	const NEEDED =
		/src\/(?:post|app\/(?:panes|xterm|editor|cluster|embed\/(?:post|blocks)|tools\/drill)|core\/(?:api|docker|engine|images|linux|programs|shell|swarm))\/|languages\/[\w-]+\/(?:page|cluster|editor|notes|panel|keys|drill)\.ts/;
	const sourcesOf = (folder: string): string[] =>
		filesIn(folder)
			.filter((name) => existsSync(`dist/${name}.map`))
			.flatMap((name) => (JSON.parse(readFileSync(`dist/${name}.map`, 'utf8')) as { sources: string[] }).sources)
			.filter((source) => NEEDED.test(source));
	const copied = new Set(sourcesOf(copy));
	expect(copied.size).toBeGreaterThan(500);
	const leftOut = sourcesOf('dist').filter((source) => !copied.has(source));
	// Only figures, the lessons' films and the start page's tour use these.
	expect([...new Set(leftOut.map((source) => source.replace(/^.*src\//, '')))].sort()).toEqual([
		'app/cluster/diagrams/frame/Still.svelte',
		'app/cluster/diagrams/frame/still.ts',
		...['Controls.svelte', 'Scrubber.svelte', 'keys.ts', 'output-lines.ts', 'texts.ts'].map(
			(name) => `app/cluster/film/${name}`
		)
	]);
});

it('says why it shows no lesson', () => {
	expect(read('embed/_missing.js')).toMatch(/doesn't have the lesson.*没有收录课程/);
	expect(read('embed-live.html')).not.toContain('first-swarm');
});

it("removes an earlier copy's assets, and nothing else", async () => {
	const out = join(root, 'earlier');
	const names = ['assets/old-12345678.js', 'assets/mine.js', 'mine.txt'];
	mkdirSync(join(out, 'assets'), { recursive: true });
	for (const name of names) writeFileSync(join(out, name), '');
	writeFileSync(join(out, 'post-assets.json'), JSON.stringify([names[0], 'assets/../mine.txt']));
	expect(await swarmlab('site', '--posts', '--out', out)).toMatchObject({ code: 0 });
	expect(names.map((name) => existsSync(join(out, name)))).toEqual([false, true, true]);
});

it('takes what a post embeds, stays under 10 MB, and keeps it for older posts', async () => {
	const [out, post] = [join(root, 'puzzle'), join(root, 'post.md')];
	const lab = '<swarm-lab lesson="swarm-mesh" step="firewall"></swarm-lab>';
	const others = '<iframe src="/puzzle/embed/figures/quorum.html"></iframe>\n\n`<swarm-lab lesson="in-code">`';
	writeFileSync(post, `<script async src="http://127.0.0.1:8000/embed.js"></script>${lab}\n\n${others}\n`);
	const { stdout } = await swarmlab('site', '--posts', post, '--out', out);
	expect(stdout).toContain('Your posts can embed: swarm-mesh, quorum\n');
	expect(stdout).toContain("your readers can't reach. Use /puzzle/ instead of http://127.0.0.1:8000/\n");
	const files = readSite(out);
	const bytes = [...files.values()].reduce((sum, { length }) => sum + length, 0);
	console.log(`With a lesson and a figure: ${bytes} bytes`);
	expect(bytes).toBeLessThan(10e6);
	const { lessons, course } = indexIn(readFileSync(join(out, 'embed-live.html'), 'utf8'));
	const needed = [
		course,
		...Object.values(lessons[0]!.files),
		'embed/swarm-mesh.js',
		'embed/figures/quorum.zh-CN.html'
	];
	expect(needed.filter((name) => !files.has(name))).toEqual([]);
	expect(files.has('embed/figures/election.html')).toBe(false);
	expect(postCopyContents([], out)).toMatchObject({
		folders: [resolve('lessons/swarm-mesh')],
		figures: ['quorum', '']
	});
});

it('names the post that embeds an unknown lesson', () => {
	const post = join(root, 'own.html');
	writeFileSync(post, '<swarm-lab lesson="mine"></swarm-lab>');
	expect(() => postCopyContents([post], undefined)).toThrow(`${post} embeds the lesson mine`);
	expect(() => postCopyContents(['../mine'], undefined)).toThrow("there's no post, folder or lesson");
});

it('leaves a full copy as it is', async () => {
	const out = join(root, 'full');
	await swarmlab('site', 'lessons/first-swarm', '--out', out);
	const index = readFileSync(join(out, 'index.html'), 'utf8');
	const { code, stderr } = await swarmlab('site', '--posts', '--out', out);
	expect(code).toBe(1);
	expect(stderr).toContain('has a full copy of Swarmlab');
	expect(readFileSync(join(out, 'index.html'), 'utf8')).toBe(index);
});

it.each(['--course', '--pages', '--scorm first-swarm'])('refuses %s', async (other) => {
	const words = other.split(' ');
	const { code, stderr } = await swarmlab('site', '--posts', '--out', join(root, 'none'), ...words);
	expect(code).toBe(2);
	expect(stderr).toContain(`without ${words[0]!}`);
});
