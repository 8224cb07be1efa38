import { LimitError, LIMITS } from '../../sim/limits/limits.ts';
import { spend } from '../../sim/process.ts';
import type { Code, Compiled, Instruction } from './compile.ts';

/** Memoization starts after this many steps, so that short searches don't pay for allocating the table. */
const STEPS_BEFORE_MEMOIZING = 500;
/** Maximum size of the memoization table (32 MB). Larger searches run without it, bounded only by the step limit. */
const MAX_MEMO_BITS = 1 << 28;
/** The number of search steps that are charged as one step of the command's budget. */
const STEPS_PER_BUDGET_STEP = 50;

/**
 * A backtracking search over one text. Memoization ensures that each branch is tried only once per position, so the
 * time is linear in the text's length. Backreferences and lookarounds can't be memoized, and are bounded by
 * `LIMITS.patternSteps` instead.
 */
export class Search {
	private readonly slots: Int32Array;
	private steps = 0;
	/** The memoization table: a bitset of the (position, instruction) pairs that have been tried. */
	private tried: Uint8Array | undefined;
	private readonly rowBytes: number;
	private readonly canMemoize: boolean;

	constructor(
		private readonly compiled: Compiled,
		private readonly flags: string,
		private readonly text: string
	) {
		this.slots = new Int32Array(compiled.slots);
		this.rowBytes = (compiled.code.length >> 3) + 1;
		this.canMemoize = !compiled.hasReferences && 8 * this.rowBytes * (text.length + 1) <= MAX_MEMO_BITS;
	}

	/**
	 * Finds the next match at or after `from`. Returns the start and end offsets of the match and of each group, with -1
	 * for unmatched groups.
	 */
	next(from: number): Int32Array | undefined {
		const { slots, text, rowBytes } = this;
		const before = this.steps;
		slots.fill(-1);
		try {
			for (let start = from; start <= text.length; start = nextPosition(text, start, this.flags)) {
				slots[0] = start;
				const end = this.run(this.compiled.code, start);
				if (end < 0) continue;
				slots[1] = end;
				// Clear the memoization table only at the end position. Attempts at later positions failed, and would fail
				// again in the next search.
				this.tried?.fill(0, end * rowBytes, (end + 1) * rowBytes);
				return slots;
			}
			return undefined;
		} finally {
			spend((this.steps - before) / STEPS_PER_BUDGET_STEP);
		}
	}

	/**
	 * Runs the instructions from position `start`. Returns the end of the match, or -1 on failure.
	 * @param mustEndAt the required end position, for lookbehinds
	 */
	private run(code: Code, start: number, mustEndAt?: number): number {
		const { slots } = this;
		/**
		 * The backtracking stack holds two kinds of pairs: (instruction, position) is an alternative to try, and (~slot,
		 * value) restores a slot.
		 */
		const stack: number[] = [];
		let pc = 0;
		let at = start;
		for (;;) {
			if (++this.steps > LIMITS.patternSteps) throw new LimitError('patternSteps');
			const instruction = code[pc];
			switch (instruction?.op) {
				case undefined:
					if (at === (mustEndAt ?? at)) return at;
					at = -1;
					break;
				case 'test':
					at = this.test(instruction, at);
					break;
				case 'split':
					if (code === this.compiled.code && this.wasTried(pc, at)) at = -1;
					else stack.push(pc + instruction.second, at);
					pc += instruction.first - 1;
					break;
				case 'jump':
					pc += instruction.by - 1;
					break;
				case 'save':
					stack.push(~instruction.slot, slots[instruction.slot]!);
					slots[instruction.slot] = at;
					break;
				case 'moved':
					if (slots[instruction.slot] === at) at = -1;
					break;
				case 'reference':
					at = this.reference(instruction.group, at);
					break;
				case 'look':
					slots.forEach((value, slot) => stack.push(~slot, value));
					this.steps += slots.length;
					if (this.look(instruction, at) === instruction.isNegated) at = -1;
			}
			pc++;
			while (at < 0) {
				if (stack.length === 0) return -1;
				const value = stack.pop()!;
				pc = stack.pop()!;
				if (pc < 0) slots[~pc] = value;
				else at = value;
			}
		}
	}

	private wasTried(pc: number, at: number): boolean {
		if (!this.canMemoize || this.steps < STEPS_BEFORE_MEMOIZING) return false;
		const tried = (this.tried ??= new Uint8Array(this.rowBytes * (this.text.length + 1)));
		const index = at * this.rowBytes + (pc >> 3);
		const byte = tried[index]!;
		tried[index] = byte | (1 << (pc & 7));
		return byte === tried[index];
	}

	/** Matches one character or anchor at `at`. Returns the position after it, or -1 on failure. */
	private test({ regex, ascii }: Extract<Instruction, { op: 'test' }>, at: number): number {
		const character = this.text.charCodeAt(at);
		const known = character < 128 ? ascii?.[character] : undefined;
		if (known) return known > 0 ? at + 1 : -1;
		regex.lastIndex = at;
		const isMatch = regex.test(this.text);
		if (known === 0) ascii![character] = isMatch ? 1 : -1;
		return isMatch ? regex.lastIndex : -1;
	}

	private reference(group: number, at: number): number {
		const { slots, text } = this;
		const [from, to] = [slots[2 * group]!, slots[2 * group + 1]!];
		const wanted = to < 0 ? '' : text.slice(from, to);
		const found = text.slice(at, at + wanted.length);
		this.steps += 2 + (wanted.length >> 4);
		const isSame = this.flags.includes('i') ? found.toLowerCase() === wanted.toLowerCase() : found === wanted;
		return isSame ? at + wanted.length : -1;
	}

	private look({ code, isBehind }: Extract<Instruction, { op: 'look' }>, at: number): boolean {
		if (!isBehind) return this.run(code, at) >= 0;
		// Limit how far back to search. Without loops, each instruction consumes at most two code units.
		const hasLoop = code.some((one) => one.op === 'reference' || (one.op === 'jump' && one.by < 0));
		const first = hasLoop ? 0 : Math.max(0, at - 2 * code.length);
		for (let start = at; start >= first; start--) if (this.run(code, start, at) >= 0) return true;
		return false;
	}
}

/** Returns the position of the next character. With the `u` flag, a surrogate pair counts as one character. */
export function nextPosition(text: string, at: number, flags: string): number {
	return at + ((text.codePointAt(at) ?? 0) > 0xffff && flags.includes('u') ? 2 : 1);
}
