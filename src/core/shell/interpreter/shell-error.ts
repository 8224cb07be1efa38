/** A user error that aborts the command line, such as `x: unbound variable`. The message has no `bash: ` prefix. */
export class ShellError extends Error {
	override name = 'ShellError';
	constructor(
		message: string,
		readonly status = 1
	) {
		super(message);
	}
}

/** Thrown to unwind the stack for `break`, `continue`, `return` and `exit`. */
export class Jump extends Error {
	override name = 'Jump';
	constructor(
		readonly kind: 'break' | 'continue' | 'return' | 'exit',
		readonly status: number,
		/** Number of enclosing loops to exit, as in `break 2`. */
		readonly levels = 1
	) {
		super(kind);
	}
}
