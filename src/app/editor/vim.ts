// Vim mode for files opened with `vi`. The library handles editing, and this module adds the commands for writing and
// quitting.
import { insertNewline } from '@codemirror/commands';
import { EditorState, Facet, type Extension } from '@codemirror/state';
import { drawSelection, EditorView, keymap, type Command } from '@codemirror/view';
import { getCM, vim, Vim, type CodeMirror } from '@replit/codemirror-vim';
import { fullPath } from '../../core/world/file-inputs.ts';
import type { OpenFiles } from '../simulation/session/files.svelte.ts';
import type { OpenFile } from '../simulation/session/open-file.svelte.ts';

interface Target {
	files: OpenFiles;
	file: OpenFile;
	quit: () => void;
}

const MESSAGE_MS = 15_000;

/** The file being edited. It's stored in the editor state because the library's ex commands are global. */
const target = Facet.define<Target, Target>({ combine: ([one]) => one! });

/** Appends the final newline, which Vim hides while editing but always writes. */
export const withLastNewline = (text: string): string => text && `${text}\n`;
export const withoutLastNewline = (text: string): string => text.replace(/\n$/, '');

/** Shows a message in the status line. Messages use Vim's own wording and aren't translated. */
function showMessage(editor: CodeMirror, text: string): void {
	const message = Object.assign(document.createElement('div'), { textContent: text, role: 'status' });
	editor.openNotification(message, { bottom: true, duration: MESSAGE_MS });
}

function isModified(editor: CodeMirror): boolean {
	const { draft, seen } = editor.cm6.state.facet(target).file;
	return draft !== undefined && draft !== (seen?.kind === 'text' ? seen.text : '');
}

/**
 * Implements `:w`, and returns true on success.
 * @param name the file to write to, or '' for the current file
 */
async function write(editor: CodeMirror, name: string, isForced: boolean): Promise<boolean> {
	const { files, file } = editor.cm6.state.facet(target);
	const refuse = (text: string): false => (showMessage(editor, text), false);
	if (/^[!>]/.test(name)) return refuse('E319: Sorry, the command is not available in this version');
	const path = name ? fullPath(name, file.vi?.folder) : file.path;
	if (path !== file.path && !isForced && (await files.read(file.machine, path)) !== undefined)
		return refuse('E13: File exists (add ! to override)');
	const text = withLastNewline(editor.getValue());
	const refusal = await files.write(file.machine, path, text);
	if (refusal) return refuse(`E212: Can't open file for writing: ${refusal.text}`);
	showMessage(editor, `"${name || file.name}" ${text.split('\n').length - 1}L, ${new Blob([text]).size}B written`);
	return true;
}

/** Each row has an ex command's name, its abbreviation, when it writes, and whether it quits. */
const EX_COMMANDS = [
	['write', 'w', 'always', false],
	['wq', 'wq', 'always', true],
	['wqall', 'wqa', 'if modified', true],
	['xit', 'x', 'if modified', true],
	['quit', 'q', 'never', true],
	['qall', 'qa', 'never', true]
] as const;

for (const [name, short, writes, quits] of EX_COMMANDS) {
	const run = async (editor: CodeMirror, args: string): Promise<void> => {
		const isForced = args.startsWith('!');
		const { quit } = editor.cm6.state.facet(target);
		if (writes === 'never' && isModified(editor) && !isForced)
			return showMessage(editor, 'E37: No write since last change (add ! to override)');
		const isWriting = writes === 'always' || (writes === 'if modified' && isModified(editor));
		if (isWriting && !(await write(editor, args.slice(isForced ? 1 : 0).trim(), isForced))) return;
		if (quits) quit();
	};
	Vim.defineEx(name, short, (editor, { argString = '' }) => {
		run(editor, argString).catch((error: unknown) => showMessage(editor, String(error)));
	});
}
Vim.map('ZZ', ':x<CR>', 'normal');
Vim.map('ZQ', ':q!<CR>', 'normal');

const VIM_THEME = EditorView.theme({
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
	// Like vi, don't auto-indent: learners type the indentation themselves.
	keymap.of([{ key: 'Enter', run: insertNewline }]),
	EditorState.allowMultipleSelections.of(true),
	drawSelection(),
	VIM_THEME
];

/**
 * Returns a command that sends a key such as `<Esc>` to Vim. The command returns false if Vim doesn't handle the key.
 */
export const vimKey =
	(key: string): Command =>
	(view) =>
		Vim.handleKey(getCM(view)!, key, 'user') === true;
