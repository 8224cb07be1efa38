<!--
	@component Shows the appropriate context menu for a diagram element: a task, service, volume, failed request, machine or link.
-->
<script lang="ts">
	import type { MenuProps } from './menu-props.ts';
	import NodeMenu from './NodeMenu.svelte';
	import ServiceMenu from './ServiceMenu.svelte';
	import TaskMenu from './TaskMenu.svelte';
	import VisitMenu from './VisitMenu.svelte';
	import VolumeMenu from './VolumeMenu.svelte';

	let { session, machine, mark, canBreak, onclose }: MenuProps = $props();
	let kind = $derived(mark.hasAttribute('data-task') ? 'task' : mark.getAttribute('data-menu'));

	function close(restoreFocus: boolean): void {
		const back = mark;
		onclose(restoreFocus);
		if (restoreFocus && (back instanceof HTMLElement || back instanceof SVGElement)) back.focus();
	}
</script>

{#key mark}
	{#if kind === 'task'}
		<TaskMenu {session} {mark} {canBreak} onclose={close} />
	{:else if kind === 'service'}
		<ServiceMenu {session} {mark} onclose={close} />
	{:else if kind === 'volume'}
		<VolumeMenu {session} {mark} onclose={close} />
	{:else if kind === 'visit'}
		<VisitMenu {session} {mark} onclose={close} />
	{:else if canBreak}
		<NodeMenu {session} {machine} {mark} onclose={close} />
	{/if}
{/key}
