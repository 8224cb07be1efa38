<!-- @component Draws a faulty link between two machines, with a cross if it's cut. It opens the link's menu. -->
<script lang="ts">
	import { straight } from '../layout/paths.ts';
	import { translate } from '../motion.ts';
	import type { RaftLayout } from './raft-layout.ts';

	let { link, label }: { link: RaftLayout['links'][number]; label: string } = $props();
	let { a, b, isCut } = $derived(link.fault);
</script>

<g
	class={{ cut: isCut, slow: !isCut }}
	data-link="{a} {b}"
	data-mark="link {a} {b}"
	data-machine={a}
	role="button"
	tabindex="-1"
	aria-label={label}
>
	<path class="hit" d={straight(link.points)} />
	<path class="line" d={straight(link.points)} />
	<g transform={translate(link.middle)}>
		<circle r="7" />
		<path d={isCut ? 'M-3-3l6 6m0-6-6 6' : 'M0-4v4h3'} />
		<circle class="ring" r="9.5" />
	</g>
</g>

<style>
	[data-link] {
		outline: none;
		cursor: pointer;
	}

	path,
	circle {
		fill: none;
		stroke: var(--bad-ink);
		stroke-width: 1.6;
	}

	circle {
		fill: var(--panel);
	}

	.line {
		stroke-dasharray: 4 3;
	}

	.hit {
		stroke: transparent;
		stroke-width: 14;
	}

	.ring {
		display: none;
		fill: none;
		stroke: var(--focus);
		stroke-width: 2;
	}

	:focus-visible .ring {
		display: inline;
	}
</style>
