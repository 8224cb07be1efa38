import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { PageStorage } from '../../../src/app/storage/storage.ts';
import { packRecording } from '../../../src/classroom/progress/pack.ts';
import { loadSavedRecording, unpackRecording } from '../../../src/classroom/progress/unpack.ts';
import { WorldStore, MAX_SANDBOXES } from '../../../src/app/storage/world-store.ts';
import { isProgress } from '../../../src/classroom/progress/progress.ts';
import { readRecording, type Recording } from '../../../src/core/world/recording.ts';
import { TestBox } from './box.ts';

const RECORDINGS = new URL('../../support/data/recordings/', import.meta.url);
const textOf = (name: string): string => {
	const file = JSON.parse(readFileSync(new URL(`${name}.json`, RECORDINGS), 'utf8')) as { recording: unknown };
	return JSON.stringify(file.recording);
};
const recorded = (name: string): Recording => readRecording(textOf(name));
const NAMES = [
	'unformed-swarm',
	'first-swarm-mode',
	'lesson',
	'pasted-block',
	'stack-and-script',
	'standalone-swarm',
	'typed-by-hand'
];

/** Returns a browser's storage in the formats of early versions, such as commit 08d44cf. */
function oldBox(answers: Record<string, unknown>): TestBox {
	const progress = { step: 'leave', done: ['init', 'join'], assisted: ['join'], answers };
	return new TestBox({
		'swarmlab.language': '"zh-CN"',
		'swarmlab.theme': '"dark"',
		'swarmlab.sizes.desk': '{"lesson":400,"terminal":200,"peeks":240}',
		'swarmlab.lesson': '"quick-start-swarm"',
		'swarmlab.progress.quick-start-swarm': JSON.stringify(progress),
		'swarmlab.sandbox': JSON.stringify(textOf('typed-by-hand')),
		'another page': 'untouched'
	});
}

describe('data stored by an older version', () => {
	it.each([
		['08d44cf', 'join/0'],
		['yesterday', 'join/predict']
	])('is fully migrated to the current format (%s)', (_version, key) => {
		const box = oldBox({ [key]: { choice: 1, sure: 'certain' } });
		const storage = new PageStorage(() => box);
		expect(storage.read('language')).toBe('"zh-CN"');
		expect(storage.read('sizes.desk')).toContain('400');
		const progress: unknown = JSON.parse(storage.read('progress.quick-start-swarm')!);
		expect(isProgress(progress)).toBe(true);
		expect(progress).toEqual({
			step: 'leave',
			done: ['init', 'join'],
			assisted: ['join'],
			answers: { 'join/predict': { choice: 1, sure: 'certain' } }
		});
		const worlds = new WorldStore(storage);
		const [sandbox, ...others] = worlds.of('');
		expect(others).toEqual([]);
		const whole = recorded('typed-by-hand');
		expect(sandbox).toMatchObject({ lesson: '', machines: whole.cluster.machines.length, end: whole.end });
		expect(loadSavedRecording(worlds, sandbox!.id)).toEqual(whole);
		expect(box.texts.has('swarmlab.sandbox')).toBe(false);
		expect(box.texts.get('swarmlab.version')).toBe('2');
		expect(box.texts.get('another page')).toBe('untouched');
		// The next visit must not need another migration.
		const before = new Map(box.texts);
		expect(new PageStorage(() => box).read('theme')).toBe('"dark"');
		expect(box.texts).toEqual(before);
	});

	it('only loses the answers to questions whose choices have changed', () => {
		const answers = { 'cost/2': { choice: 1, sure: 'guess' }, 'drain/0': { choice: 0, sure: 'guess' } };
		const box = new TestBox({
			'swarmlab.progress.access-mesh': JSON.stringify({ step: 'cost', done: ['drain'], assisted: [], answers })
		});
		const progress: unknown = JSON.parse(new PageStorage(() => box).read('progress.access-mesh')!);
		expect(progress).toMatchObject({ done: ['drain'], answers: { 'drain/predict': answers['drain/0'] } });
		expect(JSON.stringify(progress)).not.toContain('cost/');
	});

	it("stays in the old format, and is still readable, if there's no room to migrate it", () => {
		const box = oldBox({});
		const old = box.texts.get('swarmlab.sandbox');
		box.room = [...box.texts].reduce((sum, [key, text]) => sum + key.length + text.length, 0) + 50;
		const storage = new PageStorage(() => box);
		expect(new WorldStore(storage).of('')).toHaveLength(1);
		expect(storage.refusal).toBe('full');
		expect(box.texts.get('swarmlab.sandbox')).toBe(old);
		expect(box.texts.has('swarmlab.version')).toBe(false);
		box.room = Infinity;
		const later = new WorldStore(new PageStorage(() => box));
		expect(loadSavedRecording(later, later.of('')[0]!.id)).toEqual(recorded('typed-by-hand'));
	});

	it('is still migrated if some entries are corrupt', () => {
		const box = oldBox({});
		box.texts.set('swarmlab.sandbox', '"{half');
		box.texts.set('swarmlab.progress.deep-dive-lock', '{half');
		const storage = new PageStorage(() => box);
		expect(new WorldStore(storage).of('')).toEqual([]);
		expect(storage.read('progress.quick-start-swarm')).toContain('leave');
	});
});

