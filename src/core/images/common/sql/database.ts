import { SqlError } from './error.ts';
import {
	columnOf,
	compare,
	isAggregate,
	isTrue,
	kindOf,
	evaluate,
	type ValueKind,
	type EvalContext
} from './expression.ts';
import type { Column, Expression, SelectItem, Statement, TableName, Value } from './statement.ts';
import type { Dialect } from './tokens.ts';
import { coerce, textOf, timeText } from './values.ts';

export interface Table {
	columns: Column[];
	rows: Value[][];
	/** The next value of the table's auto-increment column. */
	next: number;
}

/** Tables by name. This must be plain data, because it's saved as JSON in the database's volume. */
export type Database = Record<string, Table>;
export type Databases = Record<string, Database>;

export interface QueryResult {
	/** The columns of the result set, if the statement returns rows. */
	columns?: { name: string; kind: ValueKind; isRequired: boolean }[];
	rows?: (string | null)[][];
	/** PostgreSQL's command tag, such as 'INSERT 0 1'. */
	tag: string;
	notice?: { kind: 'exists' | 'missing'; name: string };
	/** The database selected by a USE statement. */
	use?: string;
}

export interface Client {
	dialect: Dialect;
	isBytewise?: boolean;
	databases: Databases;
	database: string | undefined;
	facts: EvalContext['facts'];
	nowMs: number;
}

/** System databases, whose contents aren't simulated. */
const SYSTEM_DATABASES = ['information_schema', 'mysql', 'performance_schema', 'sys', 'template0', 'template1'];

export function isReadOnly({ kind }: Statement): boolean {
	return ['select', 'show', 'describe', 'use'].includes(kind);
}

/** Executes one statement. @throws SqlError */
export function execute(statement: Statement, client: Client): QueryResult {
	switch (statement.kind) {
		case 'select':
			return select(statement, client);
		case 'insert':
			return insert(statement, client);
		case 'update': {
			const { table, scope } = open(statement.table, client);
			const set = statement.set.map(({ column, to }) => ({ column: columnOf(column, scope), to }));
			let changed = 0;
			table.rows = table.rows.map((row) => {
				if (statement.where && !isTrue(evaluate(statement.where, [row], { ...scope, clause: 'where clause' })))
					return row;
				const next = [...row];
				for (const { column, to } of set)
					next[table.columns.indexOf(column)] = coerce(evaluate(to, [row], scope), column, {
						...client,
						row: changed + 1,
						at: to.at
					});
				changed++;
				checkConstraints(
					next,
					statement.table.name,
					table,
					table.rows.filter((other) => other !== row),
					client
				);
				return next;
			});
			return { tag: `UPDATE ${changed}` };
		}
		case 'delete': {
			const { table, scope } = open(statement.table, client);
			const kept = table.rows.filter(
				(row) => statement.where && !isTrue(evaluate(statement.where, [row], { ...scope, clause: 'where clause' }))
			);
			const deleted = table.rows.length - kept.length;
			table.rows = kept;
			return { tag: `DELETE ${deleted}` };
		}
		case 'truncate': {
			const { table } = open(statement.table, client);
			table.rows = [];
			if (client.dialect === 'mysql') table.next = 1;
			return { tag: 'TRUNCATE TABLE' };
		}
		case 'create table': {
			const database = databaseOf(statement.table, client);
			const { name } = statement.table;
			if (!Object.hasOwn(database, name)) database[name] = { columns: statement.columns, rows: [], next: 1 };
			else if (statement.isOptional) return { tag: 'CREATE TABLE', notice: { kind: 'exists', name } };
			else throw new SqlError({ kind: 'table exists', name });
			return { tag: 'CREATE TABLE' };
		}
		case 'drop table': {
			let notice: QueryResult['notice'];
			for (const table of statement.tables) {
				const database = databaseOf(table, client);
				if (Object.hasOwn(database, table.name)) delete database[table.name];
				else if (statement.isOptional) notice = { kind: 'missing', name: table.name };
				else throw noTableError(table, client, true);
			}
			return { tag: 'DROP TABLE', ...(notice ? { notice } : {}) };
		}
		case 'create database': {
			const { name, isOptional } = statement;
			if (!Object.hasOwn(client.databases, name) && !SYSTEM_DATABASES.includes(name)) client.databases[name] = {};
			else if (!isOptional) throw new SqlError({ kind: 'database exists', name });
			return { tag: 'CREATE DATABASE' };
		}
		case 'drop database': {
			const { name, isOptional } = statement;
			if (Object.hasOwn(client.databases, name)) delete client.databases[name];
			else if (!isOptional) throw new SqlError({ kind: 'no database', name, isDropped: true });
			else return { tag: 'DROP DATABASE', notice: { kind: 'missing', name } };
			return { tag: 'DROP DATABASE' };
		}
		case 'use':
			findDatabase(statement.name, client);
			return { tag: '', use: statement.name };
		case 'show': {
			if (statement.what === 'databases')
				return list('Database', [...SYSTEM_DATABASES.slice(0, 4), ...Object.keys(client.databases)].sort());
			return list(`Tables_in_${client.database}`, Object.keys(findDatabase(client.database, client)).sort());
		}
		case 'describe':
			return describe(open(statement.table, client).table);
		default:
			return statement satisfies never;
	}
}

