/** The script loaded for `<swarm-lab for="prev">`. It reads the element's code block and renders the Run button. */
import { codeFor } from '../../../post/html/code-blocks.ts';
import { whenParsed } from './parsed.ts';
import { button, type PreviewTexts } from './preview.ts';
import { elementOf } from './tree.ts';

export interface CodeScript {
	/** Undefined if the script failed to load. */
	block?: {
		read(lab: HTMLElement): Promise<string>;
		draw(lab: HTMLElement, t: PreviewTexts): Element;
	};
}

const codeOf = (lab: HTMLElement): string => codeFor(lab)?.text ?? '';

function draw(lab: HTMLElement, t: PreviewTexts): Element {
	const row = elementOf(['div', { class: 'run' }, button(t.run), ['span', { role: 'status' }, t.loads]]);
	const [run, note] = [row.querySelector('button')!, row.querySelector('span')!];
	run.addEventListener('click', () => (note.textContent = t.starting));
	// Watch for the code block, because the host page's scripts may add it later.
	const observer = new MutationObserver(update);
	function update(): void {
		run.hidden = codeOf(lab) === '';
		note.textContent = run.hidden ? t.noCode : t.loads;
		if (run.hidden && row.isConnected) observer.observe(document.body, { childList: true, subtree: true });
		else observer.disconnect();
	}
	void whenParsed().then(() => {
		update();
		if (run.hidden) lab.dispatchEvent(new CustomEvent('swarm:error', { bubbles: true, detail: { message: t.noCode } }));
	});
	return row;
}

(document.currentScript as CodeScript).block = { read: (lab) => whenParsed().then(() => codeOf(lab)), draw };
