import type { Attachment } from 'svelte/attachments';
import { on } from 'svelte/events';
import type { ClusterObject } from '../../panes/xterm/mention.ts';
import { resolveMarkLink } from '../../simulation/session/highlights.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';

/**
 * Highlights a service, task or node in the diagram while the pointer is over its name in the lesson, or while a "Show
 * me" link has focus.
 */
export function highlightFromText({ facts, selection }: Session): Attachment<HTMLElement> {
	let lit: HTMLElement | undefined;

	function thingsOf(name: HTMLElement | null): ClusterObject[] {
		const mark = name?.dataset['pointsAt'];
		if (mark) return resolveMarkLink(mark, facts.cluster).things;
		return name ? selection.names.inText(name.textContent) : [];
	}

	function enter({ target }: Event): void {
		const name = (target as Element).closest<HTMLElement>('[data-points-at], :not(pre, button) > code');
		const things = thingsOf(name);
		if (things.length === 0) return;
		lit?.removeAttribute('data-lit');
		lit = name!;
		lit.setAttribute('data-lit', '');
		selection.hoverInLesson(things);
	}

	function leave(event: Event): void {
		if (!lit) return;
		// On touch screens, keep the highlight for a few seconds, because `pointerout` fires as soon as the finger lifts.
		if ((event as PointerEvent).pointerType === 'touch') selection.highlightBriefly(thingsOf(lit));
		else selection.hoverInLesson(undefined);
		lit.removeAttribute('data-lit');
		lit = undefined;
	}

	return (pane) => {
		const stops = Object.entries({ pointerover: enter, focusin: enter, pointerout: leave, focusout: leave }).map(
			([type, handler]) => on(pane, type, handler)
		);
		return () => stops.forEach((stop) => stop());
	};
}
