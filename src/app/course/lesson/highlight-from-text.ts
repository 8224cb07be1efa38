import type { Attachment } from 'svelte/attachments';
import { on } from 'svelte/events';
import type { ClusterObject } from '../../xterm/mention.ts';
import { resolveMarkLink } from '../../simulation/session/highlights.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';

/** The name of the CSS highlight that marks the word under the pointer. */
const LIT = 'pointed-name';

/**
 * Highlights services, tasks and machines in the diagrams while the pointer is over their name anywhere in the lesson,
 * or after a tap on it. The keyboard needs no tab stops of its own: a focused card, answer or "Show me" link highlights
 * everything that it names, and so does selected text.
 */
export function highlightFromText({ facts, selection }: Session): Attachment<HTMLElement> {
	/** Identifies what is highlighted, so that moving within a word changes nothing. */
	let shown = '[]';
	let wasSelecting = false;

	function show(things: readonly ClusterObject[], word?: Range): void {
		if (word) CSS.highlights?.set(LIT, new Highlight(word));
		else CSS.highlights?.delete(LIT);
		const key = JSON.stringify(things);
		if (key !== shown) selection.hoverInLesson(things.length > 0 ? things : undefined);
		shown = key;
	}

	const namedIn = (text: string): ClusterObject[] => selection.mentionsIn(text).map(({ thing }) => thing);

	function linkedBy(target: Element): ClusterObject[] | undefined {
		const mark = target.closest<HTMLElement>('[data-points-at]')?.dataset['pointsAt'];
		return mark ? resolveMarkLink(mark, facts.cluster).things : undefined;
	}

	/** Returns what the pointer is over, and the word that names it. */
	function pointedBy({ target, clientX: x, clientY: y }: PointerEvent): [ClusterObject[], Range?] {
		const element = target as Element;
		const linked = linkedBy(element);
		if (linked) return [linked];
		for (const node of element.childNodes) {
			if (!(node instanceof Text)) continue;
			// Only inline code may leave out a stack's prefix, because plain words such as "web" would match too often.
			const whole = element.matches(':not(pre, button) > code') ? selection.names.inText(node.data) : [];
			const mentions =
				whole.length > 0
					? [{ from: 0, to: node.length, things: whole }]
					: selection.mentionsIn(node.data).map(({ from, to, thing }) => ({ from, to, things: [thing] }));
			for (const { from, to, things } of mentions) {
				const word = new Range();
				word.setStart(node, from);
				word.setEnd(node, to);
				const isHit = [...word.getClientRects()].some(
					(box) => x >= box.left - 4 && x <= box.right + 4 && y >= box.top - 2 && y <= box.bottom + 2
				);
				if (isHit) return [things, word];
			}
		}
		return [[]];
	}

	return (pane) => {
		const stops = [
			on(pane, 'pointermove', (event) => {
				if (event.pointerType !== 'touch' && event.buttons === 0) show(...pointedBy(event));
			}),
			on(pane, 'pointerleave', () => show([])),
			// A finger can't hover, so a tap highlights for a few seconds.
			on(pane, 'pointerup', (event) => {
				const [things] = event.pointerType === 'touch' ? pointedBy(event) : [[]];
				if (things.length > 0) selection.highlightBriefly(things);
			}),
			on(pane, 'focusin', ({ target }) => {
				const control = target as HTMLElement;
				if (control.matches(':is(button, a, [role=radio]):focus-visible'))
					show(linkedBy(control) ?? namedIn(control.innerText));
			}),
			on(pane, 'focusout', () => show([])),
			on(document, 'selectionchange', () => {
				const selected = getSelection();
				const isSelecting = selected !== null && !selected.isCollapsed && pane.contains(selected.anchorNode);
				if (isSelecting || wasSelecting) show(isSelecting ? namedIn(selected.toString()) : []);
				wasSelecting = isSelecting;
			})
		];
		return () => {
			for (const stop of stops) stop();
			show([]);
		};
	};
}