function list(name: string, rows: readonly string[]): QueryResult {
	return { columns: [{ name, kind: 'text', isRequired: true }], rows: rows.map((row) => [row]), tag: '' };
}

function findDatabase(name: string | undefined, { databases }: Client, table?: string): Database {
	if (name === undefined) throw new SqlError({ kind: 'no database chosen' });
	if (Object.hasOwn(databases, name)) return databases[name]!;
	throw SYSTEM_DATABASES.includes(name)
		? new SqlError({ kind: 'unsimulated', what: `the tables of ${name}` })
		: new SqlError({ kind: 'no database', name, ...(table === undefined ? {} : { table }) });
}

function databaseOf({ database, name }: TableName, client: Client): Database {
	return findDatabase(database ?? client.database, client, name);
}

function noTableError({ name, at, database }: TableName, client: Client, isDropped = false): SqlError {
	return new SqlError(
		{ kind: 'no table', name, database: database ?? client.database ?? '', isDropped },
		isDropped ? undefined : at
	);
}

function open(name: TableName, client: Client): { table: Table; scope: EvalContext } {
	// PostgreSQL's system catalogs aren't simulated.
	if (client.dialect === 'postgres' && /^pg_/.test(name.name))
		throw new SqlError({ kind: 'unsimulated', what: `the table ${name.name}` });
	const database = databaseOf(name, client);
	if (!Object.hasOwn(database, name.name)) throw noTableError(name, client);
	const table = database[name.name]!;
	return { table, scope: { ...client, columns: table.columns, table: name.name } };
}

