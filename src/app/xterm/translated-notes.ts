// Translates Swarmlab's notes in terminal output for display. The simulation always prints them in English, so that
// replays don't depend on the language.
import type { NoteTranslator } from '../../languages/note-translator.ts';
import { byLanguage, type Language } from '../../core/locale/languages.ts';
import { Lazy } from '../ui/loading/lazy.svelte.ts';

/** Matches a "Swarmlab …" note, or the "[machine: no power]" message, with the colour code before it. */
const NOTE = /(\x1b\[(?:36|0)m)(Swarmlab[^\x1b]{1,400}(?=\x1b\[39m)|\[\S+: no power\])/g;

const FILES = import.meta.glob<NoteTranslator>('../../languages/*/notes.ts', { import: 'notes' });
const TRANSLATORS = byLanguage((language) => {
	const load = FILES[`../../languages/${language}/notes.ts`];
	return load && new Lazy(load);
});

/** Loads the translations if the text contains a note. Returns undefined if nothing has to be loaded. */
export function loadNotesFor(text: string, language: Language): Promise<unknown> | undefined {
	const translator = TRANSLATORS[language];
	return translator && !translator.loaded && text.search(NOTE) >= 0 ? translator.request() : undefined;
}

export function withTranslatedNotes(text: string, language: Language): string {
	const translate = TRANSLATORS[language]?.loaded;
	return translate ? text.replace(NOTE, (_, colour: string, note: string) => colour + (translate(note) ?? note)) : text;
}

/** Returns a function that translates a line of plain output if it's a note. */
export async function translatorOfNotes(language: Language): Promise<(line: string) => string> {
	const translate = await TRANSLATORS[language]?.request();
	return (line) => (line.startsWith('Swarmlab') ? translate?.(line) : undefined) ?? line;
}
