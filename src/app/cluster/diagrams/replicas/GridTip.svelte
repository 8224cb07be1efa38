<!-- @component A tooltip with the name and state of the hovered or focused node or task inside `picture`. -->
<script lang="ts">
	import type { ReplicasViewModel } from '../../../../core/view/replicas/replicas.ts';
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import { nodeLabel } from './task-tally.ts';

	interface Props {
		picture: HTMLElement;
		view: ReplicasViewModel;
		texts: ClusterTexts;
		now: number;
	}

	let { picture, view, texts, now }: Props = $props();
	let at = $state.raw<{ key: string; x: number; top: number; bottom: number; focused: boolean } | undefined>();
	let text = $derived.by(() => {
		if (!at) return '';
		const [kind, key] = at.key.split(/ (.*)/s);
		if (kind === 'node') {
			const column = view.columns.find((one) => one.key === key);
			return column ? nodeLabel(column, texts) : '';
		}
		const tasks = [...view.columns.flatMap((column) => column.tasks), ...view.waiting];
		const task = tasks.find(({ id }) => id === key);
		return task ? texts.replicas.label(task, now) : '';
	});

	function follow({ type, target }: Event): void {
		const mark = target instanceof Element ? target.closest<SVGElement>('[data-mark]') : null;
		if (!mark) {
			at = undefined;
			return;
		}
		// The diagram may be zoomed, so convert screen coordinates to the diagram's own pixels.
		const frame = picture.getBoundingClientRect();
		const scale = frame.width / picture.clientWidth || 1;
		const box = mark.getBoundingClientRect();
		at = {
			key: mark.dataset['mark'] ?? '',
			x: (box.x + box.width / 2 - frame.x) / scale,
			top: (box.y - frame.y) / scale,
			bottom: (box.bottom - frame.y) / scale,
			focused: type === 'focusin'
		};
	}
	const leave = (): void => void (at = undefined);

	$effect(() => {
		const listeners: [string, (event: Event) => void][] = [
			['pointerover', follow],
			['focusin', follow],
			['pointerleave', leave],
			['focusout', leave]
		];
		const element = picture;
		for (const [type, listener] of listeners) element.addEventListener(type, listener);
		return () => {
			for (const [type, listener] of listeners) element.removeEventListener(type, listener);
		};
	});

	let side = $derived(
		!at || at.x < picture.clientWidth / 3 ? 'left' : at.x > (picture.clientWidth * 2) / 3 ? 'right' : ''
	);
	let below = $derived(at !== undefined && at.top < 34);
</script>

{#if at && text}
	<p
		class="tip page-sized {side}"
		class:below
		class:focused={at.focused}
		aria-hidden="true"
		style:left="{at.x}px"
		style:top="{below ? at.bottom + 6 : at.top - 6}px"
	>
		{text}
	</p>
{/if}

<style>
	.tip {
		position: absolute;
		z-index: 1;
		width: max-content;
		max-width: 20rem;
		padding: 0.1875rem 0.5rem;
		border-radius: 4px;
		background: var(--ink);
		color: var(--panel);
		font-size: 0.75rem;
		line-height: 1.4;
		pointer-events: none;
		transform: translate(-50%, -100%);
		animation: show 90ms 400ms both;
	}

	.focused {
		animation: none;
	}

	.left {
		transform: translate(-0.75rem, -100%);
	}

	.right {
		transform: translate(calc(-100% + 0.75rem), -100%);
	}

	.below {
		transform: translate(-50%, 0);
	}

	.left.below {
		transform: translate(-0.75rem, 0);
	}

	.right.below {
		transform: translate(calc(-100% + 0.75rem), 0);
	}

	@keyframes show {
		from {
			opacity: 0;
		}
	}
</style>
