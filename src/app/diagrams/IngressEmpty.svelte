<!-- @component What stands in place of the routing mesh while there is none. -->
<script lang="ts">
	import type { IngressViewModel } from '../../core/view/ingress.ts';
	import { WORDS } from '../../core/view/words/words.ts';
	import type { Language } from '../../languages/table.ts';
	import Empty from './Empty.svelte';

	let { view, language, peek }: { view: IngressViewModel; language: Language; peek: boolean } = $props();
	let t = $derived(WORDS[language].ingress);
	let said = $derived(view.rows.length === 0 ? t.noSwarm : t.noService);
</script>

<Empty title={said.title} text={said.text} {peek} />
