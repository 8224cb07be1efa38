import { beforeEach, expect, it, vi } from 'vitest';
import { sandboxRecording } from '../../../../src/app/tools/sandbox/start-shape.ts';
import type { UiState } from '../../../../src/app/work/saving/ui-state.ts';
import { Autosaver } from '../../../../src/app/work/saving/autosaver.ts';
import { PageStorage } from '../../../../src/app/storage/storage.ts';
import { loadSavedRecording } from '../../../../src/classroom/progress/unpack.ts';
import { WorldStore } from '../../../../src/app/storage/world-store.ts';
import type { Input } from '../../../../src/core/world/recording.ts';
import { TestBox } from '../../storage/box.ts';

const EMPTY = sandboxRecording({ managers: 1, workers: 0, formed: true, era: '28.2', seed: 7 });
let worlds: WorldStore;
beforeEach(() => {
	const box = new TestBox();
	worlds = new WorldStore(new PageStorage(() => box));
});

function openTab(id?: string, lesson = '') {
	const inputs = id === undefined ? [] : loadSavedRecording(worlds, id)!.inputs;
	const keeper = new Autosaver(worlds, () => ({ recording: { ...EMPTY, lesson, inputs }, desk: {} as UiState }), id);
	const give = (input: Input): void => {
		inputs.push(input);
		keeper.changed();
		keeper.saveNow();
	};
	return {
		keeper,
		type: (data: string) => give({ t: 0, type: 'key', machine: 'mgr1', data }),
		resize: () => give({ t: 0, type: 'size', machine: 'mgr1', columns: 80, rows: 24 })
	};
}

const stored = (lesson = ''): string[] =>
	worlds
		.of(lesson)
		.map(({ id }) => loadSavedRecording(worlds, id)!.inputs.map((input) => (input.type === 'key' ? input.data : '')))
		.map((keys) => keys.join(''))
		.sort();

it('stores a change with several parts only once it is complete', () => {
	const { keeper, type } = openTab();
	type('a');
	const [outer, inner] = [keeper.hold(), keeper.hold()];
	type('b');
	inner();
	expect(stored()).toEqual(['a']);
	outer();
	expect(stored()).toEqual(['ab']);
});

it('keeps what two tabs have done, in whichever order they store it', () => {
	for (const order of ['ab', 'ba', 'aab', 'abab', 'baab']) {
		for (const { id } of worlds.of('')) worlds.remove(id);
		const a = openTab();
		a.type('0');
		worlds.rename(a.keeper.id, 'Mine');
		const b = openTab(a.keeper.id);
		for (const tab of order) (tab === 'a' ? a : b).type(tab);
		expect(stored(), order).toEqual([`0${order.replaceAll('b', '')}`, `0${order.replaceAll('a', '')}`]);
		expect(worlds.of('').map(({ name }) => name)).toEqual(['Mine', 'Mine']);
	}
});

it('keeps both if two tabs store at the same moment, and neither sees the other', () => {
	const first = openTab();
	first.type('0');
	const [a, b] = [openTab(first.keeper.id), openTab(first.keeper.id)];
	const before = worlds.get(first.keeper.id);
	a.type('a');
	vi.spyOn(worlds, 'get').mockReturnValueOnce(before);
	b.type('b');
	expect(stored()).toEqual(['0b']);
	for (const { keeper } of [first, a, b]) keeper.saveNow();
	expect(stored()).toEqual(['0a', '0b']);
});

it("doesn't replace or copy anything for an idle tab", () => {
	const a = openTab();
	a.type('0');
	const b = openTab(a.keeper.id);
	b.resize();
	a.type('a');
	b.resize();
	expect(stored()).toEqual(['0a']);
});

it('keeps the sessions of five tabs for one lesson, and links each to another', () => {
	const first = openTab(undefined, 'one');
	first.type('0');
	const tabs = [first, ...[1, 2, 3, 4].map(() => openTab(first.keeper.id, 'one'))];
	for (const [i, tab] of tabs.entries()) tab.type(String(i + 1));
	expect(stored('one')).toEqual(['01', '02', '03', '04', '05']);
	for (const { keeper } of tabs) expect(worlds.concurrentWith(keeper.id)).not.toEqual([]);
});

it('stores a crash marker together with its simulation, and removes both together', () => {
	const { keeper } = openTab();
	keeper.setCrashMarker(3);
	expect([worlds.get(keeper.id)?.id, worlds.risk(keeper.id)]).toEqual([keeper.id, 3]);
	worlds.remove(keeper.id);
	expect(worlds.risk(keeper.id)).toBeUndefined();
});

it('keeps sandboxes and links, however many error examples are opened', () => {
	const store = (id: string, isShared: boolean, desk: Partial<UiState> = {}): void => {
		new Autosaver(worlds, () => ({ recording: EMPTY, desk: desk as UiState }), id, undefined, isShared).saveNow();
	};
	store('own', false);
	store('link', true);
	for (let i = 0; i < 12; i++) store(`example${i}`, true, { errorEntry: 'no-leader' });
	const ids = worlds.of('').map(({ id }) => id);
	expect(ids).toHaveLength(12);
	expect(ids).toEqual(expect.arrayContaining(['own', 'link']));
});
