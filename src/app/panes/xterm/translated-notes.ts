// The simulation writes its notes in English, so that a replay is the same for everybody. They're translated on their way to the screen.
import type { NoteTranslator } from '../../../languages/note-translator.ts';
import { byLanguage, type Language } from '../../../core/locale/languages.ts';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';

/** As core/shell/terminal/announcer.ts writes it, or core/world/machine.ts when the power is cut. */
const NOTE = /(\x1b\[(?:36|0)m)(Swarmlab[^\x1b]{1,400}(?=\x1b\[39m)|\[\S+: no power\])/g;

const FILES = import.meta.glob<NoteTranslator>('../../../languages/*/notes.ts', { import: 'notes' });
const TRANSLATORS = byLanguage((language) => {
	const load = FILES[`../../../languages/${language}/notes.ts`];
	return load && new Lazy(load);
});

/** undefined if this text needs nothing that isn't there yet. */
export function loadNotesFor(text: string, language: Language): Promise<unknown> | undefined {
	const late = TRANSLATORS[language];
	return late && !late.loaded && text.search(NOTE) >= 0 ? late.request() : undefined;
}

export function withTranslatedNotes(text: string, language: Language): string {
	const translate = TRANSLATORS[language]?.loaded;
	return translate ? text.replace(NOTE, (_, colour: string, note: string) => colour + (translate(note) ?? note)) : text;
}
