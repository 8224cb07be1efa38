import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { edited, parsed, stringOf, walk, type Edit, type Node } from './syntax.ts';

const LETTERS = 'etnriaoscludfpmhgvybxSCwTEDOkAjMNPFILRzBVHUWGKqJYXZQ';

/** What a property's name is in one place: a reason to shorten it, a reason not to, or neither. */
export type Judge = (node: Node, parent: Node) => 'shorten' | 'keep' | undefined;

/**
 * Gives properties short names, the most frequent ones first. Those that a string mentions keep theirs, and so do those that
 * the browser's own objects have.
 * @param outside names that other code uses
 * @returns does it to the code, or to a part of it
 */
export function shortNames(code: string, outside: Iterable<string>, judge: Judge): (part: string) => string {
	const taken = new Set([...outside, ...builtInNames()]);
	const wanted = new Set<string>();
	const counts = new Map<string, number>();
	walk(parsed(code), (node, parent) => {
		taken.add(stringOf(node) ?? '');
		const name = keyOf(node)?.name;
		if (name === undefined) return;
		counts.set(name, (counts.get(name) ?? 0) + 1);
		const verdict = name.length < 3 ? 'keep' : judge(node, parent);
		if (verdict) (verdict === 'keep' ? taken : wanted).add(name);
	});
	const free = [...LETTERS].flatMap((b) => [...LETTERS].map((a) => a + b)).filter((name) => !taken.has(name));
	const long = [...wanted].filter((name) => !taken.has(name)).sort((a, b) => counts.get(b)! - counts.get(a)!);
	const names = new Map(long.slice(0, free.length).map((name, i) => [name, free[i]!]));

	return (part) => {
		const edits: Edit[] = [];
		walk(parsed(part), (node) => {
			const key = keyOf(node);
			const short = key && names.get(key.name);
			if (!short) return;
			edits.push({ ...key, text: node.type === 'Property' && node.shorthand ? `${short}:${key.name}` : short });
		});
		return edited(part, edits);
	};
}

/** The words in these files, without their comments. */
export function namesIn(files: readonly string[]): string[] {
	const texts = files.map((file) => readFileSync(file, 'utf8').replace(/\/\*[^]*?\*\//g, ''));
	return [...new Set(texts.join().match(/[\w$]+/g))];
}

function builtInNames(): string[] {
	const folder = dirname(createRequire(import.meta.url).resolve('typescript'));
	return namesIn(readdirSync(folder).flatMap((file) => (/^lib\..*\.d\.ts$/.test(file) ? join(folder, file) : [])));
}

function keyOf(node: Node): { name: string; start: number; end: number } | undefined {
	const key = node.type === 'MemberExpression' ? node.property : 'key' in node ? node.key : undefined;
	return key?.type === 'Identifier' && !('computed' in node && node.computed) ? key : undefined;
}
