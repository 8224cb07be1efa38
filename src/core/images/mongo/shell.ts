import type { Process } from '../../sim/process.ts';
import type { DatabaseConnection } from '../common/databases/wire.ts';
import { unknownOperator, valueAt } from './document.ts';
import { parseScript, UnsupportedSyntaxError, type Expression } from './script.ts';
import type { MongoRequest, Reply } from './server.ts';
import { isDocument, formatValue, formatLegacyValue, type Value } from './value.ts';

type Document = Record<string, Value>;

/** The result of evaluating an expression: a plain value, or a shell object such as a collection or cursor. */
type ShellValue =
	| { kind: 'value'; value: Value | undefined }
	| { kind: 'database'; name: string }
	| { kind: 'collection'; database: string; name: string; path: string }
	| { kind: 'cursor'; documents: Document[] }
	| { kind: 'shell object'; name: string };

/** An error that aborts a script. The message is formatted as mongosh prints it. */
export class ShellError extends Error {
	override name = 'ShellError';
	constructor(
		message: string,
		readonly isUnsimulated = false
	) {
		super(message);
	}
}

const unsimulated = (what: string): ShellError => new ShellError(`swarmlab does not simulate this: ${what}`, true);

/** Methods that exist in the real shell but aren't simulated. */
const UNSIMULATED_METHODS =
	/^(aggregate|bulkWrite|changeUserPassword|count|create\w*|current\w*|distinct|drop(Index\w*|User|Role)|explain|findAnd\w*|findOneAnd\w*|fsync\w*|get\w+|grant\w*|initialize\w*|insert|kill\w*|list\w*|log\w*|map[rR]educe|print\w*|remove|rename\w*|replaceOne|reset\w*|revoke\w*|save|serverStatus|set\w+|shutdownServer|stats|total\w*|update|validate|watch|forEach|map|hasNext|next|pretty|project\w*)$/;

/** Evaluates mongosh commands by sending requests to the server. */
export class MongoShell {
	constructor(
		private readonly link: DatabaseConnection,
		private readonly credentials: Pick<MongoRequest, 'user' | 'password'>,
		public database: string,
		private readonly program: { version: string; isOld: boolean }
	) {}

	/**
	 * Runs a script, and returns the formatted result of its last statement.
	 * @throws ShellError
	 */
	*run(text: string, print: (text: string) => Process<void>): Process<string | undefined> {
		const helper = yield* this.helper(text.trim().replace(/;$/, ''));
		if (helper !== undefined) return helper;
		let statements: Expression[];
		try {
			statements = parseScript(text);
		} catch (error) {
			if (error instanceof UnsupportedSyntaxError) throw unsimulated(text.trim().replace(/\s+/g, ' '));
			throw error;
		}
		let last: ShellValue = { kind: 'value', value: undefined };
		for (const statement of statements) last = yield* this.evaluate(statement, print);
		return textOf(last, this.program.isOld ? formatLegacyValue : formatValue);
	}

	/** Runs the shell helpers `use` and `show`, which aren't JavaScript. Returns undefined for any other input. */
	private *helper(text: string): Process<string | undefined> {
		const [word, name = ''] = text.split(/\s+/);
		if (word === 'use' && /^[\w-]+$/.test(name)) {
			this.database = name;
			return `switched to db ${name}`;
		}
		if (word !== 'show') return undefined;
		if (name === 'dbs' || name === 'databases') {
			const rows = (yield* this.send({ command: 'listDatabases' })) as [string, number][];
			const width = Math.max(...rows.map(([each]) => each.length));
			const sizes = rows.map(([, kib]) => `${kib.toFixed(2)} KiB`);
			const sizeWidth = Math.max(...sizes.map((size) => size.length));
			return rows.map(([each], i) => `${each.padEnd(width)}  ${sizes[i]!.padStart(sizeWidth)}`).join('\n');
		}
		if (name === 'collections' || name === 'tables')
			return ((yield* this.send({ command: 'listCollections' })) as string[]).join('\n');
		throw unsimulated(text);
	}

	private *send(request: Partial<MongoRequest> & Pick<MongoRequest, 'command'>): Process<Value> {
		const unknown = request.filter && unknownOperator(request.filter);
		if (unknown) throw unsimulated(unknown);
		const reply = yield* this.link.request<Reply>({ database: this.database, ...this.credentials, ...request });
		if (!reply) throw new ShellError('MongoNetworkError: connection closed');
		if (reply.gap !== undefined) throw unsimulated(reply.gap);
		if (reply.error !== undefined) throw new ShellError(`MongoServerError: ${reply.error}`);
		return reply.value!;
	}

