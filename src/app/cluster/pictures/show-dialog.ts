import { mount, unmount } from 'svelte';
import type { PictureTexts } from '../../../languages/en/picture.ts';
import PictureDialog from './PictureDialog.svelte';
import type { Subject } from './subject.ts';

const TEXTS = import.meta.glob<PictureTexts>('../../../languages/*/picture.ts', { eager: true, import: 'picture' });

/** Opens the dialog that saves `subject` as a picture. */
export function showPictureDialog(subject: Subject): void {
	const t = TEXTS[`../../../languages/${subject.language}/picture.ts`]!;
	const onclose = (): void => void unmount(dialog);
	const dialog = mount(PictureDialog, { target: document.body, props: { subject, t, onclose } });
}
