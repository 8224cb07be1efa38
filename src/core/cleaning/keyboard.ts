import { NO_CELL, type Cell, type Traced } from './entry.ts';

interface Pressed {
	character: string;
	cell: Cell;
	/** Virtual time at which the character became available to editors. */
	t: number;
	/** False for control characters, and for the letters and digits of escape sequences. */
	isText: boolean;
}

/** The characters from one source that no editor has taken yet. Those before `next` are done with. */
interface Queue {
	pressed: Pressed[];
	next: number;
	/** The characters that editors have passed over. */
	skipped: Pressed[];
}

const NOT_TEXT = /\x1b(?:\[[\d;?]*[@-~]|O[@-~]|.)|[\x00-\x08\n-\x1f\x7f]/gs;
/** Keys reach an editor within this many virtual ms, even over ssh. Older ones have probably gone to a program such as less. */
const FRESH_MS = 250;

/**
 * Tells which keystroke an editor's new character came from. Keys arrive in order, but not always on the machine where
 * they were pressed, and some never arrive.
 */
export class Keyboard {
	private readonly queues = new Map<unknown, Queue>();

	constructor(private readonly clock: { readonly now: number }) {}

	/** @param source a machine, or anything else whose keys stay in order */
	press(source: unknown, { text, cells }: Traced): void {
		const queue = this.queues.get(source) ?? { pressed: [], next: 0, skipped: [] };
		this.queues.set(source, queue);
		const plain = text.replace(NOT_TEXT, (keys) => '\0'.repeat(keys.length));
		for (const [i, cell] of cells.entries())
			queue.pressed.push({ character: text[i]!, cell, t: this.clock.now, isText: plain[i] !== '\0' });
	}

	/**
	 * Returns the cells of a text that an editor has inserted.
	 * @param takesEscapes true if the editor treats escape sequences as text, as a terminal does
	 */
	take(text: string, takesEscapes: boolean): Cell[] {
		return text.split('').map((character) => {
			if (character === '\n') return NO_CELL;
			const fits = (one: Pressed): boolean => one.character === character && (one.isText || takesEscapes);
			const match = this.nearest((one) => fits(one) && this.clock.now - one.t <= FRESH_MS) ?? this.nearest(fits);
			if (!match) return NO_CELL;
			const { queue, at } = match;
			for (; queue.next < at; queue.next++) queue.skipped.push(queue.pressed[queue.next]!);
			return queue.pressed[queue.next++]!.cell;
		});
	}

	/** Returns the lines that no editor has taken, such as those typed into a machine without power. */
	untaken(): Traced[] {
		return [...this.queues.values()].flatMap(({ pressed, next, skipped }) => {
			const lines: Pressed[][] = [[]];
			for (const one of [...skipped, ...pressed.slice(next)])
				if (one.isText) lines.at(-1)!.push(one);
				else if (/[\r\n\x03]/.test(one.character) && lines.at(-1)!.length > 0) lines.push([]);
			return lines
				.filter((line) => line.length > 0)
				.map((line) => ({
					text: line.map(({ character }) => character).join(''),
					cells: line.map(({ cell }) => cell)
				}));
		});
	}

	/** Finds the character that the least text has to be passed over for. Among equals, the newest wins. */
	private nearest(isWanted: (one: Pressed) => boolean): { queue: Queue; at: number } | undefined {
		let best: { queue: Queue; at: number; passed: number; t: number } | undefined;
		for (const queue of this.queues.values())
			for (let at = queue.next, passed = 0; at < queue.pressed.length && passed <= (best?.passed ?? Infinity); at++) {
				const one = queue.pressed[at]!;
				if (!isWanted(one)) passed += Number(one.isText);
				else {
					if (!best || passed < best.passed || one.t > best.t) best = { queue, at, passed, t: one.t };
					break;
				}
			}
		return best;
	}
}
