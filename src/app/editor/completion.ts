import {
	insertCompletionText,
	startCompletion,
	type Completion,
	type CompletionSource
} from '@codemirror/autocomplete';
import type { EditorView } from '@codemirror/view';
import { suggestions, type Suggestion } from '../../core/docker/compose/suggest.ts';
import { isStackFile } from './file-kind.ts';

/**
 * Completes keys and values in a stack file.
 * @param newest the newest Compose format 3.x that the machine's Docker client supports
 * @param ignored the label shown beside keys that Swarm ignores
 */
export function stackCompletion(path: string, newest: number, ignored: string): CompletionSource {
	return ({ state, pos, explicit }) => {
		const text = state.doc.toString();
		const found = newest > 0 && isStackFile(path, text) ? suggestions(text, pos, newest) : undefined;
		if (!found) return null;
		// Don't open the list after mere indentation, or the next Enter would accept a completion.
		if (found.from === pos && !explicit && !text.slice(0, pos).endsWith(': ')) return null;
		const hasColon = /^[\w.-]*:/.test(state.sliceDoc(pos, state.doc.lineAt(pos).to));
		const options = found.options.map(({ word, kind, isIgnored }): Completion => ({
			label: word,
			...(isIgnored && { detail: ignored, boost: -50 }),
			...(kind !== 'value' && !hasColon && { apply: (view, _, from, to) => insertKey(view, word, kind, from, to) })
		}));
		// Close the list once a value is complete, so that Enter inserts a newline.
		const typed = text.slice(found.from, pos);
		if (!explicit && found.options.some(({ word, kind }) => kind === 'value' && word === typed)) return null;
		return { from: found.from, options };
	};
}

/** Inserts a key and its colon, and moves the cursor to the value's position. */
function insertKey(view: EditorView, key: string, kind: Suggestion['kind'], from: number, to: number): void {
	const below = `\n${' '.repeat(from - view.state.doc.lineAt(from).from + 2)}`;
	const after = kind === 'text' ? ' ' : kind === 'list' ? `${below}- ` : below;
	view.dispatch(insertCompletionText(view.state, `${key}:${after}`, from, to));
	if (kind === 'text') startCompletion(view);
}
