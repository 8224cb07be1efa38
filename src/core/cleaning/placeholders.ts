import { graphemes } from '../shell/terminal/graphemes.ts';
import { cellBefore, NO_CELL, type Cell, type Entry, type Writing } from './entry.ts';
import type { Supplies } from './supplies.ts';
import { isPlaceholder, type Inventory, type Occurrence, type Value } from './values.ts';

/** What takes the place of each hidden character. One that takes several keys, such as `\$`, leaves '' in the others. */
export interface Replacements {
	cells: Map<Cell, string>;
	/** For saved files, whose versions are replaced one by one. */
	positions: Map<Entry, Map<number, string>>;
	/** The cells in the unchecked parts of brought files. */
	wiped: ReadonlySet<Cell>;
	/** The learner's own values, whether they're kept or not. */
	values: Value[];
}

/** One character of a placeholder. Characters that came from the same keystroke are joined, and get the same one. */
class Slot {
	character: string | undefined;
	private parent: Slot = this;

	get root(): Slot {
		let root: Slot = this.parent;
		while (root.parent !== root) root = root.parent;
		return (this.parent = root);
	}

	join(other: Slot): void {
		const [mine, theirs] = [this.root, other.root];
		mine.character ??= theirs.character;
		theirs.parent = mine;
	}
}

const FILLER = 'x';

/**
 * Chooses placeholders such as `xxxxxxx1`. Each has one character for each of its value's, so that arrow keys and
 * Backspace do what they did.
 * @param kept the values, and the paths of unchecked files, that stay as they are
 * @param reprinted what the simulation prints in place of a value that it derived from a password, such as a hash
 */
export function chooseReplacements(
	inventory: Inventory,
	writing: Writing,
	supplies: Supplies,
	kept: ReadonlySet<string>,
	reprinted: ReadonlyMap<Value, string | undefined>
): Replacements {
	const plan = new Plan(inventory, writing, supplies);
	const isOwn = (value: Value): boolean => !value.isSupplied && !plan.isClean(value);
	// Supplied values come first, because a learner can make their own out of one.
	for (const value of inventory.values) if (value.isSupplied && !reprinted.has(value)) plan.keep(value);
	const values = inventory.values.filter(isOwn);
	for (const value of inventory.values)
		if (!value.isSupplied && (kept.has(value.text) || !values.includes(value))) plan.keep(value);
	plan.hide([...values.filter(({ text }) => !kept.has(text)), ...reprinted.keys()], reprinted);
	plan.hideErased();
	for (const value of inventory.drafted.filter(isOwn)) {
		// A typo in a password is no value of its own, but a password that was never entered is.
		const isNew = plan.isUntouched(value) && !inventory.values.some(({ text }) => text === value.text);
		if (isNew && !values.some(({ text }) => text === value.text)) values.push(value);
		if (isNew && kept.has(value.text)) plan.keep(value);
		else if (isNew) plan.hide([value], reprinted);
		else plan.fill(cellsOf(value));
	}
	plan.hideAbandoned();
	plan.hideErased();
	const wiped = new Set([...inventory.unchecked].flatMap(([path, cells]) => (kept.has(path) ? [] : cells)));
	plan.wipe([...wiped]);
	for (const [copy, original] of writing.copies)
		if (plan.cells.has(original)) plan.cells.set(copy, plan.cells.get(original)!);
	return { cells: plan.cells, positions: plan.positions, wiped, values };
}

const cellsOf = ({ occurrences }: Value): Cell[] =>
	occurrences.flatMap(({ entry, places }) => places.flatMap(([from, to]) => entry.cells.slice(from, to)));

class Plan {
	readonly cells = new Map<Cell, string>();
	readonly positions = new Map<Entry, Map<number, string>>();
	private readonly keptCells = new Set<Cell>();
	private readonly slots = new Map<Cell, Slot>();
	/** The cells that hidden values follow. What was erased there was an earlier attempt at the value. */
	private readonly anchors = new Set<Cell>();
	/** The beginnings of commands, up to a hidden value. */
	private readonly beginnings = new Set<string>();
	private readonly placeholders = new Map<string, string>();
	private readonly used = new Set<string>();
	private number = 0;

