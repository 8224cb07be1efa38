<!-- @component The explanation line, whose stories can be saved as pictures. -->
<script lang="ts">
	import type { ComponentProps } from 'svelte';
	import { useApp } from '../../state/app-state.svelte.ts';
	import Explanation from '../explanation/Explanation.svelte';
	import { SESSION_PICTURE } from '../pictures/lazy.ts';

	let props: Omit<ComponentProps<typeof Explanation>, 'onsave'> = $props();
	const app = useApp();

	async function save(): Promise<void> {
		// The lazy loader shows its own notice if it fails.
		const module = await SESSION_PICTURE.request().catch(() => undefined);
		if (!document.querySelector('dialog[open]')) module?.saveSessionPicture(props.session, app);
	}
</script>

<Explanation {...props} onsave={() => void save()} />
