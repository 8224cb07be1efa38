<!-- @component The page at a request for help. The learner's cluster replaces it, unless that can't be opened. -->
<script lang="ts">
	import { untrack } from 'svelte';
	import { isProjector } from '../../routing/projector-address.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useTexts } from '../texts.ts';
	import { openRequest, type OpenFailure } from './open-request.ts';

	let { id }: { id: string } = $props();
	const app = useApp();
	const texts = useTexts();
	let t = $derived(texts().live.copy);
	let failure = $state<OpenFailure | undefined>();

	async function open(id: string): Promise<void> {
		failure = undefined;
		failure = await openRequest(app, id, t).catch((error: unknown) => {
			reportError(error);
			return 'bug' as const;
		});
	}

	$effect(() => {
		const wanted = id;
		untrack(() => void open(wanted));
	});
</script>

<main>
	<p class={['note', { bad: failure }]} role="status">
		<Icon name={failure ? 'cross' : 'open'} size={18} />{failure ? t.failure[failure] : t.opening}
	</p>
	{#if failure && !isProjector}<a class="button" href="#/class">{t.back}</a>{/if}
</main>

<style>
	main {
		display: grid;
		justify-items: start;
		gap: 1rem;
		padding: 2rem 1rem;
	}
</style>
