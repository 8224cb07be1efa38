import type { ESTree } from 'vite';
import { childrenOf, walk, type Node } from '../syntax.ts';
import type { Branches, Call } from './branches.ts';
import type { Definition, Piece } from './program.ts';

type FunctionNode = ESTree.Function | ESTree.ArrowFunctionExpression;

/** Characters up to which these aren't worth a place of their own. */
const SMALL_FUNCTION = 90;
const SMALL_TEXT = 20;

export const isFunction = (node: Node): node is FunctionNode =>
	node.type === 'FunctionDeclaration' || node.type === 'FunctionExpression' || node.type === 'ArrowFunctionExpression';

/** Cuts a bundle's code into pieces. */
export class Cutter {
	private readonly parents = new Map<Node, Node>();
	/** By where an identifier begins. */
	private readonly replacements = new Map<number, Piece>();
	/** Strings that aren't expressions, and templates with a tag. */
	private readonly fixed = new Set<Node>();

	/** @param found gets the definitions within others */
	constructor(
		private readonly code: string,
		program: Node,
		private readonly branches: Branches,
		private readonly found: Definition[]
	) {
		walk(program, (node, parent) => {
			this.parents.set(node, parent);
			if (('key' in parent && parent.key === node) || parent.type === 'TaggedTemplateExpression') this.fixed.add(node);
		});
	}

	replace(identifiers: readonly Node[], by: Piece): void {
		for (const { start } of identifiers) this.replacements.set(start, by);
	}

	/** Whether a function is used as an object there, so that nothing can stand in for it. */
	isLookedInto(identifier: Node): boolean {
		const parent = this.parents.get(identifier);
		if (parent?.type === 'MemberExpression') return parent.object === identifier;
		if (parent?.type === 'NewExpression') return parent.callee === identifier;
		if (parent?.type === 'BinaryExpression') return parent.operator === 'instanceof';
		return parent?.type === 'ClassExpression';
	}

	/** The code of a function or value. What can be moved out of it becomes a definition, too. */
	expression(node: Node, owner: Definition): Piece[] {
		if (isFunction(node)) return this.function(node, owner);
		if (node.type === 'ClassExpression') {
			const pieces = this.cut(node, (member) => {
				if (member.type !== 'MethodDefinition' || !isMovable(member, node)) return this.message(member, owner);
				const { inner, written } = this.method(member, member.value, owner);
				return [{ method: inner, written, key: this.text(member.key) }];
			});
			return [{ class: pieces }];
		}
		return this.cut(node, (part) => {
			const isMember = part.type === 'Property' && (part.method || part.kind !== 'init');
			if (!isMember && !isFunction(part) && part.type !== 'ClassExpression') return undefined;
			if (part.end - part.start <= SMALL_FUNCTION) return this.cut(part);
			if (isFunction(part)) {
				const inner = this.within(owner, 'function');
				inner.code = this.function(part, inner);
				return [{ inner, written: inner.code, moved: [{ refersTo: inner }] }];
			}
			if (!isMember || !part.method || part.computed || isBound(part)) return this.cut(part);
			const { inner, written } = this.method(part, part.value as FunctionNode, owner);
			return [{ inner, written, moved: [`${this.text(part.key)}:`, { refersTo: inner }] }];
		});
	}

	/** Declarations become assignments, because their variables are globals. */
	statement(node: Node, owner: Definition): Piece[] {
		if (node.type === 'ClassDeclaration') throw new Error(`${owner.module}: classes have to be expressions`);
		if (node.type !== 'VariableDeclaration') return [...this.cut(node), ';'];
		return node.declarations.flatMap(({ id, init }) => [
			'(',
			...this.cut(id),
			'=',
			...(init ? this.expression(init, owner) : ['void 0']),
			');'
		]);
	}

