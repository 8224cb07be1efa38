<!-- @component Marks a card that the step's goals don't need. -->
<script lang="ts">
	import { useSettings } from '../../../settings/settings.svelte.ts';

	const settings = useSettings();
</script>

<span class="optional">{settings.t.command.optional}</span>

<style>
	.optional {
		padding: 0 0.375rem;
		border: 1px solid var(--line);
		border-radius: 4px;
		color: var(--ink-2);
		font-size: 0.71875rem;
		line-height: 1rem;
		white-space: nowrap;
	}
</style>
