import type { Process, Syscall } from './process.ts';

type Resumption = 'next' | 'throw' | 'return';

/**
 * An explicit stack of the generators that a process has called with `nested`. Only the innermost generator uses the
 * JavaScript stack, which is small in a Web Worker.
 */
export class CallStack {
	private readonly calls: Process<unknown>[];

	constructor(body: Process<number>) {
		this.calls = [body];
	}

	/** Runs the process until it ends or yields a system call other than 'nest'. */
	resume(how: Resumption, value: unknown): IteratorResult<Exclude<Syscall, { call: 'nest' }>, number> {
		const { calls } = this;
		/**
		 * The number of stack frames left to unwind. Frames that a `finally` block pushes during unwinding run normally.
		 */
		let closing = how === 'return' ? calls.length : 0;
		for (;;) {
			closing = Math.min(closing, calls.length);
			let result: IteratorResult<Syscall, unknown>;
			try {
				const call = calls[calls.length - 1]!;
				result = how === 'next' ? call.next(value) : call[how](value);
			} catch (error) {
				if (calls.length === 1) throw error;
				calls.pop();
				[how, value] = ['throw', error];
				continue;
			}
			if (!result.done) {
				if (result.value.call !== 'nest') return result as IteratorYieldResult<typeof result.value>;
				calls.push(result.value.process);
				[how, value] = ['next', undefined];
				continue;
			}
			if (calls.length === 1) return result as IteratorReturnResult<number>;
			[how, value] = [calls.length <= closing ? 'return' : 'next', result.value];
			calls.pop();
		}
	}
}
