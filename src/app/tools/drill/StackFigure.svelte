<!-- @component The deployed stack as an App diagram, with each service's findings in its box. -->
<script lang="ts">
	import type { DrillFinding } from '../../../core/drill/report.ts';
	import Figure from './Figure.svelte';
	import { appOf } from './pictures.ts';
	import type { ShownReport } from './shown-report.ts';

	let { shown, findings }: { shown: ShownReport; findings: readonly DrillFinding[] } = $props();
	let { report, source, texts } = $derived(shown);
	let deployed = $derived(appOf(report.runs[0]!, source.text));
	let view = $derived.by(async () => {
		const { drill, drillPage: t } = texts;
		const all = findings.map(({ service, level, kind }) => ({
			service,
			isError: level === 'error',
			text: t.onBox(drill.marks[level], t.kinds[kind])
		}));
		const once = [...new Map(all.map((one) => [`${one.service} ${one.text}`, one])).values()];
		const app = await deployed;
		const boxes = app.boxes.map((box) => ({
			...box,
			findings: once.filter(({ service }) => box.kind === 'service' && service === box.short)
		}));
		return { ...app, boxes };
	});
</script>

<Figure name="app" title={texts.drillPage.yourStack} {view} {texts} />
