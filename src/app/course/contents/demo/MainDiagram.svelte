<!-- @component The tour's main diagram, which fills its cell and shows the moments' stills. -->
<script lang="ts">
	import { provideStage } from '../../../cluster/diagrams/frame/stage.ts';
	import Diagrams from '../../../cluster/views/Diagrams.svelte';
	import type { Session } from '../../../simulation/session/session.svelte.ts';

	let { session }: { session: Session } = $props();
	// `isStage` would also bring a lesson's side diagrams, which make way on narrow screens. The tour's never do.
	provideStage({ machines });
</script>

<!-- Each of the tour's diagrams always has something of its own to show. -->
{#snippet machines()}{/snippet}

<Diagrams {session} hasBar={false} onmachine={() => {}} />
