import type { ILink, Terminal } from '@xterm/xterm';
import type { ScreenListener } from './screens.ts';

/** Returns the links that touch a 1-based row. Wrapped rows are joined before searching. */
export function linksIn(
	terminal: Terminal,
	row: number,
	listener: Pick<ScreenListener, 'mentions' | 'picked' | 'over'>
): ILink[] {
	const buffer = terminal.buffer.active;
	let first = row - 1;
	while (first > 0 && buffer.getLine(first)?.isWrapped) first--;
	let text = '';
	const places: { x: number; y: number }[] = [];
	for (let y = first; y < buffer.length; y++) {
		const line = buffer.getLine(y);
		if (!line || (y > first && !line.isWrapped)) break;
		for (let x = 0; x < line.length; x++) {
			const cell = line.getCell(x);
			// Skip the second cell of a wide character.
			if (!cell || cell.getWidth() === 0) continue;
			const signs = cell.getChars() || ' ';
			for (let i = 0; i < signs.length; i++) places.push({ x: x + 1, y: y + 1 });
			text += signs;
		}
	}
	return listener.mentions(text).flatMap(({ from, to, thing }) => {
		const start = places[from]!;
		const end = places[to - 1]!;
		if (row < start.y || row > end.y) return [];
		return [
			{
				range: { start, end },
				text: text.slice(from, to),
				decorations: { underline: true, pointerCursor: false },
				activate: () => listener.picked(thing),
				hover: () => listener.over(thing),
				leave: () => listener.over(undefined)
			}
		];
	});
}
