import { parseHTML } from 'linkedom';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { PostWork } from '../../../src/app/embed/loader/post/post-work.ts';
import { describeRun, noteOn, type Run } from '../../../src/app/embed/loader/post/progress.ts';
import { readLab } from '../../../src/app/embed/post/saved-lab.ts';
import { shortChecksum } from '../../../src/app/storage/checksum.ts';
import { PageStorage } from '../../../src/app/storage/storage.ts';
import { readRecording } from '../../../src/core/world/recording.ts';
import { postButtons } from '../../../src/languages/en/post-buttons.ts';
import { findPosts } from '../../../src/post/html/find-posts.ts';
import type { ActionResult, PostCluster } from '../../../src/post/post-types.ts';
import { isStartOf, pageName, seriesOf } from '../../../src/post/series.ts';

const KEY = 'swarm-lab-post series /one';
const texts = new Map<string, string>();
let capacity: number;
beforeEach(() => {
	texts.clear();
	capacity = Infinity;
	vi.stubGlobal('localStorage', {
		get length() {
			return texts.size;
		},
		key: (i: number) => [...texts.keys()][i] ?? null,
		getItem: (key: string) => texts.get(key) ?? null,
		removeItem: (key: string) => texts.delete(key),
		setItem(key: string, text: string) {
			if (texts.size >= capacity) throw new DOMException('', 'QuotaExceededError');
			texts.set(key, text);
		}
	});
});
afterEach(() => void vi.unstubAllGlobals());

const clusterOf = (names: string): PostCluster => ({
	machines: [...names].map((name) => ({ name, role: 'manager' })),
	isFormed: false
});

