import { parse } from '@gabrielbryk/jq-ts';
import { nest } from '../../sim/limits/limits.ts';

/**
 * The syntax tree of a jq filter. The jq-ts library differs from jq 1.6 in key order, null handling and error messages,
 * so this module rewrites filters to compensate.
 */
export type Filter = ReturnType<typeof parse>;

/** Maximum length of a string or array. Exceeding it aborts jq. */
const LENGTH_MAX = 4_000_000;
export const TOO_LARGE = 'swarmlab: too large';

/**
 * Replacements for builtins and operators, written in jq and keyed by signature. Each is defined as `_name`, so it can
 * still call the original `name`.
 */
const REPLACED: Readonly<Record<string, string>> = {
	each: `if type == "array" then .[] elif type == "object" then .[keys_unsorted[]] else error("Cannot iterate over \\(_shown)") end`,
	'at(t; k)': `k as $k | t | . as $t | try .[$k] catch error("Cannot index \\($t | type) with \\($k | if type == "string" then "string \\(tojson)" else type end)")`,
	tojson: `_json`,
	tostring: `if type == "string" then . else _tojson end`,
	length: `if . == null then 0 elif type == "number" then abs elif type == "boolean" then error("\\(_shown) has no length") else length end`,
	keys: `if type == "object" or type == "array" then keys else error("\\(_shown) has no keys") end`,
	'has(k)': `if . == null then false else has(k) end`,
	'map(f)': `[_each | f]`,
	'plus(a; b)': `b as $b | a as $a | (try ($a + $b) catch _cannot($a; $b; "added")) | _limited`,
	'minus(a; b)': `b as $b | a as $a | try ($a - $b) catch _cannot($a; $b; "subtracted")`,
	'times(a; b)': `b as $b | a as $a | if ([$a, $b] | map(type) | sort) == ["number", "string"] and ($a | _length) * ($b | _length) > ${LENGTH_MAX}
		then error("${TOO_LARGE}") else try ($a * $b) catch _cannot($a; $b; "multiplied") end`,
	'divided(a; b)': `b as $b | a as $a | try ($a / $b) catch _cannot($a; $b; "divided" + if $b == 0 then " because the divisor is zero" else "" end)`,
	add: `reduce _each as $item (null; _plus(.; $item))`,
	any: `any(_each; .)`,
	all: `all(_each; .)`,
	'any(f)': `any(_each; f)`,
	'all(f)': `all(_each; f)`,
	'join(s)': `s as $s | [_each] | if length * ($s | _length) > ${LENGTH_MAX} then error("${TOO_LARGE}") else join($s) end`,
	to_entries: `_keys as $all | [(if type == "object" then keys_unsorted else $all end)[] as $k | {key: $k, value: .[$k]}]`,
	'with_entries(f)': `_to_entries | map(f) | from_entries`,
	'walk(f)': `def w: if type == "object" then map_values(w) elif type == "array" then map(w) else . end | f; w`,
	recurse: `def r: ., (if type == "object" or type == "array" then _each | r else empty end); r`,
	paths: `def p: if type == "object" or type == "array" then (if type == "object" then keys_unsorted else keys end)[] as $k | [$k], [$k] + (.[$k] | p) else empty end; p`,
	'paths(f)': `. as $in | _paths | select(. as $p | $in | getpath($p) | f)`,
	leaf_paths: `_paths(scalars)`,
	'sort_by(f)': `sort_by([f])`,
	'group_by(f)': `group_by([f])`,
	'unique_by(f)': `unique_by([f])`,
	'ltrimstr(s)': `s as $s | if type == "string" and ($s | type) == "string" then ltrimstr($s) else . end`,
	'rtrimstr(s)': `s as $s | if type == "string" and ($s | type) == "string" then rtrimstr($s) else . end`,
	'index(x)': `if . == null then null else index(x) end`,
	'small(i)': `i | if type == "number" and . > ${LENGTH_MAX} then error("${TOO_LARGE}") else . end`,
	'setpath(p; v)': `setpath([_small(p[])]; v)`,
	env: `$ENV`,
	inputs: `$__inputs[]`
};

