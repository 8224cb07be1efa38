/** Files and folders from the learner's computer. */
export type PickedFiles = readonly (File | FileSystemEntry)[];

/**
 * Returns the dropped files and folders. Must be called during the drop event, because browsers clear the data
 * afterwards.
 */
export const droppedFiles = ({ items }: DataTransfer): PickedFiles =>
	[...items].flatMap((item) => {
		const entry = item.webkitGetAsEntry();
		return entry?.isDirectory ? entry : (item.getAsFile() ?? []);
	});

/** Opens the browser's file picker. Resolves to an empty array if it's cancelled. */
export function pickFiles(what?: 'folder'): Promise<File[]> {
	return new Promise((settle) => {
		const input = document.createElement('input');
		input.type = 'file';
		input.multiple = true;
		input.webkitdirectory = what === 'folder';
		input.hidden = true;
		input.onchange = input.oncancel = () => {
			settle([...(input.files ?? [])]);
			input.remove();
		};
		// Attach the input, because some browsers discard a detached input while its dialog is open.
		document.body.append(input);
		input.click();
	});
}
