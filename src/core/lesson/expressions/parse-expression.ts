// Follows the values through an expression's syntax tree, to find what it reads and names, and what can never be true.
import { parse, type ASTNode } from '@marcbachmann/cel-js';
import { memoized } from '../../sim/memo.ts';
import { shapeAt, VARIABLES } from './fields.ts';
import { FUNCTION_NAMES } from './functions.ts';
import { ANY, ITEM, withoutBefore, type Reader, type Reads } from './reads.ts';

/** A field that doesn't exist, or a value that a field never has. */
export interface Impossible {
	kind: 'field' | 'value';
	/** The path of the field's owner, or of the field that's compared. */
	path: readonly string[];
	word: string;
	allowed: readonly string[];
}

export interface ParsedExpression extends Reader {
	impossible: readonly Impossible[];
}

/** Parses a valid expression, such as a note's `when`. Goals and invariants already have their `reads`. */
export const parseExpression = memoized((expression: string): ParsedExpression => {
	const walk = new Walk();
	walk.read(parse(expression).ast, new Map());
	const lists = Object.entries<unknown[]>({ ...walk.reads }).filter(([, list]) => list.length > 0);
	return { reads: Object.fromEntries(lists.map(([key, list]) => [key, distinct(list)])), impossible: walk.impossible };
});

const distinct = (list: readonly unknown[]): unknown[] => [
	...new Map(list.map((one) => [JSON.stringify(one), one])).values()
];

/** One thing that a part of an expression may stand for. With none of the keys, it's unknown. */
interface Candidate {
	path?: readonly string[];
	literal?: string;
	/** The elements of a literal list. */
	elements?: readonly Value[];
	/** The items of a list whose order is unknown. */
	items?: Value;
}
type Value = readonly Candidate[];
type Scope = ReadonlyMap<string, Value>;
type NameKind = 'services' | 'ports' | 'machines' | 'files';

const UNKNOWN: Value = [{}];
/** The most candidates that a value keeps, because each nested loop could multiply them. */
const MAX_CANDIDATES = 64;
const LOOPS = ['all', 'exists', 'exists_one', 'filter', 'map'];

/** What the functions' arguments name. */
const ARGUMENTS: Readonly<Record<string, readonly (NameKind | undefined)[]>> = {
	converged: ['services'],
	updated: ['services'],
	replaced: ['services'],
	rolledBack: ['services'],
	sameService: ['services'],
	mostDown: ['services'],
	tasksOf: ['services'],
	running: ['services'],
	runningFor: ['services'],
	connected: ['services', 'services'],
	serves: ['services', 'ports'],
	answers: ['ports'],
	servedFor: [undefined, 'ports'],
	member: ['machines']
};
/** The lists that functions return a part of. */
const RESULTS: Readonly<Record<string, string>> = {
	tasksOf: 'tasks',
	running: 'tasks',
	runs: 'programs',
	successes: 'programs'
};
/** What the keys of a map name. The maps are given as `topicOf` writes them. */
const KEYS: Readonly<Record<string, NameKind>> = {
	services: 'services',
	machines: 'machines',
	nodes: 'machines',
	files: 'files',
	'services.on': 'machines',
	'visitors.at': 'ports'
};
/** What a literal names if it's compared with a field. */
const COMPARED: Readonly<Record<string, NameKind>> = {
	...KEYS,
	'tasks.service': 'services',
	'requests.service': 'services',
	'requests.port': 'ports',
	'services.ports': 'ports',
	'machines.ports': 'ports',
	'machines.hostPorts': 'ports',
	'tasks.node': 'machines',
	'requests.via': 'machines',
	'requests.node': 'machines',
	'programs.machine': 'machines',
	'commands.machine': 'machines',
	'swarm.leader': 'machines'
};

const isField = (owner: readonly string[]): boolean => shapeAt(owner)?.fields !== undefined;

/** Returns a path without `before`, names and items, such as `services.on` or `tasks.node`. */
export const topicOf = (path: readonly string[]): string =>
	withoutBefore(path.filter((_, i) => isField(path.slice(0, i)))).join('.');

const union = (values: readonly Value[]): Value => values.flat().slice(0, MAX_CANDIDATES);
const literalsOf = (value: Value): string[] => value.flatMap(({ literal }) => literal ?? []);

const itemsOf = (value: Value): Value =>
	union(
		value.map(({ path, elements, items }) =>
			path ? [{ path: [...path, ITEM] }] : (elements?.flat() ?? items ?? UNKNOWN)
		)
	);

class Walk {
	readonly reads: Reads = { fields: [], calls: [], literals: [], services: [], ports: [], machines: [], files: [] };
	readonly impossible: Impossible[] = [];

	/** Returns a node's value, and counts it as read. */
	read(node: ASTNode, scope: Scope): Value {
		return this.use(this.valueOf(node, scope));
	}

	private use(value: Value): Value {
		for (const { path } of value) if (path) this.reads.fields.push([...path]);
		return value;
	}

