import { OVERRIDES } from './loader/styles.ts';

/** The minimum contrast ratio that WCAG 2 requires for text. */
const MIN_CONTRAST = 4.5;
/** The pairs of text and background colours whose contrast is checked. */
const PAIRS = [
	['ink', 'paper'],
	['ink', 'panel'],
	['on-honey', 'honey']
] as const;

/** Applies the host page's custom colours and fonts. Colours with too little contrast are ignored, with a warning. */
export function applyOverrides(search: string): void {
	const params = new URLSearchParams(search);
	const { style } = document.documentElement;
	const chosen = new Map<string, string>();
	for (const name of OVERRIDES) {
		const value = params.get(name);
		if (value) chosen.set(name, value);
	}
	for (const [name, value] of chosen) style.setProperty(`--${name}`, value);
	for (const [text, background] of PAIRS) {
		const own = [text, background].filter((name) => chosen.has(name));
		const contrast = contrastOf(colorOf(`var(--${text})`), colorOf(`var(--${background})`));
		if (own.length === 0 || contrast >= MIN_CONTRAST) continue;
		for (const name of own) style.removeProperty(`--${name}`);
		console.warn(
			`swarm-lab: ${own.map((name) => `--swarm-${name}`).join(' and ')} ignored. Text would have a contrast of ${contrast.toFixed(1)}, and needs ${MIN_CONTRAST}.`
		);
	}
}

/** Converts any CSS colour to [red, green, blue], each from 0 to 1. */
function colorOf(value: string): number[] {
	const probe = document.createElement('i');
	probe.style.color = value;
	document.documentElement.append(probe);
	const canvas = document.createElement('canvas');
	canvas.width = canvas.height = 1;
	const context = canvas.getContext('2d')!;
	context.fillStyle = getComputedStyle(probe).color;
	context.fillRect(0, 0, 1, 1);
	probe.remove();
	return [...context.getImageData(0, 0, 1, 1).data].slice(0, 3).map((part) => part / 255);
}

function contrastOf(a: readonly number[], b: readonly number[]): number {
	const luminance = (color: readonly number[]): number => {
		const [red = 0, green = 0, blue = 0] = color.map((part) =>
			part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4
		);
		return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
	};
	const [darker = 0, lighter = 0] = [luminance(a), luminance(b)].sort((x, y) => x - y);
	return (lighter + 0.05) / (darker + 0.05);
}
