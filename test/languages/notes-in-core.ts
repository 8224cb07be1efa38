// Extracts the translatable notes ("Swarmlab doesn't simulate …") from src/core, as xgettext would.
import { readdirSync, readFileSync } from 'node:fs';
import ts from 'typescript';

/** A placeholder for a value that's only known at runtime. */
export const VALUE = '§';

const ignored = (what: string): string => `Swarmlab doesn't simulate ${what}, so it has no effect here.`;

/** The functions that emit notes: a pattern for `file function`, the index of the text argument, and the resulting notes. */
const CALLS: readonly [call: RegExp, argument: number, notes: (words: string) => string[]][] = [
	[/notes\.show$/, 0, (text) => [text]],
	[/login\.ts printNote$/, 1, (text) => [text]],
	[/notes\.ignored$/, 0, (what) => [ignored(what)]],
	[/ noteIgnored$/, 1, (what) => [ignored(`${what} §`), ignored(`${what}s §, § and §`).replace('it has', 'they have')]],
	[/compose-plugin.* (this|session)\.ignored$/, 0, (what) => [ignored(`Compose's ${what}`)]],
	[/haproxy.* this\.(onUnsupported|unsupported\.add)$/, 0, (what) => [ignored(`HAProxy's ${what}`)]],
	[
		/wordpress.* notSimulated$/,
		1,
		(what) => [`Swarmlab doesn't simulate ${what}. In WordPress, you can install, log in, and write and read posts.`]
	]
];

/** These calls only forward texts that are extracted elsewhere. */
const PASSING_ON =
	/^(ignored-options\.ts what|machine\.ts advice|(ignored|session|pages)\.ts .*\$\{what\}.*|\S+ NO_UDP)$/;

function nodesOf(node: ts.Node, all: ts.Node[] = []): ts.Node[] {
	all.push(node);
	node.forEachChild((child) => void nodesOf(child, all));
	return all;
}

/** Returns every string that an expression can evaluate to. */
function textsOf(node: ts.Node, nodes: readonly ts.Node[]): string[] {
	if (ts.isStringLiteralLike(node)) return [node.text];
	if (ts.isConditionalExpression(node)) return [...textsOf(node.whenTrue, nodes), ...textsOf(node.whenFalse, nodes)];
	if (ts.isTemplateExpression(node))
		return node.templateSpans.reduce(
			(starts, { expression, literal }) =>
				starts.flatMap((start) => textsOf(expression, nodes).map((text) => start + text + literal.text)),
			[node.head.text]
		);
	const declared = nodes.filter(ts.isVariableDeclaration).filter(({ name }) => name.getText() === node.getText());
	return declared.length === 1 && declared[0]!.initializer ? textsOf(declared[0]!.initializer, nodes) : [VALUE];
}

function notesAt(node: ts.Node, path: string, nodes: readonly ts.Node[]): string[] {
	const file = path.split(/[\\/]/).at(-1)!;
	if (ts.isCallExpression(node)) {
		const [, index = 0, notes] = CALLS.find(([call]) => call.test(`${path} ${node.expression.getText()}`)) ?? [];
		const words = node.arguments[index];
		return notes && words && !PASSING_ON.test(`${file} ${words.getText()}`) ? textsOf(words, nodes).flatMap(notes) : [];
	}
	// These files keep notes in tables and constants.
	if (file === 'ignored-options.ts' && ts.isArrayLiteralExpression(node) && node.elements.length === 3)
		return textsOf(node.elements[1]!, nodes).map(ignored);
	if (
		['machine-notes.ts', 'missing-commands.ts', 'network-options.ts'].includes(file) &&
		(ts.isStringLiteralLike(node) || ts.isTemplateExpression(node))
	)
		return textsOf(node, nodes).filter((text) => text.startsWith('Swarmlab'));
	return [];
}

/** Maps each note to a file that emits it. */
export function notesInCore(): Map<string, string> {
	const paths = readdirSync('src/core', { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.ts'));
	return new Map(
		paths.flatMap((path) => {
			const text = readFileSync(`src/core/${path}`, 'utf8');
			if (!/notes|[iI]gnored\(|this\.(onU|u)nsupported|notSimulated|Swarmlab/.test(text)) return [];
			const nodes = nodesOf(ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true));
			return nodes.flatMap((node) => notesAt(node, path, nodes)).map((note) => [note, path] as const);
		})
	);
}