	/** @param special the pieces of a node within it, if they aren't the usual ones */
	cut(root: Node, special?: (node: Node) => Piece[] | undefined): Piece[] {
		const pieces: Piece[] = [];
		let at = root.start;
		const visit = (node: Node): void => {
			const own = special?.(node) ?? this.replaced(node);
			if (!own) return childrenOf(node).forEach(visit);
			pieces.push(this.code.slice(at, node.start), ...own);
			at = node.end;
		};
		visit(root);
		return [...pieces, this.code.slice(at, root.end)];
	}

	private replaced(node: Node): Piece[] | undefined {
		if (node.type === 'Property' && node.shorthand && this.replacements.has(node.start))
			return [`${this.text(node.key)}:`, ...this.cut(node.value)];
		const by = node.type === 'Identifier' ? this.replacements.get(node.start) : undefined;
		return by === undefined ? undefined : [by];
	}

	/** As an expression, and as an arrow function if it can be one. A declaration's name is a global from now on. */
	private function(node: FunctionNode, owner: Definition): Piece[] {
		const name = node.type === 'FunctionDeclaration' ? node.id : undefined;
		const cut = (part: Node): Piece[] =>
			this.cut(part, (inner) => (inner === name ? [] : this.part(inner, owner, node)));
		const isPlain = !node.generator && !node.async && !/\b(this|arguments)\b/.test(this.text(node));
		if (!name || !isPlain || owner.kind !== 'function') return cut(node);
		return ['(', ...node.params.flatMap((param) => [...cut(param), ',']).slice(0, -1), ')=>', ...cut(node.body!)];
	}

	private method(member: Node, node: FunctionNode, owner: Definition): { inner: Definition; written: Piece[] } {
		const inner = this.within(owner, 'function');
		const body = this.function(node, inner);
		inner.code = [`${node.async ? 'async ' : ''}function${node.generator ? '*' : ''}`, ...body];
		return { inner, written: [this.code.slice(member.start, node.start), ...body] };
	}

	/** A node within a function, if it can be moved or has statements. @param top the function */
	private part(node: Node, owner: Definition, top: Node): Piece[] | undefined {
		const parent = this.parents.get(node)!;
		const isBody = isFunction(parent) && parent.body === node;
		const isBranch = isBody ? parent !== top : mayBeSkipped(node, parent);
		if (node.type === 'BlockStatement') return ['{', ...this.statements(node.body, owner, top, isBranch, isBody), '}'];
		if (node.type === 'SwitchCase') {
			const label = node.test ? ['case ', ...this.cut(node.test)] : ['default'];
			return [...label, ':', ...this.statements(node.consequent, owner, top, true)];
		}
		if (!isBranch) return this.message(node, owner);
		if (node.type.endsWith('Statement')) return ['{', ...this.statements([node], owner, top, true), '}'];
		const call = this.branches.callOf([node]);
		if (!call) return this.message(node, owner);
		const inner = this.within(owner, 'function');
		const written = this.inside(node, inner, top);
		inner.code = functionOf(call, ['return(', ...written, ')']);
		return [{ inner, written, moved: ['(', ...callOf(call, inner), ')'] }];
	}

	/** A node that has been found to be a branch, or not to be one. */
	private inside(node: Node, owner: Definition, top: Node): Piece[] {
		return this.cut(node, (part) => (part === node ? this.message(part, owner) : this.part(part, owner, top)));
	}

	private statements(all: readonly Node[], owner: Definition, top: Node, isBranch: boolean, isLast = false): Piece[] {
		const jump = /^(Break|Continue)Statement$/.test(all.at(-1)?.type ?? '') ? all.slice(-1) : [];
		const others = all.slice(0, all.length - jump.length);
		const call = isBranch && this.branches.callOf(others, isLast);
		if (call) {
			const inner = this.within(owner, 'function');
			const written = this.statements(others, inner, top, false, isLast);
			inner.code = functionOf(call, written);
			const moved = [call.returns ? 'return ' : '', ...callOf(call, inner), ';'];
			return [{ inner, written, moved }, ...jump.map((one) => this.text(one))];
		}
		const count = all.findIndex((statement) => this.branches.mayLeave(statement)) + 1 || all.length;
		const cut = (one: Node): Piece[] =>
			one.type === 'BlockStatement'
				? ['{', ...this.statements(one.body, owner, top, false), '}']
				: this.inside(one, owner, top);
		const rest = count < all.length ? this.statements(all.slice(count), owner, top, true, isLast) : [];
		return [...all.slice(0, count).flatMap(cut), ...rest];
	}

