/** An SQL error in dialect-neutral form. Each database formats it with its own message. */
export type Problem =
	| { kind: 'unsimulated'; what: string }
	| { kind: 'syntax'; near: string }
	| { kind: 'open string'; text: string }
	| { kind: 'no table'; database: string; name: string; isDropped?: boolean }
	| { kind: 'table exists'; name: string }
	| { kind: 'no column'; name: string; table?: string; clause?: string }
	| { kind: 'no database'; name: string; isDropped?: boolean; table?: string }
	| { kind: 'database exists'; name: string }
	| { kind: 'no database chosen' }
	| { kind: 'null'; column: string; table: string; row: string }
	| { kind: 'no default'; column: string }
	| { kind: 'duplicate'; table: string; column: string; value: string; isPrimary: boolean }
	| { kind: 'wrong value'; type: string; value: string; table: string; column: string; row: number }
	| { kind: 'out of range'; type: string; column: string; row: number }
	| { kind: 'too long'; type: string; column: string; row: number }
	| { kind: 'too many values' }
	| { kind: 'too few values' };

export class SqlError extends Error {
	override name = 'SqlError';
	constructor(
		readonly problem: Problem,
		/** The offset of the error in the SQL text. */
		readonly at?: number
	) {
		super(problem.kind);
	}
}
