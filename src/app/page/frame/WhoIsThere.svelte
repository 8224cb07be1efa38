<!--
	@component Asks whether the person at a shared computer is the current learner. Neither answer is the default, and
	the question can't be dismissed.
-->
<script lang="ts">
	import { classOf, type Learner } from '../../storage/progress/learner.ts';
	import { parseRoute } from '../../routing/route.ts';
	import { useApp } from '../../state/app-state.svelte.ts';

	let { learner }: { learner: Learner } = $props();
	const { settings, router, visit } = useApp();
	let t = $derived(settings.t.learner.visit);
	let details = $derived([learner.number, classOf(learner)?.name].filter(Boolean).join(' · '));

	function open(dialog: HTMLDialogElement): void {
		dialog.showModal();
		dialog.querySelector('h2')!.focus();
	}

	function confirm(): void {
		visit.confirm();
		if (visit.held) void router.follow(visit.held);
		// Add a fragment to the class's address, because browsers take entering the same address again for a reload.
		else if (location.hash === '') router.write(router.route, 'replace');
	}

	function deny(): void {
		visit.answer = 'no';
		if (parseRoute(location.hash).page !== 'class') router.go({ page: 'class', link: 'learners' });
	}
</script>

<!-- Browsers close a dialog on a second Escape even if `cancel` is prevented, so reopen it instead. -->
<dialog
	id="visit"
	aria-labelledby="visit-title"
	aria-describedby="visit-text"
	onclose={({ currentTarget }) => open(currentTarget)}
	onkeydown={(event) => event.stopPropagation()}
	{@attach open}
>
	<h2 id="visit-title" tabindex="-1">{t.title(learner.name)}</h2>
	{#if details}<p>{details}</p>{/if}
	<p id="visit-text">{t.text}</p>
	<div class="buttons">
		<button class="button" onclick={deny}>{t.no}</button>
		<button class="button" onclick={confirm}>{t.yes(learner.name)}</button>
	</div>
</dialog>

<style>
	dialog {
		width: 27.5rem;
		padding: 1.5rem;
		overflow-wrap: anywhere;
	}

	/* Hide the learner's progress and points from the next person. */
	dialog::backdrop {
		background: var(--paper);
	}

	h2 {
		outline: none;
		font-size: 1.375rem;
		line-height: 1.3;
	}

	p {
		margin-top: 0.5rem;
		color: var(--ink-2);
	}

	.buttons {
		display: grid;
		grid-template-columns: repeat(auto-fit, minmax(10rem, 1fr));
		gap: 0.5rem;
		margin-top: 1.25rem;
	}
</style>
