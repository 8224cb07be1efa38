import { analyze, type ScopeManager } from 'eslint-scope';
import { minifySync, parseSync, type ESTree } from 'vite';

export type Node = ESTree.Node;

/** The syntax tree of a module, for the plugins that rearrange code. */
export function parsed(code: string): ESTree.Program {
	const { program, errors } = parseSync('module.js', code, { sourceType: 'module', range: true });
	if (errors[0]) throw new Error(`the code can't be parsed: ${errors[0].message}`);
	return program;
}

export const scopesOf = (program: ESTree.Program): ScopeManager =>
	analyze(program as never, { ecmaVersion: 2025, sourceType: 'module' });

export function minified(module: string): string {
	const { code, errors } = minifySync('module.js', module, { module: true });
	if (errors[0]) throw new Error(`the code can't be minified: ${errors[0].message}`);
	return code;
}

/** In the order of the code. */
export function childrenOf(node: Node): Node[] {
	const children: Node[] = [];
	for (const value of Object.values(node) as unknown[]) {
		if (typeof value !== 'object') continue;
		for (const child of Array.isArray(value) ? (value as unknown[]) : [value])
			if (typeof child === 'object' && child !== null && 'type' in child) children.push(child as Node);
	}
	return children.sort((a, b) => a.start - b.start);
}

/** Visits everything within a node, in the order of the code. */
export function walk(parent: Node, visit: (node: Node, parent: Node) => void): void {
	for (const node of childrenOf(parent)) {
		visit(node, parent);
		walk(node, visit);
	}
}

/** The text of a string, or of a piece of a template: the minifier writes strings as templates. */
export function stringOf(node: Node): string | undefined {
	if (node.type === 'TemplateElement') return node.value.cooked ?? undefined;
	return node.type === 'Literal' && typeof node.value === 'string' ? node.value : undefined;
}

export interface Edit {
	start: number;
	end: number;
	text: string;
}

/** An edit within another one is left out. */
export function edited(code: string, edits: readonly Edit[]): string {
	let result = '';
	let at = 0;
	for (const { start, end, text } of edits.toSorted((a, b) => a.start - b.start)) {
		if (start < at) continue;
		result += code.slice(at, start) + text;
		at = end;
	}
	return result + code.slice(at);
}
