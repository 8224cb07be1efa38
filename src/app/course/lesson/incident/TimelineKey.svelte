<!-- @component Explains the timeline's marks in a debrief, and that its clock isn't the one of the incident's story. -->
<script lang="ts">
	import { useSettings } from '../../../settings/settings.svelte.ts';
	import { hexagon } from '../../../ui/icons/hexagon.ts';
	import { incidentTexts } from './texts.ts';

	const settings = useSettings();
	let t = $derived(incidentTexts(settings).timeline);
</script>

<div>
	<p>{t.shortened}</p>
	<ul>
		<li><svg viewBox="0 0 14 14" aria-hidden="true"><path class="fault" d="M6 0h2v14H6z" /></svg>{t.cause}</li>
		<li><svg viewBox="-7 1 14 14" aria-hidden="true"><path d="M-4 5h8L0 11z" /></svg>{t.command}</li>
		<li>
			<svg viewBox="-7 3 14 14" aria-hidden="true">
				<path class="fault" d="M1.5 3-4 11h3.2l-1 6L4 9.5H.8z" />
			</svg>{t.fault}
		</li>
		<li><svg viewBox="-7 -7 14 14" aria-hidden="true"><polygon points={hexagon(6)} /></svg>{t.arrival}</li>
		<li><svg viewBox="0 0 14 14" aria-hidden="true"><rect x=".5" y="3.5" width="13" height="7" /></svg>{t.leader}</li>
	</ul>
</div>

<style>
	div {
		color: var(--ink-2);
		font-size: 0.8125rem;
	}

	ul,
	li {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.125rem 1rem;
	}

	li {
		gap: 0.25rem;
	}

	svg {
		width: 0.875rem;
		height: 0.875rem;
		fill: var(--ink);
	}

	.fault {
		fill: var(--bad);
	}

	polygon {
		fill: var(--honey);
		stroke: var(--ink);
	}

	rect {
		fill: var(--honey-soft);
		stroke: var(--ink-3);
	}
</style>
