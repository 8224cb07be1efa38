import { LimitError, LIMITS, nest } from '../../../sim/limits/limits.ts';
import { SqlError } from './error.ts';
import type {
	Column,
	ColumnName,
	Expression,
	SelectItem,
	OrderBy,
	Statement,
	TableName,
	ColumnType
} from './statement.ts';
import { tokenize, type Dialect, type Token } from './tokens.ts';

/** Matches every keyword that can start a real SQL statement. Any other first word is a syntax error. */
const STATEMENT_KEYWORDS =
	/^(abort|alter|analyze|begin|call|change|check|checkpoint|close|cluster|comment|commit|copy|create|deallocate|declare|delete|desc|describe|discard|do|drop|end|execute|explain|fetch|flush|grant|handler|import|insert|install|kill|listen|load|lock|merge|move|notify|optimize|prepare|purge|reassign|refresh|reindex|release|rename|repair|replace|reset|restart|revoke|rollback|savepoint|security|select|set|show|shutdown|signal|start|stop|table|truncate|unlisten|unlock|update|use|vacuum|values|with|xa)$/i;

const TYPES: Readonly<Record<string, ColumnType['name']>> = {
	smallint: 'smallint', int2: 'smallint', smallserial: 'smallint',
	int: 'integer', integer: 'integer', int4: 'integer', serial: 'integer', mediumint: 'integer',
	bigint: 'bigint', int8: 'bigint', bigserial: 'bigint',
	decimal: 'decimal', numeric: 'decimal',
	text: 'text', varchar: 'varchar', char: 'char', character: 'char',
	bool: 'boolean', boolean: 'boolean', date: 'date',
	timestamp: 'timestamp', datetime: 'datetime', timestamptz: 'timestamptz'
}; // prettier-ignore

/** Keywords that can't be used as an unquoted name or alias. */
const RESERVED =
	/^(from|where|order|group|having|limit|offset|union|join|inner|left|right|cross|natural|on|using|as|into|for|window|fetch|intersect|except|values|set|asc|desc|and|or|not|is|in|like|between)$/i;

/**
 * Parses a small subset of SQL.
 * @throws SqlError. An unknown first word is a syntax error. Unexpected tokens later on are reported as "not
 * simulated", because they may be valid in the full grammar.
 */
export function parse(text: string, dialect: Dialect): Statement[] {
	const parser = new Parser(text, tokenize(text, dialect), dialect);
	const statements: Statement[] = [];
	while (!parser.isAtEnd()) {
		if (parser.take(';')) continue;
		statements.push(parser.statement());
	}
	return statements;
}

class Parser {
	private i = 0;
	/** The offset at which the current statement starts. */
	private from = 0;

	constructor(
		private readonly text: string,
		private readonly tokens: readonly Token[],
		private readonly dialect: Dialect
	) {}

	isAtEnd(): boolean {
		return this.token.kind === 'end';
	}

	statement(): Statement {
		this.from = this.token.at;
		const first = this.token;
		if (first.kind !== 'word' || !STATEMENT_KEYWORDS.test(first.text)) throw this.syntaxError();
		const statement = this.body();
		if (!this.isAtEnd() && !this.take(';')) throw this.unsimulated();
		return { ...statement, text: this.text.slice(first.at, this.tokens[this.i - 1]!.end) };
	}

	private get token(): Token {
		return this.tokens[this.i]!;
	}

	/** Consumes the given keywords or symbols if they come next. Returns true if they did. */
	take(...words: readonly string[]): boolean {
		const isNext = words.every((word, i) => {
			const token = this.tokens[this.i + i];
			return token && ['word', 'symbol'].includes(token.kind) && token.text.toLowerCase() === word;
		});
		if (isNext) this.i += words.length;
		return isNext;
	}

	private expect(...words: readonly string[]): void {
		if (!this.take(...words)) throw this.unsimulated();
	}

	private syntaxError(): SqlError {
		const { at, end } = this.token;
		return new SqlError(
			{ kind: 'syntax', near: this.dialect === 'mysql' ? this.text.slice(at) : this.text.slice(at, end) },
			at
		);
	}

