/** The syntax tree of an SQL statement that the simulated databases can execute. */
export type Statement = (
	| {
			kind: 'select';
			items: SelectItem[];
			table?: TableName;
			where?: Expression;
			groups: Expression[];
			order: OrderBy[];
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

/** An item in a SELECT list. `expression` is undefined for `*`. */
export interface SelectItem {
	expression?: Expression;
	alias?: string;
	/** The item's source text, which MySQL uses as the column name. */
	text: string;
}

export interface OrderBy {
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
	type: ColumnType;
	isRequired: boolean;
	isPrimary: boolean;
	isUnique: boolean;
	/** True for SERIAL and AUTO_INCREMENT columns. */
	isSerial: boolean;
	default?: Value;
	/** True if the column defaults to the current time. */
	isNow: boolean;
}

/** A column's data type, independent of the SQL dialect. */
export interface ColumnType {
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
	/** The maximum length of a string, or the precision of a decimal. */
	size?: number;
	/** The number of digits after the decimal point. */
	scale?: number;
}