function select(statement: Statement & { kind: 'select' }, client: Client): QueryResult {
	const { table, scope } = statement.table
		? open(statement.table, client)
		: { table: undefined, scope: { ...client, columns: [], table: '' } };
	const items = statement.items.flatMap((item): SelectItem[] =>
		item.expression
			? [item]
			: scope.columns.map(({ name }) => ({ expression: { kind: 'column', name, at: 0 }, text: name }))
	) as (SelectItem & { expression: Expression })[];
	if (table === undefined && statement.items.some(({ expression }) => !expression))
		throw new SqlError({ kind: 'unsimulated', what: statement.text });
	const inItems: EvalContext = { ...scope, table: '' };
	const columns = items.map(({ expression, alias, text }) => ({
		name: alias ?? nameOf(expression, text, client.dialect),
		kind: kindOf(expression, inItems),
		isRequired: isRequired(expression, inItems)
	}));
	const rows = (table?.rows ?? [[]]).filter(
		(row) => !statement.where || isTrue(evaluate(statement.where, [row], { ...inItems, clause: 'where clause' }))
	);
	// Resolves a GROUP BY or ORDER BY term, which may refer to a selected column by position or alias.
	const resolveTerm = (by: Expression): Expression =>
		(by.kind === 'value' && typeof by.value === 'number' ? items[by.value - 1]?.expression : undefined) ??
		(by.kind === 'column' ? items.find(({ alias }) => alias === by.name)?.expression : undefined) ??
		by;
	const keys = statement.groups.map(resolveTerm);
	const isGrouped = keys.length > 0 || items.some(({ expression }) => isAggregate(expression));
	const isKey = (expression: Expression): boolean =>
		expression.kind === 'column' && keys.some((key) => key.kind === 'column' && key.name === expression.name);
	const used = [...items.map(({ expression }) => expression), ...statement.order.map(({ by }) => resolveTerm(by))];
	if (isGrouped && !used.every((expression) => isAggregate(expression) || isKey(expression)))
		throw new SqlError({ kind: 'unsimulated', what: statement.text });
	/** Each group holds the table rows that produce one result row. */
	let groups = isGrouped ? groupRows(rows, keys, inItems) : rows.map((row) => [row]);
	for (const { by, isDescending } of [...statement.order].reverse()) {
		const value = (group: Value[][]): Value => evaluate(resolveTerm(by), group, { ...inItems, clause: 'order clause' });
		groups = [...groups].sort((a, b) => compareKeys(value(a), value(b), client) * (isDescending ? -1 : 1));
	}
	groups = groups.slice(
		statement.offset,
		statement.limit === undefined ? undefined : statement.offset + statement.limit
	);
	return answer(groups.map((group) => items.map(({ expression }) => evaluate(expression, group, inItems))));

	function answer(values: readonly (readonly Value[])[]): QueryResult {
		return {
			columns,
			rows: values.map((row) => row.map((value) => textOf(value, client.dialect))),
			tag: `SELECT ${values.length}`
		};
	}
}

/** Groups rows by `keys`, in order of first appearance. Without keys, returns a single group, which may be empty. */
function groupRows(rows: Value[][], keys: readonly Expression[], scope: EvalContext): Value[][][] {
	if (keys.length === 0) return [rows];
	const groups = new Map<string, Value[][]>();
	for (const row of rows) {
		const text = JSON.stringify(keys.map((key) => evaluate(key, [row], scope)));
		const id = scope.dialect === 'mysql' ? text.toLowerCase() : text;
		if (groups.has(id)) groups.get(id)!.push(row);
		else groups.set(id, [row]);
	}
	return [...groups.values()];
}

/** Compares two sort keys. PostgreSQL sorts NULL last, and MySQL sorts it first. */
function compareKeys(a: Value, b: Value, client: Client): number {
	if (a !== null && b !== null) return compare(a, b, client);
	return a === b ? 0 : (a === null) === (client.dialect === 'postgres') ? 1 : -1;
}

function nameOf(expression: Expression, text: string, dialect: Dialect): string {
	if (expression.kind === 'column') return expression.name;
	if (dialect === 'mysql')
		return expression.kind !== 'value'
			? text
			: expression.value === null
				? 'NULL'
				: typeof expression.value === 'string'
					? expression.value
					: text;
	return expression.kind === 'call' ? expression.name : '?column?';
}

/**
 * Returns true if a result column can never be NULL. The mysql client makes nullable columns wide enough for the word
 * "NULL".
 */
function isRequired(expression: Expression, scope: EvalContext): boolean {
	if (expression.kind === 'column') return columnOf(expression, scope).isRequired;
	if (expression.kind === 'call')
		return expression.name === 'count' || (expression.args.length === 0 && scope.facts[expression.name] !== null);
	return expression.kind === 'value'
		? expression.value !== null
		: expression.kind === 'operation' && expression.operands.every((each) => isRequired(each, scope));
}