	private unsimulated(): SqlError {
		const end = this.tokens.find((token, i) => i >= this.i && token.text === ';' && token.kind === 'symbol')?.at;
		return new SqlError(
			{ kind: 'unsimulated', what: this.text.slice(this.from, end).trim().replace(/\s+/g, ' ') },
			this.from
		);
	}

	private body(): DistributiveOmit<Statement, 'text'> {
		if (this.take('select')) return this.select();
		if (this.take('insert')) return this.insert();
		if (this.take('update')) return this.update();
		if (this.take('delete')) {
			this.expect('from');
			return { kind: 'delete', table: this.table(), ...this.where() };
		}
		if (this.take('truncate')) {
			this.take('table');
			return { kind: 'truncate', table: this.table() };
		}
		if (this.take('create', 'table')) return this.createTable();
		if (this.take('drop', 'table')) {
			const isOptional = this.take('if', 'exists');
			return { kind: 'drop table', isOptional, tables: this.list(() => this.table()) };
		}
		for (const verb of ['create', 'drop'] as const) {
			if (!this.take(verb, 'database') && !(this.dialect === 'mysql' && this.take(verb, 'schema'))) continue;
			const isOptional = verb === 'create' ? this.take('if', 'not', 'exists') : this.take('if', 'exists');
			const { name } = this.name();
			// Only UTF-8 character sets and case-insensitive collations are simulated.
			if (verb === 'create' && this.dialect === 'mysql') {
				this.take('default');
				if ((this.take('character', 'set') || this.take('charset')) && !/^utf8/i.test(this.next().text))
					throw this.unsimulated();
				if (this.take('collate') && !/_ci$/i.test(this.next().text)) throw this.unsimulated();
			}
			return { kind: `${verb} database`, isOptional, name };
		}
		if (this.dialect === 'mysql') {
			if (this.take('show', 'databases') || this.take('show', 'schemas')) return { kind: 'show', what: 'databases' };
			if (this.take('show', 'tables')) return { kind: 'show', what: 'tables' };
			if (this.take('describe') || this.take('desc') || this.take('show', 'columns', 'from'))
				return { kind: 'describe', table: this.table() };
			if (this.take('use')) return { kind: 'use', name: this.name().name };
		}
		throw this.unsimulated();
	}

	private select(): DistributiveOmit<Statement, 'text'> {
		const items = this.isAtEnd() || this.token.text === ';' ? [] : this.list(() => this.item());
		const from = this.take('from') ? { table: this.table() } : {};
		const where = this.where();
		const groups = this.take('group', 'by') ? this.list(() => this.expression()) : [];
		const order = this.take('order', 'by') ? this.list(() => this.order()) : [];
		const limit = this.take('limit') ? { limit: this.number() } : {};
		return {
			kind: 'select',
			items,
			...from,
			...where,
			groups,
			order,
			...limit,
			offset: this.take('offset') ? this.number() : 0
		};
	}

	private item(): SelectItem {
		const { at } = this.token;
		if (this.take('*')) return { text: '*' };
		const expression = this.expression();
		const text = this.text.slice(at, this.tokens[this.i - 1]!.end);
		const hasAlias =
			this.take('as') || this.token.kind === 'name' || (this.token.kind === 'word' && !RESERVED.test(this.token.text));
		if (!hasAlias) return { expression, text };
		return { expression, text, alias: this.token.kind === 'string' ? this.next().text : this.name().name };
	}

	private order(): OrderBy {
		const by = this.expression();
		const isDescending = this.take('desc');
		if (!isDescending) this.take('asc');
		return { by, isDescending };
	}

	private insert(): DistributiveOmit<Statement, 'text'> {
		this.expect('into');
		const table = this.table();
		const columns = this.token.text === '(' ? { columns: this.inParentheses(() => this.name()) } : {};
		if (!this.take('values') && !(this.dialect === 'mysql' && this.take('value'))) throw this.unsimulated();
		const rows = this.list(() =>
			this.inParentheses((): Expression => {
				const { at } = this.token;
				return this.take('default') ? { kind: 'default', at } : this.expression();
			})
		);
		return { kind: 'insert', table, ...columns, rows };
	}