	constructor(
		private readonly inventory: Inventory,
		private readonly writing: Writing,
		private readonly supplies: Supplies
	) {}

	/** Returns true if a value is a placeholder already, apart from what it shares with a supplied one. */
	isClean({ text, occurrences }: Value): boolean {
		const isShared = ({ entry, places }: Occurrence, i: number): boolean => {
			const cell = entry.cells[places[i]?.[0] ?? -1];
			return cell === NO_CELL ? this.isSuppliedPart(entry, places) : this.keptCells.has(cell!);
		};
		return (
			isPlaceholder(text) ||
			occurrences.some((one) => {
				const own = text.split('').filter((_, i) => !isShared(one, i));
				return one.places.length === text.length && isPlaceholder(own.join(''));
			})
		);
	}

	isUntouched(value: Value): boolean {
		return cellsOf(value).every(
			(cell) => !this.inventory.entered.has(cell) && !this.cells.has(cell) && !this.keptCells.has(cell)
		);
	}

	keep(value: Value): void {
		for (const { entry, places } of value.occurrences)
			if (!entry.isDraft || !value.isSupplied)
				for (const [position] of places) this.keptCells.add(entry.cells[position]!);
		this.keptCells.delete(NO_CELL);
		if (!isPlaceholder(value.text)) return;
		this.used.add(value.text);
		this.number = Math.max(this.number, Number(/\d{0,3}$/.exec(value.text)![0]));
	}

	hide(values: readonly Value[], reprinted: ReadonlyMap<Value, string | undefined>): void {
		const linked = values.map((value) => ({ value, slots: this.slotsOf(value) }));
		for (const { value, slots } of linked) {
			const given = reprinted.get(value) ?? this.placeholders.get(value.text);
			if (given === undefined) this.number += this.assign(slots, this.number + 1);
			else for (const [i, slot] of slots.entries()) slot.root.character ??= given[i] ?? FILLER;
			this.placeholders.set(value.text, slots.map(({ root }) => root.character).join(''));
			this.write(value, slots, reprinted.has(value));
		}
	}

	/** Hides the characters that were erased from a hidden value, or in its place. */
	hideErased(): void {
		for (const { cells, after } of this.writing.erasures.toReversed())
			if (this.cells.has(after) || this.anchors.has(after) || cells.some((cell) => this.cells.has(cell)))
				this.fill(cells);
	}