function insert({ table: name, columns: named, rows }: Statement & { kind: 'insert' }, client: Client): QueryResult {
	const { table, scope } = open(name, client);
	const columns = named
		? named.map((column) => columnOf(column, { ...scope, clause: 'insert' }))
		: table.columns.slice(0, client.dialect === 'postgres' ? rows[0]!.length : undefined);
	const nowhere: EvalContext = { ...scope, columns: [], table: '' };
	for (const [i, row] of rows.entries()) {
		if (row.length > columns.length || (!named && row.length > table.columns.length))
			throw new SqlError({ kind: 'too many values' }, row[columns.length]?.at);
		if (row.length < columns.length) throw new SqlError({ kind: 'too few values' }, named?.[row.length]?.at);
		const place = { dialect: client.dialect, table: name.name, row: i + 1, at: 0 };
		const values = table.columns.map((column): Value => {
			const given = row[columns.indexOf(column)];
			if (given && given.kind !== 'default') {
				const value = coerce(evaluate(given, [], nowhere), column, { ...place, at: given.at });
				if (value !== null || !(column.isSerial && client.dialect === 'mysql')) {
					if (column.isSerial && client.dialect === 'mysql') table.next = Math.max(table.next, Number(value) + 1);
					return value;
				}
			}
			if (column.isSerial) return table.next++;
			if (column.isNow) return coerce(timeText(client.nowMs), column, place);
			if (column.default !== undefined) return coerce(column.default, column, place);
			if (column.isRequired && client.dialect === 'mysql')
				throw new SqlError({ kind: 'no default', column: column.name });
			return null;
		});
		checkConstraints(values, name.name, table, table.rows, client);
		table.rows.push(values);
	}
	return { tag: `INSERT 0 ${rows.length}` };
}

/**
 * Checks a row against the NOT NULL, PRIMARY KEY and UNIQUE constraints.
 * @throws SqlError if a constraint is violated
 */
function checkConstraints(
	row: readonly Value[],
	name: string,
	{ columns }: Table,
	others: readonly (readonly Value[])[],
	client: Client
): void {
	const { dialect } = client;
	for (const [i, column] of columns.entries()) {
		const value = row[i]!;
		if (value === null) {
			if (!column.isRequired) continue;
			const text = row.map((each) => textOf(each, dialect) ?? 'null').join(', ');
			throw new SqlError({ kind: 'null', column: column.name, table: name, row: text });
		}
		if (
			(column.isPrimary || column.isUnique) &&
			others.some((other) => other[i] !== null && compare(other[i]!, value, client) === 0)
		)
			throw new SqlError({
				kind: 'duplicate',
				table: name,
				column: column.name,
				value: textOf(value, dialect)!,
				isPrimary: column.isPrimary
			});
	}
}

/** The type names that MySQL's DESCRIBE prints, where they differ from the internal names. */
const MYSQL_TYPES: Readonly<Record<string, string>> = {
	integer: 'int',
	boolean: 'tinyint(1)',
	timestamptz: 'timestamp'
};

function describe({ columns }: Table): QueryResult {
	return {
		tag: '',
		columns: ['Field', 'Type', 'Null', 'Key', 'Default', 'Extra'].map((name) => ({
			name,
			kind: 'text',
			isRequired: name !== 'Default'
		})),
		rows: columns.map((column) => [
			column.name,
			`${MYSQL_TYPES[column.type.name] ?? column.type.name}${sizeText(column.type)}`,
			column.isRequired ? 'NO' : 'YES',
			column.isPrimary ? 'PRI' : column.isUnique ? 'UNI' : '',
			column.isNow ? 'CURRENT_TIMESTAMP' : textOf(column.default ?? null, 'mysql'),
			column.isSerial ? 'auto_increment' : column.isNow ? 'DEFAULT_GENERATED' : ''
		])
	};
}

/** Formats a column type's size, such as '(10,2)'. */
export function sizeText({ name, size, scale }: Column['type']): string {
	if (name === 'decimal') return size === undefined ? '' : `(${size},${scale ?? 0})`;
	return size === undefined || !['varchar', 'char'].includes(name) ? '' : `(${size})`;
}
