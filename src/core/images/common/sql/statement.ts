/** SQL as data: the statements that the simulated databases can execute. */
export type Statement = (
	| {
			kind: 'select';
			items: Item[];
			table?: TableName;
			where?: Expression;
			groups: Expression[];
			order: Order[];
			limit?: number;
			offset: number;
	  }
	| { kind: 'insert'; table: TableName; columns?: ColumnName[]; rows: Expression[][] }
	| { kind: 'update'; table: TableName; set: { column: ColumnName; to: Expression }[]; where?: Expression }
	| { kind: 'delete'; table: TableName; where?: Expression }
	| { kind: 'truncate'; table: TableName }
	| { kind: 'create table'; table: TableName; columns: Column[]; isOptional: boolean }
	| { kind: 'drop table'; tables: TableName[]; isOptional: boolean }
	| { kind: 'create database' | 'drop database'; name: string; isOptional: boolean }
	| { kind: 'show'; what: 'databases' | 'tables' }
	| { kind: 'describe'; table: TableName }
	| { kind: 'use'; name: string }
) & { text: string };

export interface TableName {
	database?: string;
	name: string;
	at: number;
}

export interface ColumnName {
	name: string;
	at: number;
}

/** A column of the answer: an expression, or all columns of the table. */
export interface Item {
	expression?: Expression;
	alias?: string;
	/** As it was written, which MySQL takes as the column's name. */
	text: string;
}

export interface Order {
	by: Expression;
	isDescending: boolean;
}

export type Expression =
	| { kind: 'value'; value: Value; at: number }
	| { kind: 'default'; at: number }
	| { kind: 'column'; name: string; at: number }
	| { kind: 'call'; name: string; args: Expression[]; at: number }
	| { kind: 'operation'; operator: string; operands: Expression[]; at: number };

export type Value = string | number | boolean | null;

export interface Column {
	name: string;
	type: Type;
	isRequired: boolean;
	isPrimary: boolean;
	isUnique: boolean;
	/** Numbers itself. */
	isSerial: boolean;
	default?: Value;
	/** The default is the time of the row. */
	isNow: boolean;
}

/** Kinds of values; each database calls them by its own names. */
export interface Type {
	name:
		| 'smallint'
		| 'integer'
		| 'bigint'
		| 'decimal'
		| 'text'
		| 'varchar'
		| 'char'
		| 'boolean'
		| 'date'
		| 'timestamp'
		| 'timestamptz'
		| 'datetime';
	/** Characters, or digits of a decimal. */
	size?: number;
	/** Digits after the point. */
	scale?: number;
}
