/** Matches "in term 0" in English and Chinese. */
const TERM = /(?:,? (?:in )?|^)term 0\b|[，在]?任期 0(?: 的)? ?/g;

/**
 * Svelte attachment that removes mentions of "term 0" from an element's text and labels. Docker's API doesn't expose the
 * Raft term, so it's always 0 for a real swarm.
 */
export function withoutTerms(around: HTMLElement): () => void {
	const clean = (node: Node): void => {
		if (node instanceof Text) {
			if (node.data.includes(' 0')) {
				const text = node.data.replace(TERM, '');
				if (text !== node.data) node.data = text;
			}
			return;
		}
		if (!(node instanceof Element)) return;
		const label = node.getAttribute('aria-label');
		const said = label?.replace(TERM, '');
		if (said !== undefined && said !== label) node.setAttribute('aria-label', said);
		node.childNodes.forEach(clean);
	};
	const observer = new MutationObserver((changes) => {
		for (const { type, target, addedNodes } of changes) {
			if (type === 'childList') addedNodes.forEach(clean);
			else clean(target);
		}
	});
	clean(around);
	observer.observe(around, { subtree: true, childList: true, characterData: true, attributeFilter: ['aria-label'] });
	return () => observer.disconnect();
}
