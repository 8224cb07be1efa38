import { sizeText, type Table } from '../common/sql/database.ts';
import type { Column } from '../common/sql/statement.ts';
import type { ResultTable } from './layout.ts';
import type { Reply } from './server.ts';
import { TYPE_NAMES } from './errors.ts';

type Catalog = NonNullable<Reply['catalog']>;

/**
 * Returns the output of a psql listing command such as \l or \dt: a table, or a message if nothing was found. Returns
 * undefined for other commands.
 */
export function listing(
	command: string,
	name: string,
	catalog: Catalog
): ResultTable | { text: string; isError: boolean } | undefined {
	const major = Number.parseInt(catalog.version);
	switch (command) {
		case 'l':
			return databases(catalog, major);
		case 'du':
		case 'dg':
			return roles(catalog, major);
		case 'dt':
		case 'd':
			break;
		default:
			return undefined;
	}
	const isTables = command === 'dt' && major >= 18;
	const tables = Object.keys(catalog.tables)
		.filter((table) => name === '' || table === name)
		.sort();
	if (command === 'd' && name !== '') {
		if (tables.length === 0) return { text: `Did not find any relation named "${name}".`, isError: true };
		return description(name, catalog.tables[name]!);
	}
	const things = isTables ? 'tables' : 'relations';
	if (tables.length === 0) {
		const text =
			name === ''
				? `Did not find any ${things}.`
				: `Did not find any ${isTables ? things : 'relation'} named "${name}".`;
		return { text, isError: false };
	}
	const rows = tables.flatMap((table) => {
		const serial = catalog.tables[table]!.columns.find(({ isSerial }) => isSerial);
		const sequence =
			command === 'd' && serial ? [['public', `${table}_${serial.name}_seq`, 'sequence', catalog.owner]] : [];
		return [['public', table, 'table', catalog.owner], ...sequence];
	});
	return { title: `List of ${things}`, columns: plain('Schema', 'Name', 'Type', 'Owner'), rows };
}

function plain(...names: readonly string[]): ResultTable['columns'] {
	return names.map((name) => ({ name, isRight: false }));
}

/** Builds the table for \l, whose columns depend on the PostgreSQL version. */
function databases({ databases: names, owner, collation }: Catalog, major: number): ResultTable {
	const columns: readonly (readonly [name: string, value: string, since?: number, until?: number])[] = [
		['Owner', owner],
		['Encoding', 'UTF8'],
		['Locale Provider', 'libc', 16],
		['Collate', collation],
		['Ctype', collation],
		['ICU Locale', '', 15, 16],
		['Locale', '', 17],
		['ICU Rules', '', 16],
		['Locale Provider', 'libc', 15, 15]
	];
	const shown = columns.filter(([, , since = 0, until = Infinity]) => major >= since && major <= until);
	const templates = ['template0', 'template1'];
	return {
		title: 'List of databases',
		columns: plain('Name', ...shown.map(([name]) => name), 'Access privileges'),
		rows: [...names, ...templates].sort().map((name) => {
			const rights = templates.includes(name) ? `=c/${owner}\n${owner}=CTc/${owner}` : '';
			return [name, ...shown.map(([, value]) => value), rights];
		})
	};
}

function roles({ roles: names }: Catalog, major: number): ResultTable {
	const attributes = 'Superuser, Create role, Create DB, Replication, Bypass RLS';
	const hasMembers = major < 16;
	return {
		title: 'List of roles',
		columns: plain('Role name', 'Attributes', ...(hasMembers ? ['Member of'] : [])),
		rows: names.map((name) => [name, attributes, ...(hasMembers ? ['{}'] : [])]),
		footer: []
	};
}

function description(name: string, { columns }: Table): ResultTable {
	const keys = columns.filter(({ isPrimary, isUnique }) => isPrimary || isUnique);
	const indexes = keys.map((column) =>
		column.isPrimary
			? `    "${name}_pkey" PRIMARY KEY, btree (${column.name})`
			: `    "${name}_${column.name}_key" UNIQUE CONSTRAINT, btree (${column.name})`
	);
	return {
		title: `Table "public.${name}"`,
		columns: plain('Column', 'Type', 'Collation', 'Nullable', 'Default'),
		rows: columns.map((column) => [
			column.name,
			`${TYPE_NAMES[column.type.name] ?? column.type.name}${sizeText(column.type)}`,
			'',
			column.isRequired ? 'not null' : '',
			defaultText(name, column)
		]),
		footer:
			indexes.length === 0
				? []
				: ['Indexes:', ...indexes.sort((a, b) => Number(b.includes('PRIMARY')) - Number(a.includes('PRIMARY')))]
	};
}

function defaultText(table: string, { name, isSerial, isNow, type, default: value }: Column): string {
	if (isSerial) return `nextval('${table}_${name}_seq'::regclass)`;
	if (isNow) return type.name === 'timestamptz' ? 'now()' : 'CURRENT_TIMESTAMP';
	if (value === undefined || value === null) return '';
	return typeof value === 'string' ? `'${value}'::${TYPE_NAMES[type.name] ?? type.name}` : String(value);
}
