/** Editor texts that are needed before the editor loads. The rest are in ../editor.ts. */
export const editor = {
	/** Label of the editor's tab. */
	tab: 'Files',
	name: 'Editor'
};