	/** Hides what abandoned commands have where a similar command has a hidden value. */
	hideAbandoned(): void {
		const lengths = new Set([...this.beginnings].map(({ length }) => length));
		for (const { text, cells, isDraft } of this.writing.entries)
			for (const start of isDraft ? lengths : [])
				if (this.beginnings.has(text.slice(0, start)))
					this.fill(cells.slice(start, start + /^[^\s'"]*/.exec(text.slice(start))![0].length));
	}

	/** Hides those of the cells that no program has got. */
	fill(cells: readonly Cell[]): void {
		this.wipe(cells.filter((cell) => !this.inventory.entered.has(cell) && !this.keptCells.has(cell)));
	}

	wipe(cells: readonly Cell[]): void {
		for (const cell of cells)
			if (cell !== NO_CELL && !this.cells.has(cell)) this.cells.set(cell, this.writing.signs.get(cell) ?? FILLER);
	}

	/** Returns a slot for each of the value's characters, joined with those of its keystrokes. */
	private slotsOf(value: Value): Slot[] {
		const characters = graphemes(value.text);
		const slots = characters.map(() => new Slot());
		// The lines of a value, and their indentation, can be a part of a file's syntax.
		let isIndent = false;
		for (const [i, character] of characters.entries()) {
			isIndent = /[\r\n]/.test(character) || (isIndent && character === ' ');
			if (isIndent) slots[i]!.character = character;
		}
		for (const occurrence of this.placed(value)) {
			const { entry, places } = occurrence;
			if (entry.kind === 'save') continue;
			const hasSuppliedPart = this.isSuppliedPart(entry, places);
			for (const { index, positions } of charactersIn(value, occurrence)) {
				const cell = entry.cells[positions[0]!]!;
				const slot = slots[index]!;
				if (this.keptCells.has(cell) || (cell === NO_CELL && hasSuppliedPart)) slot.root.character = characters[index];
				else if (cell !== NO_CELL) {
					slot.root.character ??= this.writing.signs.get(cell);
					this.slots.get(cell)?.join(slot);
					this.slots.set(cell, slot);
				}
			}
		}
		return slots;
	}

	/** Returns the value's occurrences, except for drafts that went on to become something else. */
	private placed({ occurrences }: Value): Occurrence[] {
		return occurrences.filter(
			({ entry, places }) => !entry.isDraft || places.every(([at]) => !this.inventory.entered.has(entry.cells[at]!))
		);
	}

	/** Returns true if the learner has added to a value in a supplied file, such as `oolong2`. */
	private isSuppliedPart({ text, cells }: Entry, places: Occurrence['places']): boolean {
		const part = places.flatMap(([at]) => (cells[at] === NO_CELL && text[at] !== '\n' ? text[at]! : [])).join('');
		return part.length > 2 && this.supplies.isCommon(part);
	}

	/** Writes a number into the last free slots, and fills the others. Returns how many numbers it has used up. */
	private assign(slots: readonly Slot[], first: number): number {
		const free = [...new Set(slots.map(({ root }) => root))].filter(({ character }) => character === undefined);
		for (let number = first; ; number++) {
			const digits = String(number).slice(-Math.ceil(free.length / 2));
			for (const [i, slot] of free.entries()) slot.character = digits[i - free.length + digits.length] ?? FILLER;
			const text = slots.map(({ root }) => root.character).join('');
			if (this.used.has(text) && number < first + 10) continue;
			this.used.add(text);
			return number - first + 1;
		}
	}

	private write(value: Value, slots: readonly Slot[], keepsEscapes: boolean): void {
		const characters = graphemes(value.text);
		const placed = this.placed(value);
		for (const occurrence of placed) {
			const { entry, places } = occurrence;
			const inFile = entry.kind === 'save' ? (this.positions.get(entry) ?? new Map<number, string>()) : undefined;
			if (inFile) this.positions.set(entry, inFile);
			const start = places[0]![0];
			if (entry.kind === 'command' && start > 0) this.beginnings.add(entry.text.slice(0, start));
			this.anchors.add(cellBefore(entry.cells, start));
			if (/["']/.test(entry.text[start - 1] ?? '')) this.anchors.add(cellBefore(entry.cells, start - 1));
			for (const { index, positions } of charactersIn(value, occurrence)) {
				const character = slots[index]!.root.character!;
				const isSame = character === characters[index] && (keepsEscapes || /\s/.test(character));
				for (const [i, position] of positions.entries()) {
					const replacement = isSame ? entry.text[position]! : i === 0 ? character : '';
					const cell = entry.cells[position]!;
					inFile?.set(position, replacement);
					if (cell !== NO_CELL && !this.keptCells.has(cell)) this.cells.set(cell, replacement);
				}
			}
		}
		this.anchors.delete(NO_CELL);
		this.fill(cellsOf(value));
	}
}

/** Returns the value's characters in an occurrence, each with its index and the positions that spell it. */
function charactersIn({ text }: Value, { places, offset }: Occurrence): { index: number; positions: number[] }[] {
	let start = -offset;
	return graphemes(text).flatMap(({ length }, index) => {
		const own = places.slice(Math.max(0, start), Math.max(0, (start += length)));
		const positions = new Set(own.flatMap(([from, to]) => Array.from({ length: to - from }, (_, i) => from + i)));
		return positions.size > 0 ? [{ index, positions: [...positions] }] : [];
	});
}