describe('when the browser refuses writes, the storage', () => {
	it('keeps everything in memory until the page is closed', () => {
		const storage = new PageStorage(() => {
			throw new DOMException('cookies are blocked', 'SecurityError');
		});
		storage.write('theme', '"dark"');
		expect(storage.read('theme')).toBe('"dark"');
		expect(storage.refusal).toBe('forbidden');
		storage.remove('theme');
		expect(storage.read('theme')).toBeUndefined();
		expect(storage.keys('th')).toEqual([]);
	});

	it("clears its error once there's room again", () => {
		const box = new TestBox({}, 40);
		const storage = new PageStorage(() => box);
		expect(storage.write('long', 'x'.repeat(100))).toBe(false);
		expect(storage.refusal).toBe('full');
		box.room = Infinity;
		expect(storage.write('long', 'x'.repeat(100))).toBe(true);
		expect(storage.refusal).toBeUndefined();
	});
});

const head = (id: string, at: number) => ({ id, at, by: 'this page' });

describe('saved simulations', () => {
	it.each(NAMES)('are compressed to a fraction of their size without loss: %s', (name) => {
		const recording = recorded(name);
		const packed = packRecording(recording);
		expect(unpackRecording(packed)).toEqual(recording);
		expect(packed.length).toBeLessThan(JSON.stringify(recording).length);
	});

	it('are limited to the ten most recent sandboxes, which keep their names', () => {
		const box = new TestBox();
		const worlds = new WorldStore(new PageStorage(() => box));
		const recording = { ...recorded('typed-by-hand'), lesson: '' };
		for (let i = 1; i <= 13; i++) {
			worlds.save(head(`w${i}`, i), recording, '{}');
			// Saving w1 again keeps it among the most recently used.
			worlds.save(head('w1', i + 0.5), recording, '{}');
			if (i === 1) worlds.rename('w1', 'Mine');
		}
		expect(worlds.of('').map(({ id }) => id)).toEqual(['w1', ...[13, 12, 11, 10, 9, 8, 7, 6, 5].map((n) => `w${n}`)]);
		expect(worlds.of('')).toHaveLength(MAX_SANDBOXES);
		expect(worlds.get('w1')).toMatchObject({ name: 'Mine', at: 13.5 });
		worlds.remove('w1');
		expect(worlds.get('w1')).toBeUndefined();
		expect([...box.texts.keys()].filter((key) => key.includes('w1') && !/w1\d/.test(key))).toEqual([]);
	});

	it('from another tab survive when this tab saves', () => {
		const box = new TestBox();
		const [one, two] = [0, 1].map(() => new WorldStore(new PageStorage(() => box))) as [WorldStore, WorldStore];
		const recording = recorded('lesson');
		one.save(head('a', 1), recording, '{"tab":1}');
		two.save(head('b', 2), recording, '{"tab":2}');
		one.save(head('a', 3), recording, '{"tab":1}');
		expect(two.of(recording.lesson).map(({ id }) => id)).toEqual(['a', 'b']);
		expect(one.uiState('b')).toBe('{"tab":2}');
	});

	it("of projects aren't evicted for later lessons", () => {
		const recording = recorded('typed-by-hand');
		const box = new TestBox({}, packRecording(recording).length * 2.5);
		const worlds = new WorldStore(new PageStorage(() => box));
		const ids = ['project', 'a', 'b', 'c'];
		for (const [i, id] of ids.entries())
			worlds.save({ ...head(id, i), isProject: i === 0 }, { ...recording, lesson: id }, '{}');
		expect(ids.filter((id) => worlds.get(id))).toEqual(['project', 'c']);
	});

	describe('that the page has called kept', () => {
		const recording = { ...recorded('typed-by-hand'), lesson: 'one' };
		const storeFor = (sessions: number): WorldStore => {
			const box = new TestBox({}, packRecording(recording).length * (sessions + 0.5));
			return new WorldStore(new PageStorage(() => box));
		};

		it("aren't evicted for another tab's session of the lesson", () => {
			const worlds = storeFor(1);
			worlds.save(head('a', 1), recording, '{}');
			worlds.save({ ...head('b', 2), twins: ['a'] }, recording, '{}');
			expect(worlds.concurrentWith('b').map(({ id }) => id)).toEqual(['a']);
		});

		it("aren't evicted for another lesson", () => {
			const worlds = storeFor(3);
			worlds.save(head('a', 1), recording, '{}');
			worlds.save({ ...head('b', 2), twins: ['a'] }, recording, '{}');
			worlds.save(head('outdated', 3), { ...recording, lesson: 'two' }, '{}');
			worlds.markOutdated('outdated', 'offered');
			worlds.save(head('new', 4), { ...recording, lesson: 'three' }, '{}');
			expect(worlds.all().map(({ id }) => id)).toEqual(['new', 'outdated', 'b', 'a']);
		});

		it("don't count towards a lesson's limit until the learner has answered the offer", () => {
			const worlds = storeFor(Infinity);
			worlds.save(head('outdated', 1), recording, '{}');
			worlds.markOutdated('outdated', 'offered');
			for (const at of [2, 3, 4, 5]) worlds.save(head(`w${at}`, at), recording, '{}');
			expect(worlds.of('one').map(({ id }) => id)).toEqual(['w5', 'w4', 'w3', 'outdated']);
			worlds.markOutdated('outdated', 'answered');
			worlds.save(head('w5', 6), recording, '{}');
			expect(worlds.get('outdated')).toBeUndefined();
		});
	});

	it("of other lessons are evicted for a sandbox, but sandboxes aren't evicted", () => {
		const recording = recorded('typed-by-hand');
		const size = packRecording(recording).length;
		const box = new TestBox({}, size * 3.5);
		const storage = new PageStorage(() => box);
		const worlds = new WorldStore(storage);
		worlds.save(head('lesson', 1), { ...recording, lesson: 'one' }, '{}');
		for (const [i, id] of ['a', 'b', 'c'].entries()) worlds.save(head(id, i + 2), { ...recording, lesson: '' }, '{}');
		expect(storage.refusal).toBeUndefined();
		expect(worlds.of('one')).toEqual([]);
		worlds.save(head('d', 9), { ...recording, lesson: '' }, '{}');
		expect(storage.refusal).toBe('full');
		expect(worlds.of('')).toHaveLength(4);
		expect(new WorldStore(new PageStorage(() => box)).of('').map(({ id }) => id)).toEqual(['c', 'b', 'a']);
	});
});

it("a guest reads the shared settings, sees nobody's work, and changes nothing", () => {
	const box = new TestBox();
	const [own, guest] = [new PageStorage(() => box), new PageStorage(() => box)];
	own.write('learner', 'Ana');
	own.write('theme', 'dark');
	const before = [...box.texts];
	guest.becomeGuest();
	expect([guest.read('learner'), guest.read('theme')]).toEqual([undefined, 'dark']);
	guest.write('lesson', 'first-swarm');
	guest.remove('theme');
	guest.retry();
	expect([guest.read('lesson'), guest.refusal]).toEqual(['first-swarm', undefined]);
	expect([...box.texts]).toEqual(before);
});
