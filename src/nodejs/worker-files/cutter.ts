import type { ESTree } from 'vite';
import { childrenOf, walk, type Node } from '../syntax.ts';
import type { Definition, Piece } from './program.ts';

type FunctionNode = ESTree.Function | ESTree.ArrowFunctionExpression;

/** Characters up to which a function within a value isn't worth a place of its own. */
const SMALL = 90;

export const isFunction = (node: Node): node is FunctionNode =>
	node.type === 'FunctionDeclaration' || node.type === 'FunctionExpression' || node.type === 'ArrowFunctionExpression';

/** Cuts a bundle's code into pieces. */
export class Cutter {
	private readonly parents = new Map<Node, Node>();
	/** By where an identifier begins. */
	private readonly replacements = new Map<number, Piece>();

	constructor(
		private readonly code: string,
		program: Node
	) {
		walk(program, (node, parent) => {
			if (node.type === 'Identifier') this.parents.set(node, parent);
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

	/** @param found gets the functions and methods within a value: they only see top-level names, so they can be moved */
	expression(node: Node, owner: Definition, found: Definition[]): Piece[] {
		if (isFunction(node)) return this.function(node, owner.kind === 'function');
		const lift = (code: Piece[]): Definition => {
			const definition: Definition = { name: owner.name, module: owner.module, kind: 'function', code, owner };
			found.push(definition);
			return definition;
		};
		if (node.type === 'ClassExpression') {
			const pieces = this.cut(node, (member) => {
				if (member.type !== 'MethodDefinition' || !isMovable(member, node)) return undefined;
				return [{ method: lift(this.method(member.value)), written: this.cut(member), key: this.text(member.key) }];
			});
			return [{ class: pieces }];
		}
		return this.cut(node, (inner) => {
			const isMember = inner.type === 'Property' && (inner.method || inner.kind !== 'init');
			if (!isMember && !isFunction(inner) && inner.type !== 'ClassExpression') return undefined;
			const written = this.cut(inner);
			if (inner.end - inner.start <= SMALL) return written;
			if (isFunction(inner)) return [{ inner: lift(written), written, label: '' }];
			if (!isMember || !inner.method || inner.computed || isBound(inner)) return written;
			return [{ inner: lift(this.method(inner.value as FunctionNode)), written, label: `${this.text(inner.key)}:` }];
		});
	}

	/** Declarations become assignments, because their variables are globals. */
	statement(node: Node, owner: Definition, found: Definition[]): Piece[] {
		if (node.type === 'ClassDeclaration') throw new Error(`${owner.module}: classes have to be expressions`);
		if (node.type !== 'VariableDeclaration') return [...this.cut(node), ';'];
		return node.declarations.flatMap(({ id, init }) => [
			'(',
			...this.cut(id),
			'=',
			...(init ? this.expression(init, owner, found) : ['void 0']),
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
	private function(node: FunctionNode, canBeArrow = false): Piece[] {
		if (node.type !== 'FunctionDeclaration') return this.cut(node);
		if (!canBeArrow || node.generator || node.async || /\b(this|arguments)\b/.test(this.text(node)))
			return this.cut(node, (inner) => (inner === node.id ? [] : undefined));
		return ['(', ...node.params.flatMap((param) => [...this.cut(param), ',']).slice(0, -1), ')=>', ...this.cut(node.body!)];
	}

	private method(node: FunctionNode): Piece[] {
		return [`${node.async ? 'async ' : ''}function${node.generator ? '*' : ''}`, ...this.cut(node)];
	}

	private text(node: Node): string {
		return this.code.slice(node.start, node.end);
	}
}

/** Whether it runs code while it's made, before its name is known and its methods are complete. */
export function hasStaticCode({ body }: ESTree.Class): boolean {
	return body.body.some(
		(member) => member.type === 'StaticBlock' || (member.type === 'PropertyDefinition' && member.static && member.value)
	);
}

function isMovable(method: ESTree.MethodDefinition, type: ESTree.Class): boolean {
	const isPlain = method.kind === 'method' && !method.static && !method.computed && type.body.body.includes(method);
	return isPlain && method.end - method.start > SMALL && !isBound(method) && !hasStaticCode(type);
}

/** Whether it only works where it's written. */
function isBound(node: Node): boolean {
	return node.type === 'Super' || node.type === 'PrivateIdentifier' || childrenOf(node).some(isBound);
}
