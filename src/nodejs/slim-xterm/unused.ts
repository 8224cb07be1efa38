import type { Reference } from 'eslint-scope';
import type { ESTree } from 'vite';
import { edited, parsed, scopesOf, stringOf, walk, type Edit, type Node } from '../syntax.ts';

/** Removes the methods whose names nobody mentions. @param outside names that other code may use */
export function withoutUnusedMethods(code: string, outside: ReadonlySet<string>): string {
	const mentioned = new Set(outside);
	const methods: [string, Edit][] = [];
	walk(parsed(code), (node, parent) => {
		const text = stringOf(node);
		if (text !== undefined) mentioned.add(text);
		else if (node.type === 'MemberExpression' && node.property.type === 'Identifier') mentioned.add(node.property.name);
		else if (!('key' in node) || node.key.type !== 'Identifier') return;
		else if (parent.type === 'ObjectPattern') mentioned.add(node.key.name);
		else if (node.type === 'MethodDefinition' && !node.computed) methods.push([node.key.name, { ...node, text: '' }]);
	});
	return edited(
		code,
		methods.flatMap(([name, edit]) => (mentioned.has(name) ? [] : edit))
	);
}

/** Removes the members that nobody reads from top-level objects and namespaces, unless these are passed around as a whole. */
export function withoutUnusedMembers(code: string): string {
	const program = parsed(code);
	const scopes = scopesOf(program);
	const parents = new Map<unknown, Node>();
	walk(program, (node, parent) => parents.set(node, parent));
	const edits = scopes.scopes[1]!.variables.flatMap(({ references }) => {
		const read = new Set<string>();
		const members: [string, Edit][] = [];
		const uses = [...references];
		for (const { identifier, writeExpr } of uses) {
			const parent = parents.get(identifier)!;
			const above = parents.get(parent)!;
			const value = writeExpr as Node | null | undefined;
			if (parent.type === 'MemberExpression' && !parent.computed && parent.property.type === 'Identifier') {
				const { name } = parent.property;
				const isSet = above.type === 'AssignmentExpression' && above.operator === '=' && above.left === parent;
				if (isSet) members.push([name, { start: above.start, end: above.right.start, text: '' }]);
				else read.add(name);
			} else if (value?.type !== 'ObjectExpression') {
				return [];
			} else if (
				above.type === 'CallExpression' &&
				above.callee.type !== 'Identifier' &&
				parent === above.arguments[0]
			) {
				// A namespace is filled like this: `((n) => { n.member = … })(Space ||= {})`.
				const setUp = above.callee.type === 'ParenthesizedExpression' ? above.callee.expression : above.callee;
				if (setUp.type !== 'ArrowFunctionExpression') return [];
				uses.push(...scopes.getDeclaredVariables(setUp as never).flatMap((variable) => variable.references));
			} else if (parent.type === 'VariableDeclarator' && value.properties.every(isConstant)) {
				for (const { key, start, end } of value.properties.filter(isConstant))
					members.push([key.name, { start, end: code[end] === ',' ? end + 1 : end, text: '' }]);
			} else {
				return [];
			}
		}
		const isKnown = uses.some((use) => use.isWrite());
		return members.flatMap(([name, edit]) => (read.has(name) || !isKnown ? [] : edit));
	});
	return edited(code, edits);
}

function isConstant(node: Node): node is ESTree.ObjectProperty & { key: { name: string } } {
	if (node.type !== 'Property' || node.computed || node.key.type !== 'Identifier') return false;
	return node.value.type !== 'FunctionExpression' && !/Call|New/.test(node.value.type);
}

/**
 * Removes the top-level variables that the exports don't need. A bundler keeps those that a statement sets up, such as a class
 * with static members or decorators. Here, such a statement belongs to its variable.
 */
export function withoutUnusedVariables(code: string): string {
	const program = parsed(code);
	const parts = program.body.flatMap((statement): Node[] => {
		if (statement.type === 'VariableDeclaration') return statement.declarations;
		if (statement.type !== 'ExpressionStatement') return [statement];
		return statement.expression.type === 'SequenceExpression'
			? statement.expression.expressions
			: [statement.expression];
	});
	const partAt = (identifier: unknown): Node => parts.find(({ end }) => (identifier as Node).start < end)!;
	const needs = new Map(parts.map((part) => [part, new Set<Node>()]));
	const owned = new Set<Node>();
	for (const { identifiers, references } of scopesOf(program).scopes[1]!.variables) {
		const setting = references.flatMap((reference) => {
			const part = partAt(reference.identifier);
			return setsUp(part, reference) ? part : [];
		});
		const own = [...identifiers.map(partAt), ...setting];
		for (const part of own) owned.add(part);
		for (const { identifier } of references) for (const part of own) needs.get(partAt(identifier))!.add(part);
	}
	const needed = new Set(parts.filter((part) => !owned.has(part)));
	for (const part of needed) for (const other of needs.get(part)!) needed.add(other);
	const emptied = (part: Node): Edit => ({
		...part,
		text: part.type === 'VariableDeclarator' ? `${code.slice(part.id.start, part.id.end)}=0` : '0'
	});
	const isRemovable = (part: Node): boolean =>
		part.type === 'VariableDeclarator' ? part.id.type === 'Identifier' : part.type !== 'FunctionDeclaration';
	return edited(code, parts.filter((part) => !needed.has(part) && isRemovable(part)).map(emptied));
}

/** `A.b = …`, or what TypeScript makes of a namespace, `(…)(A ||= {})`, or of a decorator, `decorate([…], A, …)`. */
function setsUp(part: Node, reference: Reference): boolean {
	const { start } = reference.identifier as Node;
	if (part.type === 'AssignmentExpression') return part.start === start;
	if (part.type !== 'CallExpression') return false;
	const [first, second] = part.arguments;
	return first?.type === 'ArrayExpression' ? second?.start === start : reference.isWrite();
}
