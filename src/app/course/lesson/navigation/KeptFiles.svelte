<!-- @component Names the copies of the learner's files that were saved in this step, with a button that brings them back. -->
<script lang="ts">
	import { untrack } from 'svelte';
	import { shortPath } from '../../../../core/lesson/files/file-names.ts';
	import { originalOf } from '../../../../core/lesson/guide/copy-names.ts';
	import { copiesOnOffer } from '../../../../core/lesson/guide/own-files.ts';
	import type { FileLocation } from '../../../../core/world/file-inputs.ts';
	import { bringBackCopies } from '../../../simulation/autoplay/own-work.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import { firstClick } from '../../../ui/dom/first-click.ts';
	import { speech } from '../../../ui/dom/speech.svelte.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import { FILE_TEXTS } from '../blocks/texts.ts';
	import { bringIntoView } from '../scrolling.ts';

	let { session, inputs }: { session: Session; inputs: Session['inputs'] } = $props();
	const { settings, lessonNav } = useApp();
	const MAX_NAMES = 4;
	let t = $derived(FILE_TEXTS[settings.language]);
	/** The IDs of this step, and of those that the learner has skipped to get here. */
	let steps = $derived.by(() => {
		const ids = lessonNav.lesson?.steps.slice(0, lessonNav.step + 1).map(({ id }) => id) ?? [];
		return ids.slice(ids.slice(0, -1).findLastIndex((id) => !session.notes.skipped[id]) + 1);
	});
	let offered = $derived(copiesOnOffer({ inputs, cluster: session.shape! }, steps));
	/** The offered copies that still exist, and differ from their files. The learner may have used `mv` or `cp`. */
	let copies = $state.raw<readonly FileLocation[]>([]);
	let text = $derived.by(() => {
		const [first] = session.machines;
		const names = copies.map(({ machine, path }) => (machine === first?.name ? '' : `${machine}:`) + shortPath(path));
		const rest = names.length > MAX_NAMES ? names.splice(MAX_NAMES - 1).length : 0;
		return settings.t.step.copied(rest > 0 ? [...names, t.moreCopies(rest)] : names);
	});

	$effect(() => {
		let isCurrent = true;
		const differing = offered.map(async (copy) => {
			const [kept, present] = await Promise.all(
				[copy, originalOf(copy)].map(({ machine, path }) => session.files.read(machine, path))
			);
			return kept === undefined || kept === present ? [] : [copy];
		});
		// A failure means that the simulation has stopped or been replaced.
		Promise.all(differing).then(
			(found) => isCurrent && (copies = found.flat()),
			() => {}
		);
		return () => (isCurrent = false);
	});

	/** Points the note out, unless it has only come back with a reload. */
	function introduce(element: Element): void {
		if (untrack(() => session.files.saveCount) === 0) return;
		bringIntoView(element);
		untrack(() => speech.react(text));
	}

	async function bringBack(): Promise<void> {
		const [shown, original] = [copies, originalOf(copies[0]!)];
		// Move the focus first, because the button is about to be removed.
		document.querySelector<HTMLElement>('#lesson h1')?.focus({ preventScroll: true });
		await bringBackCopies(session, lessonNav.lesson!, shown);
		session.files.open(original.machine, original.path);
	}
</script>

{#if copies.length > 0}
	<p class="note" data-kept-files {@attach introduce}>
		<Icon name="undo" size={18} />
		<span>
			{text}
			<button class="button small" onclick={firstClick(() => session.unawaited(bringBack()))}>
				{t.bringBack(copies.length)}
			</button>
		</span>
	</p>
{/if}

<style>
	.note {
		margin-bottom: 1rem;
	}

	span {
		min-width: 0;
		overflow-wrap: anywhere;
	}

	button {
		display: flex;
		margin-top: 0.375rem;
	}
</style>
