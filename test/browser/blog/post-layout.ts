// These functions are serialized and run in the blog's page, so they can't use imports or outer variables.

/** Returns the position of every paragraph, heading and code block, and the page's width. */
export function textPositions(): string[] {
	const boxes = [...document.querySelectorAll('p,h1,h2,h3,li,pre')].filter((element) => element.checkVisibility());
	return [
		`width ${document.documentElement.scrollWidth}`,
		...boxes.map((element) => {
			const { x, y, width, height } = element.getBoundingClientRect();
			return `${element.localName} ${x} ${y + scrollY} ${width} ${height}`;
		})
	];
}

/** Lists the buttons that cover other content, are covered, or are clipped. */
export function collisions(bars: Element[]): string[] {
	const found: string[] = [];
	for (const bar of bars) {
		const parts = [...bar.shadowRoot!.querySelectorAll('.row > *')].filter((part) => part.checkVisibility());
		if (!parts[0]) continue;
		parts[0].scrollIntoView({ block: 'center', behavior: 'instant' });
		const others: [string, DOMRect][] = [];
		const walker = document.createTreeWalker(
			document.querySelector('article') ?? document.querySelector('main') ?? document.body
		);
		for (let node = walker.nextNode(); node; node = walker.nextNode()) {
			if (node instanceof Text && node.data.trim() && node.parentElement!.checkVisibility()) {
				const range = new Range();
				range.selectNode(node);
				for (const line of range.getClientRects()) others.push([node.data.slice(0, 30), line]);
			}
			if (!(node instanceof HTMLElement) || !node.checkVisibility()) continue;
			const box = node.getBoundingClientRect();
			const scrollbar = node.offsetHeight - node.clientHeight - 2 * node.clientTop;
			if (node.localName === 'button') others.push(['a button', box]);
			if (node.scrollWidth > node.clientWidth && scrollbar > 2)
				others.push(['a scrollbar', new DOMRect(box.x, box.bottom - scrollbar, box.width, scrollbar)]);
		}
		for (const part of parts) {
			const { left, right, top, bottom } = part.getBoundingClientRect();
			for (const [name, other] of others)
				if (
					Math.min(right, other.right) - Math.max(left, other.left) > 1 &&
					Math.min(bottom, other.bottom) - Math.max(top, other.top) > 1
				)
					found.push(`${part.className} covers ${name}`);
			if ([top + 2, bottom - 2].some((y) => !part.contains(bar.shadowRoot!.elementFromPoint((left + right) / 2, y))))
				found.push(`${part.className} is hidden`);
		}
	}
	return found;
}
