<!-- @component A tab for each diagram: which one is in focus. Arrow keys go round. -->
<script lang="ts">
	import type { DiagramName } from '../../core/lesson/lesson-types.ts';
	import Icon from '../icons/Icon.svelte';
	import { useApp } from '../state/app-state.svelte.ts';
	import { DIAGRAMS } from '../diagrams/diagram-table.ts';

	let { names }: { names: readonly DiagramName[] } = $props();
	const { settings, workspace } = useApp();

	function arrows(event: KeyboardEvent): void {
		const way = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
		if (!way || names.length === 0) return;
		event.preventDefault();
		workspace.focus = names[(names.indexOf(workspace.focus) + way + names.length) % names.length]!;
		(event.currentTarget as HTMLElement).querySelector<HTMLElement>(`[data-name=${workspace.focus}]`)?.focus();
	}
</script>

<div class="tabs" role="tablist" tabindex="-1" aria-label={settings.t.pane.diagram} onkeydown={arrows}>
	{#each names as name (name)}
		<button
			role="tab"
			data-name={name}
			aria-selected={name === workspace.focus}
			tabindex={name === workspace.focus ? 0 : -1}
			title={settings.t.diagramNames[name][0]}
			onclick={() => (workspace.focus = name)}
			><Icon path={DIAGRAMS[name].icon} /><span>{settings.t.diagramNames[name][0]}</span></button
		>
	{/each}
</div>

<style>
	.tabs {
		display: flex;
		flex: 1;
		gap: 0.25rem;
		min-width: 0;
		overflow-x: auto;
		scrollbar-width: none;
		container-type: inline-size;
	}

	.tabs button {
		position: relative;
		display: inline-flex;
		align-items: center;
		gap: 0.5rem;
		flex: none;
		padding: 0 0.75rem;
		color: var(--ink-2);
	}

	.tabs button:hover {
		color: var(--ink);
		background: var(--hover);
	}

	.tabs [aria-selected='true'] {
		color: var(--ink);
		font-weight: 600;
	}

	.tabs [aria-selected='true']::after {
		content: '';
		position: absolute;
		inset: auto 0 0;
		height: 4px;
		border: 0.75px solid var(--outline);
		background: var(--honey);
	}

	.tabs button:focus-visible {
		outline-offset: -3px;
	}

	/* Where five names don't fit, the icons tell which diagrams there are; only screen readers get the other names. */
	@container (max-width: 32.5rem) {
		.tabs [aria-selected='false'] span {
			position: absolute;
			width: 1px;
			height: 1px;
			overflow: hidden;
			clip-path: inset(50%);
			white-space: nowrap;
		}
	}
</style>
