import { mount, unmount } from 'svelte';
import type { Cleaned, OwnValue } from '../../../core/cleaning/clean.ts';
import type { Language } from '../../../core/locale/languages.ts';
import NeededDialog from './NeededDialog.svelte';
import { CLEANING_TEXTS } from './texts.ts';

/** What a learner has decided about their values, for one recipient. It's forgotten when the page is closed. */
export class Agreement {
	/** The values that go along. */
	readonly kept = new Set<string>();
	/** The values that are replaced, although the session then turns out differently. */
	readonly withheld = new Set<string>();

	/** Returns the needed values that the learner hasn't decided about. */
	open(needed: readonly OwnValue[]): OwnValue[] {
		return needed.filter(({ value }) => !this.withheld.has(value));
	}

	decide(values: readonly OwnValue[], isKept: boolean): void {
		for (const { value } of values) {
			(isKept ? this.kept : this.withheld).add(value);
			(isKept ? this.withheld : this.kept).delete(value);
		}
	}

	/**
	 * Cleans something, and asks the learner if it then turns out differently.
	 * @param purpose 'work' if it's going to be graded
	 * @returns undefined if the learner would rather not send it
	 */
	async obtain<Result extends Pick<Cleaned, 'needed'>>(
		clean: (kept: readonly string[]) => Promise<Result>,
		purpose: 'session' | 'work',
		language: Language
	): Promise<Result | undefined> {
		const result = await clean([...this.kept]);
		const needed = this.open(result.needed);
		if (needed.length === 0) return result;
		const isKept = await ask(needed, purpose, language);
		if (isKept === undefined) return undefined;
		this.decide(needed, isKept);
		return isKept ? clean([...this.kept]) : result;
	}
}

function ask(values: OwnValue[], purpose: 'session' | 'work', language: Language): Promise<boolean | undefined> {
	return new Promise((resolve) => {
		const onclose = (): void => {
			resolve(undefined);
			void unmount(dialog);
		};
		const props = { values, purpose, t: CLEANING_TEXTS[language], onchoose: resolve, onclose };
		const dialog = mount(NeededDialog, { target: document.body, props });
	});
}
