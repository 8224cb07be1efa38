<!-- @component Shows a ready-made class plan and its class link. The printed version fits on one page. -->
<script lang="ts">
	import { writePlan } from '../../../classroom/class-plan.ts';
	import { lessonsOfPlan, type ReadyPlan } from '../../catalog/ready-plan.ts';
	import { writeRoute } from '../../routing/route.ts';
	import { siteAddress } from '../../routing/site-address.ts';
	import Coded from '../../ui/widgets/Coded.svelte';
	import Dialog from '../../ui/widgets/Dialog.svelte';
	import ClassLink from '../links/ClassLink.svelte';
	import { liveClass } from '../live/lazy.ts';
	import { roster } from '../teacher/roster.svelte.ts';
	import { useTexts } from '../texts.ts';
	import { PLAN_PREFIX } from './plans.ts';
	import Timetable from './Timetable.svelte';

	let { plan, onadopt }: { plan: ReadyPlan; onadopt: () => void } = $props();
	const texts = useTexts();
	let t = $derived(texts().ready);
	let lessons = $derived(lessonsOfPlan({ ...plan, homework: [] }));
	let wouldReplace = $derived(roster.plan.lessons.length > 0 && roster.plan.lessons.join() !== lessons.join());
	let isAsking = $state(false);

	const PAPER = `<style>@page { margin: 10mm; }</style>`;
	const addressOf = (link: string): string => siteAddress() + writeRoute({ page: 'class', link });

	function adopt(): void {
		roster.adopt(plan);
		onadopt();
	}
</script>

<svelte:head>
	<!-- eslint-disable-next-line svelte/no-at-html-tags -- A component's own styles would stay, and change the margins of printed lessons. -->
	{@html PAPER}
</svelte:head>

<main class={['ready-plan', { long: plan.days.length > 1 }]}>
	<header>
		<h1 tabindex="-1" {@attach (title) => title.focus()}>{plan.title}</h1>
		<div class="buttons on-screen">
			<a class="button ghost" href={writeRoute({ page: 'class' })}>{t.back}</a>
			<button
				class="button"
				disabled={roster.isAwaitingPlan}
				onclick={() => (wouldReplace ? (isAsking = true) : adopt())}
			>
				{t.adopt}
			</button>
			<button class="button primary" onclick={() => print()}>{t.print}</button>
		</div>
	</header>
	<div class="columns">
		<section>
			<h2>{t.objectives}</h2>
			<ul>
				{#each plan.objectives as text, i (i)}<li><Coded {text} /></li>{/each}
			</ul>
		</section>
		<section>
			<h2>{t.before}</h2>
			<p>{liveClass ? t.prepareLive : t.prepare}</p>
			<p>{t.estimates}</p>
			<p class="on-paper">{t.links} {addressOf(PLAN_PREFIX + plan.id)}</p>
		</section>
	</div>
	{#if !liveClass}
		<section class="on-screen">
			<h2>{texts().plan.title}</h2>
			<ClassLink link={addressOf(writePlan({ name: plan.title, lessons, size: 100 }))} label={texts().plan.link} />
		</section>
	{/if}
	{#each plan.days as slots, i (i)}
		<section>
			<h2>{plan.days.length > 1 ? t.day(i + 1) : t.timetable}</h2>
			<Timetable {slots} plan={roster.plan.ready === plan.id ? undefined : plan.id} />
		</section>
	{/each}
	{#if plan.homework.length > 0}
		<p class="homework"><strong>{t.homework}</strong> {plan.homework.map(({ title }) => title).join(' · ')}</p>
	{/if}
</main>

{#if isAsking}
	<Dialog
		title={t.replace.title}
		text={roster.plan.due && !roster.plan.homework ? t.replace.assignment : t.replace.text}
		yes={t.replace.yes}
		no={t.replace.no}
		onyes={adopt}
		onclose={() => (isAsking = false)}
	/>
{/if}

<style>
	main {
		--gap: 1.5rem;

		position: relative;
		flex: 1;
		min-height: 0;
		padding: 2rem max(1rem, 3%, 50% - 38rem) 3rem;
		overflow: auto;
		background: var(--panel);
		font-size: 0.875rem;
		font-weight: 400;
	}

	header,
	.buttons {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		justify-content: space-between;
		gap: 0.5rem;
	}

	h1 {
		outline: none;
		font-size: 1.85em;
		font-weight: 650;
		line-height: 1.25;
		letter-spacing: -0.02em;
	}

	h2 {
		margin: var(--gap) 0 0.3em;
		font-size: 1.2em;
		font-weight: 650;
	}

	.columns {
		display: grid;
		grid-template-columns: repeat(auto-fit, minmax(min(20rem, 100%), 1fr));
		gap: 0 2em;
	}

	ul {
		padding-left: 1.25em;
		list-style: disc;
	}

	.homework {
		margin-top: var(--gap);
	}

	@media screen {
		.on-paper {
			display: none;
		}
	}

	@media print {
		:global(.page:has(> .ready-plan) > :not(main)),
		:global(.page:has(> .ready-plan) ~ *),
		.on-screen {
			display: none;
		}

		main {
			--gap: 0.7em;

			padding: 0;
			overflow: visible;
			font-size: 9.5pt;
			line-height: 1.3;
		}

		.long {
			font-size: 7.5pt;
			line-height: 1.17;
		}
	}
</style>
