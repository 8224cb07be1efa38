<!-- @component Draws the link between two managers. Clicking the link opens its menu. -->
<script lang="ts">
	import { straight } from '../layout/paths.ts';
	import type { Link } from './raft-links.ts';

	let { link, peek, onmenu }: { link: Link; peek: boolean; onmenu: (mark: Element) => void } = $props();
	let { name, from, to, isBroken, trouble } = $derived(link);
	let way = $derived(straight([from, to]));
	/** The more messages a link loses, the more of its line is missing. */
	let dashes = $derived(
		trouble?.loss && !trouble.isCut ? `${8 - 6 * trouble.loss} ${2 + 6 * trouble.loss}` : undefined
	);

	/**
	 * Svelte action that opens the link's menu on click. There's no key handler, because keyboard users reach links
	 * through the machines' menus.
	 */
	function pressable(node: SVGGElement): { destroy: () => void } {
		const open = (event: Event): void => {
			event.preventDefault();
			onmenu(node);
		};
		// Make the link focusable, so that the menu can return the focus to it.
		node.tabIndex = -1;
		node.addEventListener('click', open);
		node.addEventListener('contextmenu', open);
		return {
			destroy() {
				node.removeEventListener('click', open);
				node.removeEventListener('contextmenu', open);
			}
		};
	}
</script>

<g
	class="link"
	class:broken={isBroken}
	class:cut={trouble?.isCut}
	class:slow={trouble?.isCut === false}
	data-link={name}
	use:pressable
>
	{#if !peek}<path class="hit" d={way} />{/if}
	<path class="line" d={way} style:stroke-dasharray={dashes} />
</g>

<style>
	.link {
		outline: none;
		cursor: pointer;
	}

	.line {
		fill: none;
		stroke: var(--line-2);
		stroke-width: 1.2;
		pointer-events: none;
	}

	.broken .line,
	.cut .line {
		stroke-dasharray: 4 4;
	}

	.cut .line,
	.slow .line {
		stroke: var(--bad);
		stroke-width: 2;
	}

	.hit {
		fill: none;
		stroke: transparent;
		stroke-width: 18;
		pointer-events: stroke;
	}

	.link:hover .line {
		stroke-width: 3;
	}

	.link:focus-visible .line {
		stroke: var(--focus);
		stroke-width: 3;
	}
</style>
