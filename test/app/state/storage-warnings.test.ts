import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { StorageWarnings } from '../../../src/app/state/storage-warnings.svelte.ts';
import { sandboxRecording } from '../../../src/app/tools/sandbox/start-shape.ts';
import { PageStorage } from '../../../src/app/storage/storage.ts';
import { WorldStore } from '../../../src/app/storage/world-store.ts';
import { DEFAULT_ERA } from '../../../src/core/era/era.ts';
import { TestBox } from '../storage/box.ts';

const recording = sandboxRecording({ managers: 1, workers: 0, formed: true, era: DEFAULT_ERA, seed: 1 });
let box: TestBox;
let storage: PageStorage;
let worlds: WorldStore;
let warnings: StorageWarnings;
let at = 0;

beforeEach(() => {
	vi.useFakeTimers();
	box = new TestBox();
	storage = new PageStorage(() => box);
	worlds = new WorldStore(storage);
	warnings = new StorageWarnings(storage, worlds);
});
afterEach(() => {
	vi.useRealTimers();
	vi.unstubAllGlobals();
});

async function save(id: string, lesson = '', isProject = false): Promise<void> {
	worlds.save({ id, by: 'this page', at: ++at, isProject }, { ...recording, lesson }, '{}');
	await vi.advanceTimersByTimeAsync(0);
}
const offered = (): string[] | undefined => warnings.unsaved?.worlds.map(({ id }) => id);

it.each([
	['progress.one', { hasProgress: true }],
	['attempts.one.7', { hasProgress: true }],
	['drill', { hasStack: true }],
	['practice.one', { hasProgress: false }],
	['learner', { hasProgress: false }],
	['class', { hasProgress: false }]
])('reports at once that %s is unsaved, also for a second learner', async (key, work) => {
	storage.setLearner('ana');
	box.room = 0;
	storage.of('ana').write(key, '{}');
	await vi.advanceTimersByTimeAsync(0);
	expect(warnings.unsaved).toMatchObject({ why: 'full', ...work });
});

it("doesn't warn about internal keys, or if evicting an old lesson has freed enough space", async () => {
	await save('old', 'one');
	box.room = [...box.texts].flat().join('').length + 5;
	await save('new', 'two');
	storage.write('lesson', '"a lesson whose name is too long"');
	await vi.advanceTimersByTimeAsync(0);
	expect([worlds.of('one'), storage.unsavedKeys(), warnings.unsaved]).toEqual([[], ['lesson'], undefined]);
});

it("offers the latest session and all that autoplay can't recreate, and stores them once there's room", async () => {
	box.room = 0;
	await save('sandbox');
	await save('project', 'one', true);
	await save('earlier', 'two');
	await save('latest', 'three');
	expect(offered()).toEqual(['latest', 'project', 'sandbox']);
	box.room = Infinity;
	await vi.runAllTimersAsync();
	expect(warnings.unsaved).toBeUndefined();
	expect(new WorldStore(new PageStorage(() => box)).all()).toHaveLength(4);
});

it("doesn't overwrite what another tab has stored in the meantime", async () => {
	box.room = 0;
	storage.write('progress.one', 'ours');
	box.room = Infinity;
	box.setItem('swarmlab.progress.one', 'theirs');
	await vi.advanceTimersByTimeAsync(10_000);
	expect([box.getItem('swarmlab.progress.one'), warnings.unsaved?.hasProgress]).toEqual(['theirs', true]);
});

it('stays dismissed until other work is unsaved, or saving fails anew', async () => {
	box.room = 0;
	await save('a');
	warnings.dismiss();
	await save('a');
	await vi.advanceTimersByTimeAsync(10_000);
	expect(offered()).toBeUndefined();
	await save('b');
	expect(offered()).toEqual(['b', 'a']);
	warnings.dismiss();
	box.room = Infinity;
	await vi.runAllTimersAsync();
	box.room = 0;
	await save('b');
	expect(offered()).toEqual(['b']);
});

it.each([
	['(Macintosh) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.5 Safari/605.1.15', 'recording'],
	['(iPhone) AppleWebKit/605.1.15 (KHTML, like Gecko) CriOS/137.0 Mobile/15E148 Safari/604.1', 'recording'],
	['(iPad) AppleWebKit/605.1.15 (KHTML, like Gecko) FxiOS/139.0 Mobile/15E148 Safari/605.1.15', 'recording'],
	['(Macintosh) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/137.0.0.0 Safari/537.36', undefined],
	['(Macintosh; rv:139.0) Gecko/20100101 Firefox/139.0', undefined]
])("only warns about the seven-day storage limit in WebKit, until it's dismissed: %s", (userAgent, expiring) => {
	vi.stubGlobal('navigator', { userAgent });
	vi.stubGlobal('window', globalThis);
	vi.stubGlobal('parent', globalThis);
	vi.stubGlobal('matchMedia', () => ({ matches: false }));
	warnings.noteExpiry('recording');
	expect(warnings.expiring).toBe(expiring);
	warnings.dismissExpiry();
	const later = new StorageWarnings(new PageStorage(() => box), worlds);
	later.noteExpiry('recording');
	expect(later.expiring).toBeUndefined();
});