	private valueOf(node: ASTNode, scope: Scope): Value {
		switch (node.op) {
			case 'value':
				if (!['string', 'number', 'bigint'].includes(typeof node.args)) return UNKNOWN;
				this.reads.literals.push(String(node.args));
				return [{ literal: String(node.args) }];
			case 'id':
				return scope.get(node.args) ?? (Object.hasOwn(VARIABLES, node.args) ? [{ path: [node.args] }] : UNKNOWN);
			case '.':
			case '.?':
				return this.select(this.valueOf(node.args[0], scope), [{ literal: node.args[1] }]);
			case '[]':
			case '[?]':
				return this.select(this.valueOf(node.args[0], scope), this.read(node.args[1], scope));
			case 'list':
				return [{ elements: node.args.map((one) => this.read(one, scope)) }];
			case 'call':
				return this.call(
					node.args[0],
					node.args[1].map((one) => this.read(one, scope))
				);
			case 'rcall':
				return this.method(...node.args, scope);
			case '?:':
				return union(node.args.map((one) => this.read(one, scope)).slice(1));
			case '+':
				return [{ items: itemsOf(union(node.args.map((one) => this.read(one, scope)))) }];
			case '==':
			case '!=':
				this.compare(this.read(node.args[0], scope), this.read(node.args[1], scope));
				return UNKNOWN;
			case 'in': {
				const [item, whole] = [this.read(node.args[0], scope), this.valueOf(node.args[1], scope)];
				if (whole.every(({ path }) => path && shapeAt(path)?.named)) this.use(this.select(whole, item));
				else this.compare(item, itemsOf(this.use(whole)));
				return UNKNOWN;
			}
			default:
				for (const child of [node.args].flat(2)) this.read(child, scope);
				return UNKNOWN;
		}
	}

	private select(owner: Value, key: Value): Value {
		const value = union(owner.flatMap((one) => key.map(({ literal = ANY }) => this.member(one, literal))));
		// If some candidate has the field, the expression may well be meant for that one.
		if (!value.every(({ path }) => path && !shapeAt(path))) return value;
		const path = value[0]?.path ?? [];
		const fields = shapeAt(path.slice(0, -1))?.fields;
		if (fields && path.length > 0)
			this.impossible.push({
				kind: 'field',
				path: path.slice(0, -1),
				word: path.at(-1)!,
				allowed: Object.keys(fields)
			});
		return value;
	}

	private member(owner: Candidate, key: string): Value {
		const { path, elements } = owner;
		if (!path) return elements?.[Number(key)] ?? itemsOf([owner]);
		const shape = shapeAt(path);
		// Filtering a map leaves a list of its keys, so there, a position isn't a name either.
		if (shape?.items ?? (key === '0' && shape?.named)) return itemsOf([owner]);
		if (!shape?.fields && key !== ANY) this.reads.literals.push(key);
		if (shape?.named) this.name(KEYS[topicOf(path)], [key]);
		return [{ path: [...path, key] }];
	}

	private call(name: string, args: readonly Value[]): Value {
		if (name === 'dyn') return args[0] ?? UNKNOWN;
		if (!FUNCTION_NAMES.includes(name)) return UNKNOWN;
		let calls = [[name]];
		for (const [i, value] of args.entries()) {
			const texts = literalsOf([...value, ...itemsOf(value)]);
			this.name(ARGUMENTS[name]?.[i], texts);
			const choices = texts.length > 0 ? texts : [ANY];
			calls = calls.flatMap((call) => choices.map((text) => [...call, text])).slice(0, MAX_CANDIDATES);
		}
		this.reads.calls.push(...calls);
		return RESULTS[name] ? [{ path: [RESULTS[name]] }] : UNKNOWN;
	}

	private method(name: string, receiver: ASTNode, args: readonly ASTNode[], scope: Scope): Value {
		const [variable, ...body] = args;
		const valuesWith = (value: Value, nodes: readonly ASTNode[]): Value[] =>
			nodes.map((one) => this.read(one, new Map(scope).set(variable!.args as string, value)));
		if (variable?.op === 'id' && name === 'bind' && body.length === 2)
			return valuesWith(this.read(body[0]!, scope), body.slice(1))[0]!;
		if (variable?.op !== 'id' || !LOOPS.includes(name)) {
			for (const one of [receiver, ...args]) this.read(one, scope);
			return UNKNOWN;
		}
		const items = this.use(itemsOf(this.valueOf(receiver, scope)));
		const result = valuesWith(items, body).at(-1) ?? UNKNOWN;
		return name === 'filter' ? [{ items }] : name === 'map' ? [{ items: result }] : UNKNOWN;
	}

	private compare(left: Value, right: Value): void {
		for (const [field, other] of [
			[left, right],
			[right, left]
		] as const) {
			const texts = literalsOf(other);
			for (const { path } of field) if (path) this.name(COMPARED[topicOf(path)], texts);
			const choices = field.map(({ path }) => path && shapeAt(path)?.values);
			if (choices.length === 0 || !choices.every((values) => values !== undefined)) continue;
			const allowed = [...new Set(choices.flat())];
			for (const word of texts.filter((text) => !allowed.includes(text)))
				this.impossible.push({ kind: 'value', path: field[0]!.path!, word, allowed });
		}
	}

	private name(kind: NameKind | undefined, texts: readonly string[]): void {
		// A site such as `shop.test` isn't a port.
		const isName = (text: string): boolean => (kind === 'ports' ? /^\d+$/.test(text) : text !== '' && text !== ANY);
		if (kind) this.reads[kind].push(...texts.filter(isName));
	}
}
