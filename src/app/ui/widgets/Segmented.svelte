<!-- @component A segmented control: a row of radio buttons with arrow-key navigation. -->
<script lang="ts" generics="T extends string | number | boolean">
	interface Props {
		label: string;
		options: readonly { value: T; text: string; lang?: string }[];
		value: T;
		wide?: boolean;
		onchange: (value: T) => void;
	}

	let { label, options, value, wide = false, onchange }: Props = $props();

	function key(event: KeyboardEvent): void {
		const direction = ['ArrowRight', 'ArrowDown'].includes(event.key)
			? 1
			: ['ArrowLeft', 'ArrowUp'].includes(event.key)
				? -1
				: 0;
		if (!direction) return;
		event.preventDefault();
		event.stopPropagation();
		const at = options.findIndex((option) => option.value === value);
		const next = (at + direction + options.length) % options.length;
		onchange(options[next]!.value);
		((event.currentTarget as HTMLElement).children[next] as HTMLElement).focus();
	}
</script>

<div class={['segmented', { wide }]} role="radiogroup" tabindex="-1" aria-label={label} onkeydown={key}>
	{#each options as option (option.value)}
		<button
			type="button"
			role="radio"
			aria-checked={option.value === value}
			tabindex={option.value === value ? 0 : -1}
			lang={option.lang}
			onclick={() => onchange(option.value)}
		>
			{option.text}
		</button>
	{/each}
</div>

<style>
	.wide {
		display: flex;
	}

	.wide > button {
		flex: 1;
		min-height: max(2.5rem, var(--hit));
		padding: 0 0.25rem;
		font-size: 0.875rem;
	}
</style>