const HELPERS = `
	def _json: if type == "object" then "{" + ([keys_unsorted[] as $k | ($k | tojson) + ":" + (.[$k] | _json)] | join(",")) + "}"
		elif type == "array" then "[" + (map(_json) | join(",")) + "]" else tojson end;
	def _shown: "\\(type) (\\(_json | if length > 14 then .[:11] + "..." else . end))";
	def _cannot(a; b; what): error("\\(a | _shown) and \\(b | _shown) cannot be \\(what)");
	def _limited: if (type == "string" or type == "array") and length > ${LENGTH_MAX} then error("${TOO_LARGE}") else . end;`;
/** Matches the replacements that implement operators rather than jq builtins. */
const INTERNAL = /^(each|at|small|plus|minus|times|divided)\b/;
const SIGNATURES = new Set(
	Object.keys(REPLACED)
		.filter((head) => !INTERNAL.test(head))
		.map((head) => head.replace(/\(.*/, '') + `/${head.includes('(') ? head.split(';').length : 0}`)
);
const OPERATORS = new Map([
	['+', 'plus'],
	['-', 'minus'],
	['*', 'times'],
	['/', 'divided']
]);
/**
 * Builtins that take path expressions. We leave their arguments unchanged, because our replacements don't produce
 * paths.
 */
const TAKES_PATHS = new Set(['del', 'path', 'pick']);

let frame: Filter | undefined;

/**
 * Rewrites a filter to behave like jq 1.6. The new filter emits `[value]` for each result and `{error}` on failure,
 * because the library would discard earlier results if it threw.
 */
export function applyCorrections(filter: Filter): Filter {
	const definitions = Object.entries(REPLACED).map(([head, body]) => `def _${head}: ${body};`);
	frame ??= fixPrecedence(parse(`${HELPERS}${definitions.join('\n')} try (_filter | [.]) catch {error: .}`));
	const own = new Set<string>();
	const body = correct(fixPrecedence(filter), own);
	// Keep only the definitions that are called, because each definition slows down evaluation.
	const called = new Set<string>();
	const noteCalls = (node: Filter): Filter => {
		if (node.kind === 'Call') called.add(node.name);
		return withChildren(node, noteCalls);
	};
	const insert = (node: Filter): Filter => {
		if (node.kind === 'Call') return noteCalls(body);
		if (node.kind !== 'Def') return withChildren(node, insert);
		const next = insert(node.next);
		return called.has(node.name) ? { ...node, body: noteCalls(node.body), next } : next;
	};
	return insert(frame);
}

/**
 * Fixes two precedence errors of the library, which parses `a | b as $x` as `(a | b) as $x`, and `a = b // c` as `a =
 * (b // c)`.
 */
function fixPrecedence(node: Filter): Filter {
	// A node's span includes its parentheses, so a node without any starts where its left operand does.
	const isBare = ({ span, left }: { span: Filter['span']; left: Filter }): boolean => span.start === left.span.start;
	if (node.kind === 'As' && 'left' in node.bind && isBare(node.bind)) {
		const { bind } = node;
		return nest(() => fixPrecedence({ ...bind, right: { ...node, bind: bind.right } }));
	}
	if (node.kind === 'Assignment' && node.right.kind === 'Alt' && isBare(node.right)) {
		const { right: alternative } = node;
		return nest(() => fixPrecedence({ ...alternative, left: { ...node, right: alternative.left } }));
	}
	return withChildren(node, (child) => nest(() => fixPrecedence(child)));
}

/**
 * Replaces builtins and operators in `node` with our versions.
 * @param own Signatures of user-defined functions, which must not be replaced.
 */
function correct(node: Filter, own: Set<string>): Filter {
	const { span } = node;
	const inner = (child: Filter): Filter => nest(() => correct(child, own));
	const call = (name: string, ...args: Filter[]): Filter => ({ kind: 'Call', name: `_${name}`, args, span });
	const pipe = (left: Filter, right: Filter): Filter => ({ kind: 'Pipe', left, right, span });
	switch (node.kind) {
		case 'Iterate':
			return pipe(inner(node.target), call('each'));
		case 'Recurse':
			return call('recurse');
		case 'FieldAccess':
			return call('at', inner(node.target), { kind: 'Literal', value: node.field, span });
		case 'IndexAccess':
			return call('at', inner(node.target), inner(node.index));
		case 'Slice': {
			// Slicing null must give null. Bind the target to a variable, so that the bounds are still evaluated against the
			// original input.
			const value: Filter = { kind: 'Var', name: '__sliced', span };
			const cond: Filter = {
				kind: 'Binary',
				op: 'Eq',
				left: value,
				right: { kind: 'Literal', value: null, span },
				span
			};
			const body: Filter = {
				kind: 'If',
				branches: [{ cond, then: value }],
				else: withChildren({ ...node, target: value }, inner),
				span
			};
			return {
				kind: 'As',
				bind: inner(node.target),
				pattern: { kind: 'VariablePattern', name: value.name, span },
				body,
				span
			};
		}
		case 'Binary': {
			const name = OPERATORS.get(node.op);
			return name ? call(name, inner(node.left), inner(node.right)) : withChildren(node, inner);
		}
		case 'Format':
			return node.name === 'json' && !node.str ? call('tojson') : withChildren(node, inner);
		case 'Assignment':
			return correctAssignment(node, inner(node.right));
		case 'Def':
			for (const signature of [`${node.name}/${node.args.length}`, ...node.args.map((name) => `${name}/0`)])
				own.add(signature);
			return withChildren(node, inner);
		case 'Call': {
			const signature = `${node.name}/${node.args.length}`;
			if (TAKES_PATHS.has(node.name)) return node;
			return SIGNATURES.has(signature) && !own.has(signature)
				? call(node.name, ...node.args.map(inner))
				: withChildren(node, inner);
		}
		default:
			return withChildren(node, inner);
	}
}

/** Adds size checks to an assignment, while keeping its left side a valid path expression. */
function correctAssignment(node: Extract<Filter, { kind: 'Assignment' }>, right: Filter): Filter {
	const { span } = node;
	const guarded = (part: Filter): Filter => {
		const copy = withChildren(part, (child) => nest(() => guarded(child)));
		return copy.kind === 'IndexAccess'
			? { ...copy, index: { kind: 'Call', name: '_small', args: [copy.index], span } }
			: copy;
	};
	const left = guarded(node.left);
	const name = node.op.length === 2 ? OPERATORS.get(node.op[0]!) : undefined;
	if (!name) return { ...node, left, right };
	const value: Filter = { kind: 'Var', name: '__operand', span };
	const update: Filter = { kind: 'Call', name: `_${name}`, args: [{ kind: 'Identity', span }, value], span };
	const pattern = { kind: 'VariablePattern', name: value.name, span } as const;
	return { kind: 'As', bind: right, pattern, body: { ...node, op: '|=', left, right: update }, span };
}

/** Returns a copy of `node` with `change` applied to each direct child filter. */
function withChildren(node: Filter, change: (child: Filter) => Filter): Filter {
	const copy = (value: unknown, isTop = false): unknown => {
		if (Array.isArray(value)) return value.map((item) => copy(item));
		if (typeof value !== 'object' || value === null) return value;
		const { kind } = value as { kind?: string };
		if (!isTop && kind !== undefined && !/^Key|Pattern$/.test(kind)) return change(value as Filter);
		return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, copy(field)]));
	};
	return copy(node, true) as Filter;
}
