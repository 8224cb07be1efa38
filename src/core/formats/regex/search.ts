import { LimitError, LIMITS } from '../../sim/limits.ts';
import { spend } from '../../sim/process.ts';
import type { Code, Compiled, Instruction } from './compile.ts';

/** Most searches are over before it's worth remembering anything. */
const STEPS_BEFORE_REMEMBERING = 500;
/** 32 MB. Without them, only the limit on steps is left. */
const MOST_BITS = 1 << 28;
/** So many steps of a search count as one of a budget. */
const STEPS_PER_BUDGET_STEP = 50;

/**
 * Searches one text by backtracking, but never tries the same choice at the same position twice. So the time grows linearly with
 * the text, as with Go's and GNU's engines. Back-references and look-arounds can't be remembered like that; LIMITS stops them.
 */
export class Search {
	private readonly slots: Int32Array;
	private steps = 0;
	/** A bit for each position and instruction. */
	private tried: Uint8Array | undefined;
	private readonly rowBytes: number;
	private readonly canRemember: boolean;

	constructor(
		private readonly compiled: Compiled,
		private readonly flags: string,
		private readonly text: string
	) {
		this.slots = new Int32Array(compiled.slots);
		this.rowBytes = (compiled.code.length >> 3) + 1;
		this.canRemember = !compiled.hasReferences && 8 * this.rowBytes * (text.length + 1) <= MOST_BITS;
	}

	/** @returns where the next match and its groups begin and end; -1 for a group that has no part in it */
	next(from: number): Int32Array | undefined {
		const { slots, text, rowBytes } = this;
		const before = this.steps;
		slots.fill(-1);
		try {
			for (let start = from; start <= text.length; start = after(text, start, this.flags)) {
				slots[0] = start;
				const end = this.run(this.compiled.code, start);
				if (end < 0) continue;
				slots[1] = end;
				// Whatever was tried behind the match has failed, and would fail in the next search, too.
				this.tried?.fill(0, end * rowBytes, (end + 1) * rowBytes);
				return slots;
			}
			return undefined;
		} finally {
			spend((this.steps - before) / STEPS_PER_BUDGET_STEP);
		}
	}

	/** @param mustEndAt for looking behind. @returns where the match ends, or -1 */
	private run(code: Code, start: number, mustEndAt?: number): number {
		const { slots } = this;
		/** Pairs: an instruction and a position to try next, or the complement of a slot and the value to put back. */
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
		if (!this.canRemember || this.steps < STEPS_BEFORE_REMEMBERING) return false;
		const tried = (this.tried ??= new Uint8Array(this.rowBytes * (this.text.length + 1)));
		const index = at * this.rowBytes + (pc >> 3);
		const byte = tried[index]!;
		tried[index] = byte | (1 << (pc & 7));
		return byte === tried[index];
	}

	/** @returns the position behind it, or -1 */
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
		// Without a loop, each instruction takes two code units at most.
		const hasLoop = code.some((one) => one.op === 'reference' || (one.op === 'jump' && one.by < 0));
		const first = hasLoop ? 0 : Math.max(0, at - 2 * code.length);
		for (let start = at; start >= first; start--) if (this.run(code, start, at) >= 0) return true;
		return false;
	}
}

/** The position behind a character. */
export function after(text: string, at: number, flags: string): number {
	return at + ((text.codePointAt(at) ?? 0) > 0xffff && flags.includes('u') ? 2 : 1);
}
