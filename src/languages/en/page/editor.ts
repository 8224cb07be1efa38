/** What the page says about the editor before it's loaded. The rest is in ../editor.ts. */
export const editor = {
	/** On its tab. */
	tab: 'Files',
	name: 'Editor'
};