	private update(): DistributiveOmit<Statement, 'text'> {
		const table = this.table();
		this.expect('set');
		const set = this.list(() => {
			const column = this.name();
			this.expect('=');
			return { column, to: this.expression() };
		});
		return { kind: 'update', table, set, ...this.where() };
	}

	private createTable(): DistributiveOmit<Statement, 'text'> {
		const isOptional = this.take('if', 'not', 'exists');
		const table = this.table();
		const keys: { names: string[]; isPrimary: boolean }[] = [];
		const columns = this.inParentheses((): Column | undefined => {
			const isPrimary = this.take('primary', 'key');
			if (!isPrimary && !(this.token.text.toLowerCase() === 'unique' && this.take('unique'))) return this.column();
			keys.push({ names: this.inParentheses(() => this.name().name), isPrimary });
			return undefined;
		}).filter((column) => column !== undefined);
		for (const { names, isPrimary } of keys) {
			const column = columns.find(({ name }) => name === names[0]);
			if (names.length !== 1 || !column) throw this.unsimulated();
			if (isPrimary) Object.assign(column, { isPrimary, isRequired: true });
			else column.isUnique = true;
		}
		return { kind: 'create table', table, columns, isOptional };
	}

	private column(): Column {
		const { name } = this.name();
		const { type, isSerial } = this.type();
		const column: Column = {
			name,
			type,
			isRequired: isSerial,
			isPrimary: false,
			isUnique: false,
			isSerial,
			isNow: false
		};
		for (;;) {
			if (this.take('not', 'null')) column.isRequired = true;
			else if (this.take('primary', 'key')) Object.assign(column, { isPrimary: true, isRequired: true });
			else if (this.take('unique')) column.isUnique = true;
			else if (this.dialect === 'mysql' && this.take('auto_increment')) column.isSerial = true;
			else if (this.dialect === 'postgres' && this.take('generated', 'always', 'as', 'identity'))
				throw this.unsimulated();
			else if (this.take('default')) this.defaultOf(column);
			else if (!this.take('null')) return column;
		}
	}

	private defaultOf(column: Column): void {
		const value = this.expression();
		if (value.kind === 'value') column.default = value.value;
		else if (value.kind === 'call' && /^(now|current_timestamp)$/i.test(value.name)) column.isNow = true;
		else throw this.unsimulated();
	}

	private type(): { type: ColumnType; isSerial: boolean } {
		const word = this.next().text.toLowerCase();
		const isVarying = word === 'character' && this.take('varying');
		const name = isVarying ? 'varchar' : Object.hasOwn(TYPES, word) ? TYPES[word] : undefined;
		if (!name || (this.dialect === 'postgres' && word === 'datetime')) {
			this.i--;
			throw this.unsimulated();
		}
		const [size, scale] = this.token.text === '(' ? this.inParentheses(() => this.number()) : [];
		if (this.dialect === 'postgres' && name === 'timestamp' && this.take('with', 'time', 'zone'))
			return { type: { name: 'timestamptz' }, isSerial: false };
		this.take('without', 'time', 'zone');
		return {
			type: { name, ...(size === undefined ? {} : { size }), ...(scale === undefined ? {} : { scale }) },
			isSerial: word.endsWith('serial')
		};
	}

	private where(): { where?: Expression } {
		return this.take('where') ? { where: this.expression() } : {};
	}

	private expression(): Expression {
		return nest(() => this.chain(['or'], () => this.chain(['and'], () => this.negation())));
	}

	private negation(): Expression {
		const { at } = this.token;
		return this.take('not')
			? { kind: 'operation', operator: 'not', operands: [nest(() => this.negation())], at }
			: this.comparison();
	}

