import type { Problem } from '../common/sql/error.ts';

/** A query error reported to the PostgreSQL client. */
export interface PostgresError {
	message: string;
	detail?: string;
	/** The offset of the error in the query. */
	at?: number;
	/** True if the error is a limitation of the simulation, not a real PostgreSQL error. */
	isOurs?: boolean;
}

/** The type names that PostgreSQL prints, where they differ from the internal names. */
export const TYPE_NAMES: Readonly<Record<string, string>> = {
	decimal: 'numeric',
	varchar: 'character varying',
	char: 'character',
	timestamp: 'timestamp without time zone',
	timestamptz: 'timestamp with time zone'
};

/**
 * Converts an SQL problem to a PostgreSQL error. The messages were checked against PostgreSQL 15 and 18
 * (test/support/data/databases).
 */
export function describeProblem(problem: Problem): PostgresError {
	switch (problem.kind) {
		case 'unsimulated':
			return { message: `swarmlab does not simulate this: ${problem.what}`, isOurs: true };
		case 'syntax':
			return { message: `syntax error at or near "${problem.near}"` };
		case 'open string':
			return { message: `unterminated quoted string at or near "${problem.text}"` };
		case 'no table':
			return { message: `${problem.isDropped ? 'table' : 'relation'} "${problem.name}" does not exist` };
		case 'table exists':
			return { message: `relation "${problem.name}" already exists` };
		case 'no column':
			return {
				message: `column "${problem.name}"${problem.table === undefined ? '' : ` of relation "${problem.table}"`} does not exist`
			};
		case 'no database':
			return { message: `database "${problem.name}" does not exist` };
		case 'database exists':
			return { message: `database "${problem.name}" already exists` };
		case 'null':
			return {
				message: `null value in column "${problem.column}" of relation "${problem.table}" violates not-null constraint`,
				detail: `Failing row contains (${problem.row}).`
			};
		case 'duplicate': {
			const constraint = problem.isPrimary ? `${problem.table}_pkey` : `${problem.table}_${problem.column}_key`;
			return {
				message: `duplicate key value violates unique constraint "${constraint}"`,
				detail: `Key (${problem.column})=(${problem.value}) already exists.`
			};
		}
		case 'wrong value':
			return {
				message: `invalid input syntax for type ${TYPE_NAMES[problem.type] ?? problem.type}: "${problem.value}"`
			};
		case 'out of range':
			return { message: `${problem.type} out of range` };
		case 'too long':
			return { message: `value too long for type ${problem.type.replace(/^\w+/, (name) => TYPE_NAMES[name] ?? name)}` };
		case 'too many values':
			return { message: 'INSERT has more expressions than target columns' };
		case 'too few values':
			return { message: 'INSERT has more target columns than expressions' };
		case 'no default':
		case 'no database chosen':
			// These problems only occur in MySQL.
			return { message: problem.kind };
		default:
			return problem satisfies never;
	}
}
