import { expect, it } from 'vitest';
import { loadRoster, saveRoster } from '../../../src/app/class/teacher/saved-roster.ts';
import { PageStorage } from '../../../src/app/storage/storage.ts';

it('opens a roster from before student numbers, and replaces it with the next change', () => {
	const items = new Map([['swarmlab.class-names', '["Ana","Ben"]']]);
	const opened = (): PageStorage =>
		new PageStorage(() => ({
			getItem: (key) => items.get(key) ?? null,
			setItem: (key, text) => void items.set(key, text),
			removeItem: (key) => void items.delete(key),
			key: (index) => [...items.keys()][index] ?? null,
			length: items.size
		}));
	expect(loadRoster(opened())).toEqual({ names: ['Ana', 'Ben'] });
	const roster = { names: ['Ana', 'Cleo'], numbers: ['0042', ''] };
	saveRoster(opened(), roster);
	expect(loadRoster(opened())).toEqual(roster);
	expect([...items.values()].join()).not.toContain('Ben');
});
