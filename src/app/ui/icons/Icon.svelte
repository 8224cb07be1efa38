<!-- @component A decorative icon. It's hidden from screen readers, so the caller must provide a label. -->
<script lang="ts">
	import { ICONS, SOLID_ICONS, type IconName } from './icons.ts';

	interface Props {
		name?: IconName;
		/** SVG path data to use instead of a named icon. */
		path?: string;
		size?: number;
	}
	type Drawings = Record<string, string>;

	let { name = 'question', path, size = 16 }: Props = $props();
	let solid = $derived(name in SOLID_ICONS);
	let drawing = $derived(path ?? (ICONS as Drawings)[name] ?? (SOLID_ICONS as Drawings)[name]);
</script>

<!-- Styled with attributes, because a style block would become a separate CSS file that every page has to wait for. -->
<svg
	width="{size / 16}rem"
	height="{size / 16}rem"
	viewBox="0 0 16 16"
	aria-hidden="true"
	fill={solid ? 'currentColor' : 'none'}
	stroke="currentColor"
	stroke-width={solid ? 0.75 : 1.5}
	stroke-linecap="round"
	stroke-linejoin="round"
>
	<path d={drawing} />
</svg>
