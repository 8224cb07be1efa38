<!-- @component Lists who's on the roster but hasn't turned up, and the other way round. -->
<script lang="ts">
	import type { Attendance } from '../../../classroom/table/attendance.ts';
	import { useTexts } from '../texts.ts';
	import { roster } from './roster.svelte.ts';

	let { missing, unlisted }: Attendance = $props();
	const texts = useTexts();
	let t = $derived(texts());
</script>

{#if roster.listed.length > 0}
	<div id="attendance">
		<p>
			<strong>{missing.length > 0 ? t.names.missing(missing.length, roster.listed.length) : t.names.complete}</strong>
			{t.answers.names(missing.map(({ name }) => name))}
		</p>
		{#if unlisted.length > 0}<p><strong>{t.names.unlisted}</strong> {t.answers.names(unlisted)}</p>{/if}
	</div>
{/if}

<style>
	#attendance {
		display: grid;
		gap: 0.25rem;
		margin-top: 1rem;
		overflow-wrap: anywhere;
		color: var(--ink-2);
	}

	#attendance strong {
		color: var(--ink);
		font-weight: 600;
	}
</style>
