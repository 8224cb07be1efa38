/** The browser's own dialog, for those who can't drag. @returns none if it was cancelled */
export function pickFiles(): Promise<File[]> {
	return new Promise((settle) => {
		const input = document.createElement('input');
		input.type = 'file';
		input.multiple = true;
		input.hidden = true;
		input.onchange = input.oncancel = () => {
			settle([...(input.files ?? [])]);
			input.remove();
		};
		// Some browsers forget it while the dialog is open unless it's in the page.
		document.body.append(input);
		input.click();
	});
}
