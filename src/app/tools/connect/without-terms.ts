/** "in term 0", in both languages. */
const TERM = /(?:,? (?:in )?|^)term 0\b|[，在]?任期 0(?: 的)? ?/g;

/**
 * Docker's API doesn't say which term the managers are in. The diagrams and the explanation line know it of every simulated swarm, and
 * have 0 here. This takes it out of what they say.
 */
export function withoutTerms(around: HTMLElement): { destroy(): void } {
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
	return { destroy: () => observer.disconnect() };
}