	private *evaluate(expression: Expression, print: (text: string) => Process<void>): Process<ShellValue> {
		switch (expression.kind) {
			case 'value':
				return expression;
			case 'array': {
				const items: Value[] = [];
				for (const item of expression.items) items.push(yield* this.valueOf(item, print));
				return { kind: 'value', value: items };
			}
			case 'object': {
				const fields: Document = {};
				for (const [key, field] of expression.fields) fields[key] = yield* this.valueOf(field, print);
				return { kind: 'value', value: fields };
			}
			case 'name':
				if (expression.name === 'db') return { kind: 'database', name: this.database };
				if (/^(rs|sh|sp|config)$/.test(expression.name)) return { kind: 'shell object', name: expression.name };
				if (expression.name === 'undefined') return { kind: 'value', value: undefined };
				throw new ShellError(`ReferenceError: ${expression.name} is not defined`);
			case 'member':
				return memberOf(yield* this.evaluate(expression.of, print), expression.name, sourceOf(expression.of));
			case 'call':
				return yield* this.call(expression, print);
			default:
				return expression satisfies never;
		}
	}

	private *valueOf(expression: Expression, print: (text: string) => Process<void>): Process<Value> {
		const evaluated = yield* this.evaluate(expression, print);
		if (evaluated.kind !== 'value') throw unsimulated(sourceOf(expression));
		return evaluated.value ?? null;
	}

	private *call(
		{ of, args: given }: Expression & { kind: 'call' },
		print: (text: string) => Process<void>
	): Process<ShellValue> {
		const source = sourceOf(of);
		const args: Value[] = [];
		for (const arg of given) args.push(yield* this.valueOf(arg, print));
		if (of.kind === 'name') {
			if (of.name === 'print' || of.name === 'printjson') {
				yield* print(args.map((arg) => (typeof arg === 'string' ? arg : formatValue(arg))).join(' '));
				return { kind: 'value', value: undefined };
			}
			if (of.name === 'ObjectId' && typeof args[0] === 'string') return { kind: 'value', value: { $oid: args[0] } };
			if (/^(quit|exit)$/.test(of.name)) throw new Quit(Number(args[0] ?? 0));
			throw /^(ISODate|ObjectId|NumberLong|NumberInt|Date|UUID|connect|load|sleep|tojson|EJSON|Mongo)$/.test(of.name)
				? unsimulated(`${of.name}()`)
				: new ShellError(`ReferenceError: ${of.name} is not defined`);
		}
		if (of.kind !== 'member') throw unsimulated(source);
		const target = yield* this.evaluate(of.of, print);
		const result =
			target.kind === 'database'
				? yield* this.callDatabase(target.name, of.name, args)
				: target.kind === 'collection'
					? yield* this.callCollection(target, of.name, args)
					: target.kind === 'cursor'
						? callCursor(target.documents, of.name, args)
						: target.kind === 'shell object'
							? yield* this.callShellObject(target.name, of.name)
							: undefined;
		if (result) return result;
		if (UNSIMULATED_METHODS.test(of.name) || target.kind === 'value') throw unsimulated(`${source}()`);
		throw new ShellError(`TypeError: ${source} is not a function`);
	}

	private *callShellObject(object: string, method: string): Process<ShellValue> {
		if (object === 'rs' && method === 'status') throw new ShellError('MongoServerError: not running with --replSet');
		throw unsimulated(`${object}.${method}()`);
	}

	private *callDatabase(database: string, method: string, [first]: readonly Value[]): Process<ShellValue | undefined> {
		const value = (result: Value): ShellValue => ({ kind: 'value', value: result });
		switch (method) {
			case 'runCommand':
			case 'adminCommand': {
				const name = typeof first === 'string' ? first : (Object.keys((first ?? {}) as Document)[0] ?? '');
				if (/^(ping|hello|isMaster|ismaster)$/.test(name))
					return value(yield* this.send({ database, command: name === 'ping' ? 'ping' : 'hello' }));
				const fields = isDocument(first ?? null) ? (first as Document) : {};
				if (name === 'getParameter' && 'featureCompatibilityVersion' in fields)
					return value(yield* this.send({ database, command: name }));
				if (name === 'setFeatureCompatibilityVersion') {
					const change = { version: String(fields[name]), isConfirmed: fields['confirm'] === true };
					return value(yield* this.send({ database, command: name, ...change }));
				}
				throw /^[a-z]+([A-Z]\w*)?$/.test(name) && KNOWN_COMMANDS.test(name)
					? unsimulated(`the command ${name}`)
					: new ShellError(`MongoServerError: no such command: '${name}'`);
			}
			case 'hello':
			case 'isMaster':
				return value(yield* this.send({ database, command: 'hello' }));
			case 'getName':
				return value(database);
			case 'version':
				return value(this.program.version);
			case 'getSiblingDB':
				return { kind: 'database', name: String(first) };
			case 'getCollection':
				return { kind: 'collection', database, name: String(first), path: `db.${String(first)}` };
			case 'getCollectionNames':
				return value(yield* this.send({ database, command: 'listCollections' }));
			case 'dropDatabase':
				return value(yield* this.send({ database, command: 'dropDatabase' }));
			default:
				return undefined;
		}
	}

