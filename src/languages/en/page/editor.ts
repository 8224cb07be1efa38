/** What the page says about the editor before it's loaded. The rest is in ../editor.ts. */
export const editor = {
	/** On its tab. */
	tab: 'Files',
	name: 'Editor',
	keys: [
		['Esc Tab', 'Leave the editor'],
		['Tab', 'Indent; with Shift, outdent'],
		['Ctrl+Space', 'Suggest keys and values in a stack file'],
		['Ctrl+F', 'Find and replace'],
		['Ctrl+Z', 'Undo your typing']
	] as [keys: string, what: string][]
};
