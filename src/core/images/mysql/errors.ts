import type { Problem } from '../common/sql/error.ts';

/** An error reported to the MySQL client. Errors caused by the simulation's own limits have no `code`. */
export interface MysqlError {
	code?: number;
	state?: string;
	message: string;
}

/**
 * Converts an SQL problem to a MySQL or MariaDB error. The messages were checked against MySQL 9.6 and MariaDB 10.11
 * (test/support/data/databases).
 */
export function describeProblem(
	problem: Problem,
	{ isMaria, version, database }: { isMaria: boolean; version: string; database: string }
): MysqlError {
	const error = (code: number, state: string, message: string): MysqlError => ({ code, state, message });
	const syntax = (near: string): MysqlError =>
		error(
			1064,
			'42000',
			`You have an error in your SQL syntax; check the manual that corresponds to your ${isMaria ? 'MariaDB' : 'MySQL'} server version for the right syntax to use near '${near}' at line 1`
		);
	switch (problem.kind) {
		case 'unsimulated':
			return { message: `swarmlab does not simulate this: ${problem.what}` };
		case 'syntax':
			return syntax(problem.near.replace(/;\s*$/, ''));
		case 'open string':
			return syntax(problem.text);
		case 'no table':
			return problem.isDropped
				? error(1051, '42S02', `Unknown table '${problem.database}.${problem.name}'`)
				: error(1146, '42S02', `Table '${problem.database}.${problem.name}' doesn't exist`);
		case 'table exists':
			return error(1050, '42S01', `Table '${problem.name}' already exists`);
		case 'no column':
			return error(1054, '42S22', `Unknown column '${problem.name}' in '${clauseName(problem.clause, isMaria)}'`);
		case 'no database':
			return problem.isDropped
				? error(1008, 'HY000', `Can't drop database '${problem.name}'; database doesn't exist`)
				: isMaria && problem.table !== undefined
					? error(1146, '42S02', `Table '${problem.name}.${problem.table}' doesn't exist`)
					: error(1049, '42000', `Unknown database '${problem.name}'`);
		case 'database exists':
			return error(1007, 'HY000', `Can't create database '${problem.name}'; database exists`);
		case 'no database chosen':
			return error(1046, '3D000', 'No database selected');
		case 'null':
			return error(1048, '23000', `Column '${problem.column}' cannot be null`);
		case 'no default':
			return error(1364, 'HY000', `Field '${problem.column}' doesn't have a default value`);
		case 'duplicate': {
			const key = problem.isPrimary ? 'PRIMARY' : problem.column;
			const isLong = !isMaria && Number.parseInt(version) >= 8;
			return error(
				1062,
				'23000',
				`Duplicate entry '${problem.value}' for key '${isLong ? `${problem.table}.` : ''}${key}'`
			);
		}
		case 'wrong value': {
			const column = isMaria ? `\`${database}\`.\`${problem.table}\`.\`${problem.column}\`` : `'${problem.column}'`;
			const text = `Incorrect ${problem.type} value: '${problem.value}' for column ${column} at row ${problem.row}`;
			return error(1366, isMaria ? '22007' : 'HY000', text);
		}
		case 'out of range':
			return error(1264, '22003', `Out of range value for column '${problem.column}' at row ${problem.row}`);
		case 'too long':
			return error(1406, '22001', `Data too long for column '${problem.column}' at row ${problem.row}`);
		case 'too many values':
		case 'too few values':
			return error(1136, '21S01', "Column count doesn't match value count at row 1");
		default:
			return problem satisfies never;
	}
}

/** Returns the clause name to show in an "Unknown column" error. */
function clauseName(clause: string | undefined, isMaria: boolean): string {
	if (!isMaria) return clause === undefined || clause === 'insert' ? 'field list' : clause;
	return { insert: 'INSERT INTO', 'where clause': 'WHERE', 'order clause': 'ORDER BY' }[clause ?? ''] ?? 'SELECT';
}
