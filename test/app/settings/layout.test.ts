import { expect, it } from 'vitest';
import { defaultTerminalHeight, layoutFor } from '../../../src/app/settings/layout.ts';

it.each([
	['a phone', 390, 844, 'phone'],
	['a phone on its side', 844, 390, 'landscape'],
	['a tablet', 768, 1024, 'sheet'],
	['a tablet on its side', 1024, 768, 'narrow'],
	['a laptop', 1440, 900, 'desk'],
	['the same laptop at 150 % zoom', 960, 600, 'sheet'],
	['a projector with ?deck', 1920 / 1.25, 1080 / 1.25, 'desk'],
	['a small projector with ?deck', 1280 / 1.25, 720 / 1.25, 'sheet'],
	['a large screen', 1920, 1080, 'wide']
])('%s', (_, width, height, layout) => {
	expect(layoutFor(width, height)).toBe(layout);
});

it.each([
	['1366 × 768', 720, 1, 14],
	['1440 × 900', 852, 1, 18],
	['a small window', 400, 1, 8],
	['a projector with ?deck', 1020, 1.25, 16]
])('gives the terminal its rows: %s', (_, height, scale, rows) => {
	expect(Math.floor((defaultTerminalHeight(height, scale) / scale - 70) / 18)).toBe(rows);
});
