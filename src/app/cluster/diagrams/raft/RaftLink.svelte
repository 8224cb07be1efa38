<!-- @component The connection between two managers. A click opens its menu. -->
<script lang="ts">
	import { straight } from '../layout/paths.ts';
	import type { Link } from './raft-links.ts';

	let { link, peek, onmenu }: { link: Link; peek: boolean; onmenu: (mark: Element) => void } = $props();
	let { name, from, to, isBroken, trouble } = $derived(link);
	let way = $derived(straight([from, to]));

	/** Its mark is no stop of the keyboard, which reaches links by the menus of the machines. */
	function pressable(node: SVGGElement): { destroy: () => void } {
		const open = (event: Event): void => {
			event.preventDefault();
			onmenu(node);
		};
		// Its menu gives the focus back.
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
	<path class="line" d={way} />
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
