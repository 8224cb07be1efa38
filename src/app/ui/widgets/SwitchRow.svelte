<!-- @component A menu row that toggles a setting. -->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import Icon from '../icons/Icon.svelte';

	interface Props {
		name: string;
		isOn: boolean;
		onchange: (on: boolean) => void;
		children: Snippet;
	}

	let { name, isOn, onchange, children }: Props = $props();
</script>

<button class="row" role="menuitemcheckbox" aria-checked={isOn} data-switch={name} onclick={() => onchange(!isOn)}>
	<span>
		{#if isOn}<Icon name="check" size={12} />{/if}
	</span>{@render children()}
</button>

<style>
	button {
		white-space: nowrap;
	}

	span {
		display: grid;
		flex: none;
		place-content: center;
		width: 1rem;
		height: 1rem;
		border: 1.5px solid;
		border-radius: 3px;
	}
</style>