/** @param content stands for the post's title and commands */
function open(address: string, content = '', start?: string): PostWork {
	const [name, series] = [pageName(address), start ? { name: pageName(start), start } : undefined];
	return new PostWork({
		name,
		series,
		identity: { address: address.replace(/^[^?#]*/, ''), content },
		isFirstPage: isStartOf(series, name, address),
		plan: () => ({ cluster: clusterOf('a'), blocks: [], problems: [] })
	});
}
const visit = (page: string): PostWork => open(page, '', '/one');
const documentOf = (html: string): Document => parseHTML(`<html><body>${html}</body></html>`).document;

it('plans a page as on the first visit, unless its machines have been edited', () => {
	visit('/one').save(clusterOf('a'), '1');
	visit('/two').save(clusterOf('ab'), '2');
	const plan = (page: string, names: string): unknown =>
		visit(page).plan((earlier) => ({ earlier, cluster: clusterOf(names) }));
	expect(plan('/one', 'a')).toEqual({ cluster: clusterOf('ab') });
	expect(plan('/two', 'b')).toEqual({ earlier: clusterOf('a'), cluster: clusterOf('ab') });
	expect(plan('/one', 'c')).toEqual({ earlier: clusterOf('ab'), cluster: clusterOf('abc') });
});

it('notices that the machines have been edited', () => {
	open('/post').save(clusterOf('ab'), '1');
	const isOutdated = (names: string): boolean => {
		const work = open('/post', names);
		work.plan(() => ({ cluster: clusterOf(names) }));
		return work.isOutdated;
	};
	expect(['ab', 'ac'].map(isOutdated)).toEqual([false, true]);
});

it.each(['/view?slug=', '/?/', '/#/view?id=', '/#'])('keeps the posts at %sa and …b apart', (address) => {
	const [first, second] = [open(`${address}a`, 'A'), open(`${address}b`, 'B')];
	first.save(clusterOf('a'), '1');
	second.maybeReload(false);
	expect(second.hasCluster).toBe(false);
	second.save(clusterOf('a'), '2');
	const later = [open(`${address}a&ref=x`, 'A'), open(`${address}b&ref=x`, 'B'), open(`${address}a`, 'edited')];
	expect(later.map(({ lab }) => lab)).toEqual(['1', '2', '1']);
});

it('keeps series and their pages apart if only their queries differ', () => {
	open('/view?slug=a', 'A', '/view?slug=a').save(clusterOf('a'), '1');
	const [next, other] = [open('/view?slug=b', 'B', '/view?slug=a'), open('/view?slug=d', 'D', '/view?slug=c')];
	expect([next.lab, next.page.inherited, next.hasLaterCluster]).toEqual(['1', 1, false]);
	expect([other.lab, other.lacksEarlierPages]).toEqual([undefined, true]);
});

it("recognises a series' first page, however its address is escaped", () => {
	expect(open('/%e9%9b%86%e7%be%a4/', '', '/集群/').lacksEarlierPages).toBe(false);
});

it('knows when a reader has begun in the middle', () => {
	expect([visit('/one').lacksEarlierPages, visit('/two').lacksEarlierPages]).toEqual([false, true]);
	visit('/two').save(clusterOf('a'), '1');
	expect(visit('/one').hasLaterCluster).toBe(true);
});

it("neither overwrites another tab's work nor drops unsaved work for it", () => {
	const [first, second, idle] = [visit('/one'), visit('/one'), visit('/two')];
	first.save(clusterOf('a'), '1');
	second.save(clusterOf('a'), '2');
	expect([idle.maybeReload(true), idle.lab]).toEqual([true, '1']);
	expect([second.maybeReload(true), second.lab, second.warnsOfLoss]).toEqual([false, '2', true]);
});

it('runs without storage that is damaged, newer, full or blocked', () => {
	const isSaved = (): boolean => {
		const work = visit('/one');
		expect(work.hasCluster).toBe(false);
		work.save(clusterOf('a'), '1');
		return !work.isUnsaved;
	};
	texts.set(KEY, '1 1 abc\n{"cluster":');
	expect(isSaved()).toBe(true);
	texts.set(KEY, '4 1 abc\n{}');
	expect(isSaved()).toBe(false);
	texts.clear();
	capacity = 0;
	expect(isSaved()).toBe(false);
	vi.stubGlobal('localStorage', null);
	expect(isSaved()).toBe(false);
	expect(readLab('{"recording":{"version":99,"inputs":[]}}', readRecording)).toBeUndefined();
});

it.each([1, 2])('reads an entry of version %i as it is, and saves it with the current version', (version) => {
	const run: Run = { machines: ['a'], file: undefined, choice: '', outcome: [{ status: 'done', code: 0 }] };
	const page = { inherited: 0, runs: { key: run }, setUp: [], skipsEarlier: false };
	const json = JSON.stringify({ cluster: clusterOf('a'), pages: { '/one': page }, lab: 1 });
	texts.set(KEY, `${version} 1 ${shortChecksum(json)}\n${json}`);
	visit('/one').save(clusterOf('a'));
	expect(texts.get(KEY)).toMatch(/^3 /);
	expect([visit('/one').lab, visit('/one').page.runs]).toEqual(['1', { key: run }]);
});

it('says how far an interrupted run has got', () => {
	const describe = (progress: NonNullable<Run['progress']>): string =>
		describeRun(
			{ machines: ['a', 'a'], file: undefined, choice: '', outcome: 'interrupted', progress },
			false,
			postButtons
		)[1];
	const [results, typed] = [[{ status: 'done', code: 0 } as const], { machine: 'b', after: 0 }];
	expect(describe({ results: [], typed })).toBe('Interrupted after 1 of 2');
	expect(describe({ results })).toBe('Interrupted after 1 of 2');
	expect(describe({ results, typed })).toBe('Started on a and b');
});

it('stays within its limits, and gives way to the course', () => {
	const course = new PageStorage(() => localStorage);
	course.write('progress.a', 'kept');
	const posts = (): string[] => [...texts.keys()].filter((key) => key.startsWith('swarm-lab-post'));
	for (let i = 0; i < 25; i++) open(`/${i}`).save(clusterOf('a'), '1');
	expect(posts()).toHaveLength(20);
	for (const name of ['/big', '/bigger']) open(name).save(clusterOf('a'), `"${'x'.repeat(600_000)}"`);
	expect(posts().filter((key) => key.includes('big'))).toEqual(['swarm-lab-post /bigger']);
	capacity = texts.size;
	expect([course.write('progress.b', 'new'), course.read('progress.a')]).toEqual([true, 'kept']);
});

it('only links to a series that is named by a web address', () => {
	const read = (value: string): unknown => seriesOf(documentOf(`<p data-series="${value}">`).querySelector('p'));
	for (const start of ['/a/', '/a.html?utm_id=1', 'https://blog.example/a/index.html#top'])
		expect(read(start)).toEqual({ name: '/a', start });
	for (const name of ['Basics', 'javascript:void 0', 'https://']) expect(read(name)).toEqual({ name });
});

it("finds the posts in a list, but not readers' comments", () => {
	const count = (html: string): number => findPosts([...documentOf(html).querySelectorAll('swarm-lab,script')]).length;
	const [post, tag] = ['<h2>Title</h2><pre>$ docker ps</pre>', '<swarm-lab post></swarm-lab>'];
	expect(count(`<div>${post}${tag}</div>`.repeat(2))).toBe(2);
	expect(count(`${tag}${post}${tag}`)).toBe(1);
	expect(
		count(
			`<script data-post></script>${`<article>${post}</article>`.repeat(2)}<article class="comment">${post}</article>`
		)
	).toBe(2);
});

it('describes blocks whose commands end differently', () => {
	const describe = (results: Partial<ActionResult>[], mayFail = false): string => {
		const outcome = results.map((result): ActionResult => ({ status: 'done', code: 0, ...result }));
		const run: Run = { machines: outcome.map(() => 'a'), file: undefined, choice: '', outcome };
		return [describeRun(run, mayFail, postButtons)[1], noteOn(run, postButtons)?.label].filter(Boolean).join('; ');
	};
	const shown = { status: 'failed', remark: 'shown' } as const;
	expect(describe([{ remark: 'unneeded' }, { ranOn: 'b' }])).toBe('Ran on b; Not needed here (1 of 2 commands)');
	expect(describe([{ remark: 'unneeded' }, { remark: 'unsimulated' }])).toMatch(/^Not simulated;/);
	expect(describe([{ remark: 'unsimulated' }])).toBe('Not simulated; This step was skipped');
	expect(describe([{ shortened: 'docker info' }])).toBe('Ran on a; Skipped a part');
	expect(describe([shown])).toBe('Failed, as in the post');
	expect(describe([shown], true)).toBe('Failed on a, as expected');
	expect(describe([shown, { status: 'failed' }])).toMatch(/^1 of 2 failed on a/);
	expect(describe([{}, { status: 'stopped', remark: 'missing' }])).toMatch(/^1 of 2 didn't run; Not run: nothing fits/);
});
