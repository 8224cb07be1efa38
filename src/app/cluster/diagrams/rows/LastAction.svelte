<!-- @component Names the last action at the top of a picture. The diagram's description has it for screen readers. -->
<script lang="ts">
	import Labels from '../glyphs/Labels.svelte';
	import { actionLabel, type Frame } from './frame.ts';
	import { useActionListener, useLastAction } from './last-action.svelte.ts';

	let { frame }: { frame: Pick<Frame, 'action'> } = $props();
	const action = useLastAction();
	const tell = useActionListener();
	let labels = $derived(actionLabel(frame, action?.wordings ?? []));
	let text = $derived(labels[0]?.text ?? '');
	$effect(() => {
		tell?.(text);
		return () => tell?.('');
	});
</script>

<g aria-hidden="true" data-last-action><Labels {labels} /></g>
