import {
	insertCompletionText,
	startCompletion,
	type Completion,
	type CompletionSource
} from '@codemirror/autocomplete';
import type { EditorView } from '@codemirror/view';
import { suggestions, type Suggestion } from '../../../core/docker/compose/suggest.ts';
import { isStackFile } from './file-kind.ts';

/**
 * Completes keys and values in a stack file.
 * @param newest the last version 3.x that the machine's client knows
 * @param ignored what stands beside a key that Swarm ignores
 */
export function stackCompletion(path: string, newest: number, ignored: string): CompletionSource {
	return ({ state, pos, explicit }) => {
		const text = state.doc.toString();
		const found = newest > 0 && isStackFile(path, text) ? suggestions(text, pos, newest) : undefined;
		if (!found) return null;
		// Otherwise, indenting a line would open the list, and Enter would choose from it.
		if (found.from === pos && !explicit && !text.slice(0, pos).endsWith(': ')) return null;
		const hasColon = /^[\w.-]*:/.test(state.sliceDoc(pos, state.doc.lineAt(pos).to));
		const options = found.options.map(({ word, kind, isIgnored }): Completion => ({
			label: word,
			...(isIgnored && { detail: ignored, boost: -50 }),
			...(kind !== 'value' && !hasColon && { apply: (view, _, from, to) => insertKey(view, word, kind, from, to) })
		}));
		// A value that's complete needs no list, which would take the next Enter.
		const typed = text.slice(found.from, pos);
		if (!explicit && found.options.some(({ word, kind }) => kind === 'value' && word === typed)) return null;
		return { from: found.from, options };
	};
}

/** Writes a key with its colon, and goes to where its value belongs. */
function insertKey(view: EditorView, key: string, kind: Suggestion['kind'], from: number, to: number): void {
	const below = `\n${' '.repeat(from - view.state.doc.lineAt(from).from + 2)}`;
	const after = kind === 'text' ? ' ' : kind === 'list' ? `${below}- ` : below;
	view.dispatch(insertCompletionText(view.state, `${key}:${after}`, from, to));
	if (kind === 'text') startCompletion(view);
}
