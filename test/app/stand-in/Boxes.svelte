<!-- @component A stand-in diagram: one box for each machine, to open menus at. -->
<script lang="ts">
	import type { DiagramProps } from '../../../src/app/cluster/diagrams/diagram.ts';

	let { machines, form, onmenu }: DiagramProps = $props();
</script>

{#if form === 'text'}<p>{machines.length}</p>{:else}
	<svg viewBox="0 0 400 100" width="100%" role="group" aria-label="machines">
		{#each machines as { name }, i (name)}
			<g
				role="button"
				tabindex="0"
				aria-label={name}
				transform="translate({i * 66 + 4} 10)"
				onclick={(event) => onmenu(name, event.currentTarget)}
				onkeydown={(event) => event.key === 'Enter' && onmenu(name, event.currentTarget)}
			>
				<rect width="56" height="60" rx="6" fill="var(--panel)" stroke="var(--line-2)" /><text
					x="8"
					y="20"
					font-size="9">{name}</text
				>
			</g>
		{/each}
	</svg>
{/if}
