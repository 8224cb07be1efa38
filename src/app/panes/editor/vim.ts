// Vim's keys for a file that `vi` has opened. The library does the editing; writing and quitting are ours.
import { insertNewline } from '@codemirror/commands';
import { EditorState, Facet, type Extension } from '@codemirror/state';
import { drawSelection, EditorView, keymap, type Command } from '@codemirror/view';
import { getCM, vim, Vim, type CodeMirror } from '@replit/codemirror-vim';
import { fullPath } from '../../../core/world/file-inputs.ts';
import type { OpenFiles } from '../../simulation/session/files.svelte.ts';
import type { OpenFile } from '../../simulation/session/open-file.svelte.ts';

interface Target {
	files: OpenFiles;
	file: OpenFile;
	quit: () => void;
}

const MESSAGE_MS = 15_000;

/** The library's ex commands are global, so they find their file in the editor's state. */
const target = Facet.define<Target, Target>({ combine: ([one]) => one! });

/** Vim shows no empty line after a file's last newline, and always writes that newline. */
export const withLastNewline = (text: string): string => text && `${text}\n`;
export const withoutLastNewline = (text: string): string => text.replace(/\n$/, '');

/** Shows a message in the status line. Messages are in Vim's words, like those of the other simulated programs. */
function say(editor: CodeMirror, text: string): void {
	const message = Object.assign(document.createElement('div'), { textContent: text, role: 'status' });
	editor.openNotification(message, { bottom: true, duration: MESSAGE_MS });
}

function isModified(editor: CodeMirror): boolean {
	const { draft, seen } = editor.cm6.state.facet(target).file;
	return draft !== undefined && draft !== (seen?.kind === 'text' ? seen.text : '');
}

/** @param name of another file to write to, or '' @returns whether the file was written */
async function write(editor: CodeMirror, name: string, isForced: boolean): Promise<boolean> {
	const { files, file } = editor.cm6.state.facet(target);
	const refuse = (text: string): false => (say(editor, text), false);
	if (/^[!>]/.test(name)) return refuse('E319: Sorry, the command is not available in this version');
	const path = name ? fullPath(name, file.vi?.folder) : file.path;
	if (path !== file.path && !isForced && (await files.read(file.machine, path)) !== undefined)
		return refuse('E13: File exists (add ! to override)');
	const text = withLastNewline(editor.getValue());
	const refusal = await files.write(file.machine, path, text);
	if (refusal) return refuse(`E212: Can't open file for writing: ${refusal.text}`);
	say(editor, `"${name || file.name}" ${text.split('\n').length - 1}L, ${new Blob([text]).size}B written`);
	return true;
}

/** Each command with its shortest form, when it writes, and whether it quits. */
const EX_COMMANDS = [
	['write', 'w', 'always', false],
	['wq', 'wq', 'always', true],
	['wqall', 'wqa', 'if modified', true],
	['xit', 'x', 'if modified', true],
	['quit', 'q', 'never', true],
	['qall', 'qa', 'never', true]
] as const;

for (const [name, short, writes, quits] of EX_COMMANDS) {
	const run = async (editor: CodeMirror, words: string): Promise<void> => {
		const isForced = words.startsWith('!');
		const { quit } = editor.cm6.state.facet(target);
		if (writes === 'never' && isModified(editor) && !isForced)
			return say(editor, 'E37: No write since last change (add ! to override)');
		const isWriting = writes === 'always' || (writes === 'if modified' && isModified(editor));
		if (isWriting && !(await write(editor, words.slice(isForced ? 1 : 0).trim(), isForced))) return;
		if (quits) quit();
	};
	// If the simulation has stopped, the page says so.
	Vim.defineEx(name, short, (editor, { argString = '' }) => void run(editor, argString).catch(() => {}));
}
Vim.map('ZZ', ':x<CR>', 'normal');
Vim.map('ZQ', ':q!<CR>', 'normal');

const LOOK = EditorView.theme({
	'.cm-scroller .cm-fat-cursor': { outlineColor: 'var(--ink) !important' },
	'&.cm-focused .cm-scroller .cm-fat-cursor': { background: 'var(--ink)', color: 'var(--term-bg) !important' },
	'.cm-cursor': { borderLeftColor: 'var(--ink)' },
	'.cm-selectionBackground': { background: 'var(--line) !important' },
	'.cm-vim-panel, .cm-vim-panel *': {
		color: 'var(--ink) !important',
		font: 'var(--editor-size)/1.6 var(--mono) !important'
	}
});

export const vimKeys = (own: Target): Extension => [
	vim({ status: true }),
	target.of(own),
	// People type a handout's indentation themselves, because vi doesn't add any.
	keymap.of([{ key: 'Enter', run: insertNewline }]),
	EditorState.allowMultipleSelections.of(true),
	drawSelection(),
	LOOK
];

/** Presses a key that a phone's keyboard lacks, such as `<Esc>`. It returns false if Vim has no use for the key. */
export const vimKey =
	(key: string): Command =>
	(view) =>
		Vim.handleKey(getCM(view)!, key, 'user') === true;
