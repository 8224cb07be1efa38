/** Minimum panel height, in pixels, for showing the diagram above the terminal. */
const STACKED_HEIGHT = 500;
const BESIDE_WIDTH = 740;

/** Chooses the panel's layout. `tabs` means that the diagram and the terminal don't fit together. */
export function arrangePanel(width: number, height: number): 'stacked' | 'beside' | 'tabs' {
	if (width >= BESIDE_WIDTH && width > height) return 'beside';
	return height >= STACKED_HEIGHT ? 'stacked' : 'tabs';
}