	private *callCollection(
		{ database, name: collection }: ShellValue & { kind: 'collection' },
		method: string,
		[first, second]: readonly Value[]
	): Process<ShellValue | undefined> {
		const value = (result: Value): ShellValue => ({ kind: 'value', value: result });
		const filter = isDocument(first) ? first : {};
		const about = { database, collection, filter };
		const isOne = method.endsWith('One');
		switch (method === 'count' && this.program.isOld ? 'countDocuments' : method) {
			case 'insertOne':
			case 'insertMany': {
				const documents = (Array.isArray(first) ? first : [first]) as Document[];
				const ids = (yield* this.send({ database, collection, command: 'insert', documents })) as Value[];
				return value({
					acknowledged: true,
					...(isOne ? { insertedId: ids[0]! } : { insertedIds: Object.fromEntries(ids.entries()) })
				});
			}
			case 'find':
				return { kind: 'cursor', documents: (yield* this.send({ ...about, command: 'find' })) as Document[] };
			case 'findOne':
				return value(((yield* this.send({ ...about, command: 'find' })) as Document[])[0] ?? null);
			case 'countDocuments':
			case 'estimatedDocumentCount':
				return value(((yield* this.send({ ...about, command: 'find' })) as Document[]).length);
			case 'updateOne':
			case 'updateMany': {
				const change = isDocument(second) ? second : {};
				const [matchedCount = 0, modifiedCount = 0] = (yield* this.send({
					...about,
					command: 'update',
					change,
					isOne
				})) as number[];
				return value({ acknowledged: true, insertedId: null, matchedCount, modifiedCount, upsertedCount: 0 });
			}
			case 'deleteOne':
			case 'deleteMany':
				return value({ acknowledged: true, deletedCount: yield* this.send({ ...about, command: 'delete', isOne }) });
			case 'drop':
				return value(yield* this.send({ database, collection, command: 'drop' }));
			default:
				return undefined;
		}
	}
}

/** Common db.runCommand commands that exist in MongoDB but aren't simulated. */
const KNOWN_COMMANDS =
	/^(aggregate|buildInfo|collStats|count|create\w*|dbStats|delete|distinct|drop\w*|find\w*|getParameter|hostInfo|insert|killOp|list\w*|logRotate|repl\w+|rolesInfo|serverStatus|setParameter|shutdown|update\w*|usersInfo|validate|whatsmyuri)$/;

/** Thrown by `quit(code)` and `exit(code)` to leave the shell. */
export class Quit extends Error {
	override name = 'Quit';
	constructor(readonly code: number) {
		super('quit');
	}
}

function callCursor(documents: readonly Document[], method: string, [first]: readonly Value[]): ShellValue | undefined {
	const cursor = (next: readonly Document[]): ShellValue => ({ kind: 'cursor', documents: [...next] });
	switch (method) {
		case 'toArray':
			return { kind: 'value', value: [...documents] };
		case 'limit':
			return cursor(documents.slice(0, Number(first) || undefined));
		case 'skip':
			return cursor(documents.slice(Number(first)));
		case 'count':
		case 'size':
			return { kind: 'value', value: documents.length };
		case 'sort': {
			const keys = Object.entries(isDocument(first) ? first : {});
			const compare = (a: Document, b: Document): number => {
				for (const [path, direction] of keys) {
					const [left, right] = [valueAt(a, path) ?? '', valueAt(b, path) ?? ''];
					if (left !== right) return (left < right ? -1 : 1) * Number(direction);
				}
				return 0;
			};
			return cursor([...documents].sort(compare));
		}
		default:
			return undefined;
	}
}

function memberOf(of: ShellValue, name: string, source: string): ShellValue {
	if (of.kind === 'database') return { kind: 'collection', database: of.name, name, path: `${source}.${name}` };
	if (of.kind === 'collection') return { ...of, name: `${of.name}.${name}`, path: `${of.path}.${name}` };
	if (of.kind !== 'value') throw unsimulated(`${source}.${name}`);
	if (of.value === null || of.value === undefined)
		throw new ShellError(`TypeError: Cannot read properties of ${String(of.value)} (reading '${name}')`);
	if (name === 'length' && (Array.isArray(of.value) || typeof of.value === 'string'))
		return { kind: 'value', value: of.value.length };
	return { kind: 'value', value: isDocument(of.value) ? of.value[name] : undefined };
}

function sourceOf(expression: Expression): string {
	switch (expression.kind) {
		case 'name':
			return expression.name;
		case 'member':
			return `${sourceOf(expression.of)}.${expression.name}`;
		case 'call':
			return `${sourceOf(expression.of)}(...)`;
		default:
			return '(intermediate value)';
	}
}

function textOf(evaluated: ShellValue, show: (value: Value) => string): string | undefined {
	switch (evaluated.kind) {
		case 'database':
			return evaluated.name;
		case 'collection':
			return `${evaluated.database}.${evaluated.name}`;
		case 'cursor':
			if (show === formatLegacyValue) return evaluated.documents.map(show).join('\n') || undefined;
			return evaluated.documents.length === 0 ? '' : show(evaluated.documents);
		case 'value':
			return evaluated.value === undefined
				? undefined
				: typeof evaluated.value === 'string'
					? evaluated.value
					: show(evaluated.value);
		default:
			throw unsimulated(evaluated.name);
	}
}
