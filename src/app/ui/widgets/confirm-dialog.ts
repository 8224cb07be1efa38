import { mount, unmount } from 'svelte';
import Dialog from './Dialog.svelte';

/** Shows a confirmation dialog, and resolves to true if the user confirms. */
export function showConfirmDialog(texts: { title: string; text: string; yes: string; no: string }): Promise<boolean> {
	return new Promise((resolve) => {
		const onclose = (): void => {
			resolve(false);
			void unmount(dialog);
		};
		const dialog = mount(Dialog, { target: document.body, props: { ...texts, onyes: () => resolve(true), onclose } });
	});
}
