import { escapeText } from '../core/formats/html.ts';
import type { CheckResult } from '../core/lesson/expressions/evaluate.ts';
import { wordObservation, type Observation, type Wording } from '../core/lesson/explain/observation.ts';

/** Turns plain text with code in backticks into HTML. */
export const codedHtml = (text: string): string => escapeText(text).replace(/`([^`]*)`/g, '<code>$1</code>');

/** Returns what the engine has found, as HTML. Returns '' if it has found nothing, or the texts aren't loaded yet. */
export const observationHtml = (found: Observation | undefined, wording: Wording<Observation> | undefined): string =>
	found && wording ? codedHtml(wordObservation(found, wording)) : '';

/** Returns a goal's whole note, from the HTML of what the engine has found and of what the author says. */
export const goalNoteHtml = ({ found, keepsNote }: Partial<CheckResult>, engines: string, authors: string): string =>
	!found ? authors : keepsNote ? `${engines} <br>${authors}` : engines;