	/** Much of a function is often messages for errors that don't happen. */
	private message(node: Node, owner: Definition): Piece[] | undefined {
		if (this.fixed.has(node)) return undefined;
		if (node.type === 'Literal' && typeof node.value === 'string' && node.value.length > SMALL_TEXT) {
			const inner = this.within(owner, 'value');
			inner.code = [this.text(node)];
			return [{ inner, written: inner.code, moved: [' ', { refersTo: inner }, ' '] }];
		}
		if (node.type !== 'TemplateLiteral') return undefined;
		const texts = node.quasis.map(({ value }) => value.raw);
		if (texts.join('').length <= SMALL_TEXT) return undefined;
		const filled = (values: readonly Piece[][]): Piece[] => [
			'`',
			...texts.flatMap((text, i) => (values[i] ? [text, '${', ...values[i], '}'] : text)),
			'`'
		];
		const values = node.expressions.map((value) => ['(', ...this.cut(value, (part) => this.message(part, owner)), ')']);
		const names = values.map((_, i) => [`value${i}`]);
		const inner = this.within(owner, 'function');
		inner.code = [`(${names.join()})=>`, ...filled(names)];
		const call = ['(', { refersTo: inner }, '(', ...values.flatMap((value) => [...value, ',']), '))'];
		return [{ inner, written: filled(values), moved: call }];
	}

	private within(owner: Definition, kind: Definition['kind']): Definition {
		const definition: Definition = { name: owner.name, module: owner.module, kind, code: [], owner };
		this.found.push(definition);
		return definition;
	}

	private text(node: Node): string {
		return this.code.slice(node.start, node.end);
	}
}

function mayBeSkipped(node: Node, parent: Node): boolean {
	if (parent.type === 'IfStatement' || parent.type === 'ConditionalExpression') return parent.test !== node;
	if (parent.type === 'LogicalExpression') return parent.right === node;
	return /^(CatchClause|For|While)/.test(parent.type) && 'body' in parent && parent.body === node;
}

function functionOf({ variables, usesThis, yields }: Call, body: readonly Piece[]): Piece[] {
	const list = `(${variables.join()})`;
	return [yields ? `function*${list}{` : usesThis ? `function${list}{` : `${list}=>{`, ...body, '}'];
}

function callOf({ variables, usesThis, yields }: Call, inner: Definition): Piece[] {
	const list = usesThis ? `.call(${['this', ...variables].join()})` : `(${variables.join()})`;
	return [yields ? 'yield*' : '', { refersTo: inner }, list];
}

/** Whether it runs code while it's made, before its name is known and its methods are complete. */
export function hasStaticCode({ body }: ESTree.Class): boolean {
	return body.body.some(
		(member) => member.type === 'StaticBlock' || (member.type === 'PropertyDefinition' && member.static && member.value)
	);
}

function isMovable(method: ESTree.MethodDefinition, type: ESTree.Class): boolean {
	const isPlain = method.kind === 'method' && !method.static && !method.computed && type.body.body.includes(method);
	return isPlain && method.end - method.start > SMALL_FUNCTION && !isBound(method) && !hasStaticCode(type);
}

/** Whether it only works where it's written. */
function isBound(node: Node): boolean {
	return node.type === 'Super' || node.type === 'PrivateIdentifier' || childrenOf(node).some(isBound);
}
