import { edited, parsed, stringOf, walk, type Edit, type Node } from '../syntax.ts';

const LETTERS = 'etnriaoscludfpmhgvybxSCwTEDOkAjMNPFILRzBVHUWGKqJYXZQ';

/**
 * Gives the members of classes short names, the most frequent ones first.
 * @param outside names that other code uses, or that the browser's objects have
 */
export function withShortNames(code: string, outside: ReadonlySet<string>): string {
	const members = new Set<string>();
	const taken = new Set(outside);
	const places = new Map<string, Edit[]>();
	walk(parsed(code), (node, parent) => {
		taken.add(stringOf(node) ?? '');
		const key = node.type === 'MemberExpression' ? node.property : 'key' in node ? node.key : undefined;
		if (key?.type !== 'Identifier' || ('computed' in node && node.computed)) return;
		const { name, start, end } = key;
		if (name.length < 3) taken.add(name);
		if (isMember(node, parent)) members.add(name);
		const text = node.type === 'Property' && node.shorthand ? `:${name}` : '';
		(places.get(name) ?? places.set(name, []).get(name)!).push({ start, end, text });
	});
	const free = [...LETTERS].flatMap((b) => [...LETTERS].map((a) => a + b)).filter((name) => !taken.has(name));
	const renamed = [...places].filter(([name]) => members.has(name) && !taken.has(name));
	renamed.sort(([, a], [, b]) => b.length - a.length);
	return edited(
		code,
		renamed.flatMap(([, edits], i) => edits.map((edit) => ({ ...edit, text: free[i]! + edit.text })))
	);
}

function isMember(node: Node, parent: Node): boolean {
	if (parent.type === 'ClassBody') return true;
	const isOwn = node.type === 'MemberExpression' && node.object.type === 'ThisExpression';
	return isOwn && parent.type === 'AssignmentExpression' && parent.left === node;
}
