<!-- @component Lists links to the site's ready-made class plans, if there are any. -->
<script lang="ts">
	import { writeRoute } from '../../routing/route.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import Coded from '../../ui/widgets/Coded.svelte';
	import { useTexts } from '../texts.ts';
	import { PLAN_PREFIX, READY_PLANS } from './plans.ts';

	const settings = useSettings();
	const texts = useTexts();
	let plans = $derived(READY_PLANS.current?.[settings.language] ?? []);
</script>

{#if plans.length > 0}
	<nav aria-labelledby="ready-plans">
		<h2 id="ready-plans">{texts().ready.title}</h2>
		<ul>
			{#each plans as { id, title, summary } (id)}
				<li>
					<a href={writeRoute({ page: 'class', link: PLAN_PREFIX + id })}>
						<strong>{title}</strong>
						<Coded text={summary} />
					</a>
				</li>
			{/each}
		</ul>
	</nav>
{/if}

<style>
	h2 {
		margin: 1.25rem 0 0.5rem;
		font-size: 1.0625rem;
		font-weight: 650;
	}

	ul {
		display: grid;
		grid-template-columns: repeat(auto-fit, minmax(min(15rem, 100%), 1fr));
		gap: 0.75rem;
	}

	a {
		display: block;
		height: 100%;
		padding: 0.75rem 1rem;
		border: 1px solid var(--line-2);
		border-radius: 8px;
		background: var(--panel);
		color: var(--ink-2);
		text-decoration: none;
	}

	a:hover {
		border-color: var(--outline);
	}

	strong {
		display: block;
		margin-bottom: 0.25rem;
		color: var(--ink);
		font-size: 0.9375rem;
		text-decoration: underline;
		text-decoration-color: var(--line-2);
		text-underline-offset: 3px;
	}
</style>