	private comparison(): Expression {
		const left = this.sum();
		const { at } = this.token;
		if (this.take('is')) {
			const operator = this.take('not') ? 'is not null' : 'is null';
			this.expect('null');
			return { kind: 'operation', operator, operands: [left], at };
		}
		const isNegated = this.take('not');
		if (this.take('in')) {
			const operands = [left, ...this.inParentheses(() => this.expression())];
			return { kind: 'operation', operator: isNegated ? 'not in' : 'in', operands, at };
		}
		if (this.take('like'))
			return { kind: 'operation', operator: isNegated ? 'not like' : 'like', operands: [left, this.sum()], at };
		if (isNegated) throw this.unsimulated();
		const operator = ['=', '<>', '!=', '<=', '>=', '<', '>'].find((each) => this.take(each));
		if (operator === undefined) return left;
		return { kind: 'operation', operator: operator === '!=' ? '<>' : operator, operands: [left, this.sum()], at };
	}

	private sum(): Expression {
		return this.chain(this.dialect === 'postgres' ? ['+', '-', '||'] : ['+', '-'], () =>
			this.chain(['*'], () => this.primary())
		);
	}

	/** Parses a left-associative chain of operators with the same precedence. */
	private chain(operators: readonly string[], part: () => Expression): Expression {
		let left = part();
		for (let depth = 0; ; depth++) {
			// Each operator adds a level to the syntax tree, so long chains count against the nesting limit.
			if (depth > LIMITS.nesting) throw new LimitError('nesting');
			const { at } = this.token;
			const operator = operators.find((each) => this.take(each));
			if (operator === undefined) return left;
			left = { kind: 'operation', operator, operands: [left, part()], at };
		}
	}

	private primary(): Expression {
		const token = this.next();
		const { at, text, kind } = token;
		if (kind === 'number') return { kind: 'value', value: Number(text), at };
		if (kind === 'string') return { kind: 'value', value: text, at };
		if (text === '@' && this.dialect === 'mysql' && this.take('@'))
			return { kind: 'call', name: `@@${this.next().text}`, args: [], at };
		if (text === '(' && kind === 'symbol') {
			const inner = this.expression();
			this.expect(')');
			return inner;
		}
		if (text === '-' && kind === 'symbol' && this.token.kind === 'number')
			return { kind: 'value', value: -Number(this.next().text), at };
		if (kind === 'word') {
			const word = text.toLowerCase();
			if (word === 'null') return { kind: 'value', value: null, at };
			if (word === 'true' || word === 'false') return { kind: 'value', value: word === 'true', at };
			if (this.token.text === '(' && this.token.kind === 'symbol') return this.call(text, at);
			if (/^(current_user|session_user|user|current_timestamp|current_date)$/.test(word))
				return { kind: 'call', name: word, args: [], at };
			if (!RESERVED.test(word)) return { kind: 'column', name: text, at };
		}
		if (kind === 'name') return { kind: 'column', name: text, at };
		this.i--;
		throw this.unsimulated();
	}

	private call(name: string, at: number): Expression {
		this.expect('(');
		if (this.take('*', ')')) return { kind: 'call', name: name.toLowerCase(), args: [], at };
		const args = this.take(')') ? undefined : this.list(() => this.expression());
		if (args) this.expect(')');
		return { kind: 'call', name: name.toLowerCase(), args: args ?? [], at };
	}

	private table(): TableName {
		const { name, at } = this.name();
		if (!this.take('.')) return { name, at };
		// Only PostgreSQL's default schema, `public`, is simulated.
		if (this.dialect === 'postgres' && name !== 'public') throw this.unsimulated();
		return { name: this.name().name, at, ...(this.dialect === 'mysql' ? { database: name } : {}) };
	}

	private name(): ColumnName {
		const { kind, text, at } = this.token;
		if (kind !== 'name' && (kind !== 'word' || RESERVED.test(text))) throw this.unsimulated();
		this.i++;
		return { name: text, at };
	}

	private number(): number {
		if (this.token.kind !== 'number') throw this.unsimulated();
		return Number(this.next().text);
	}

	private list<T>(part: () => T): T[] {
		const parts = [part()];
		while (this.take(',')) parts.push(part());
		return parts;
	}

	private inParentheses<T>(part: () => T): T[] {
		this.expect('(');
		const parts = this.list(part);
		this.expect(')');
		return parts;
	}

	private next(): Token {
		const token = this.token;
		if (token.kind !== 'end') this.i++;
		return token;
	}
}

type DistributiveOmit<T, K extends PropertyKey> = T extends unknown ? Omit<T, K> : never;
