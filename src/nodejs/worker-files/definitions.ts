import { analyze, type Reference } from 'eslint-scope';
import { parseSync, type ESTree } from 'vite';

type Node = ESTree.Node;

/** A function or a value of the worker's program. It can be in any of its files. */
export interface Definition {
	/** As in the bundle; a function within a value is called like that value. */
	name: string;
	/** The path of its source file. */
	module: string;
	kind: 'function' | 'value';
	/** An expression. */
	code: Piece[];
	/** The value that it's written in. If they're in the same file, it stays there. */
	owner?: Definition;
}

export type Piece =
	| string
	| { refersTo: Definition }
	/** A function within a value: as it's written there, and what comes before its name if it's elsewhere. */
	| { inner: Definition; written: Piece[]; label: string }
	/** A class, with those of its methods that can be elsewhere. */
	| { type: Piece[] }
	| { method: Definition; written: Piece[]; key: string };

export interface Program {
	definitions: Definition[];
	/** The statements of the last module, which start everything. */
	start: Piece[];
}

/** Characters up to which a function within a value isn't worth a place of its own. */
const SMALL_FUNCTION = 90;
/** Characters up to which a constant is written out wherever it's used. */
const SMALL_CONSTANT = 6;

/**
 * Takes a bundle apart into its top-level functions and values.
 *
 * Values are made when they're first read, in any order, so making one mustn't change another. Libraries don't keep to that:
 * they fill their tables with statements. So all values of such a package are made together, in their order.
 * @param modules where each module begins, in order
 */
export function takeApart(code: string, modules: readonly { path: string; at: number }[]): Program {
	const { program, errors } = parseSync('worker.js', code, { sourceType: 'module', range: true });
	if (errors[0]) throw new Error(`the worker's bundle can't be parsed: ${errors[0].message}`);
	const { variables } = analyze(program as never, { ecmaVersion: 2025, sourceType: 'module' }).scopes[1]!;
	const source = new Source(code, program);
	const definitions: Definition[] = [];
	const define = (definition: Omit<Definition, 'code'>): Definition =>
		definitions[definitions.push({ ...definition, code: [] }) - 1]!;
	/** All names have to be known before any code can be cut up. */
	const later: (() => void)[] = [];
	const start: Piece[] = [];

	for (const [module, statements] of byModule(program.body, modules)) {
		const isLast = statements.includes(program.body.at(-1)!);
		const isPlain = (statement: Node): boolean => declared(statement) !== undefined;
		const whole = isLast || statements.every(isPlain) ? undefined : define({ name: module, module, kind: 'value' });
		const run = whole?.code ?? start;
		if (whole) later.push(() => run.push('(()=>{'));

		for (const statement of statements) {
			const own = variables.filter(({ defs }) => isWithin(defs[0]!.name as Node, statement));
			const init = declared(statement);
			const [first] = own;
			if (first && init && (isFunction(init) || !whole)) {
				const uses = first.references.filter((reference) => !reference.init);
				if (isConstant(init, uses)) {
					source.replace(uses, `(${source.text(init)})`);
					continue;
				}
				const kind = isFunction(init) && uses.every((use) => source.onlyCalls(use)) ? 'function' : 'value';
				const definition = define({ name: first.name, module, kind });
				source.replace(uses, { refersTo: definition });
				later.push(() => {
					definition.code = isFunction(init) ? source.asFunction(init) : source.asValue(init, definition, define);
				});
				continue;
			}
			for (const { name, references, identifiers } of own) {
				const definition = define({ name, module, kind: 'value' });
				source.replace([...references, ...identifiers.map((identifier) => ({ identifier }))], { refersTo: definition });
				definition.code = whole ? ['(', { refersTo: whole }, ',', { refersTo: definition }, ')'] : ['void 0'];
			}
			later.push(() => run.push(...source.asStatement(statement, whole, define), ';'));
		}
		if (whole) later.push(() => run.push('})()'));
	}
	source.seal();
	for (const cut of later) cut();
	return { definitions, start };
}

/** A package counts as one module. */
function byModule(body: readonly Node[], modules: readonly { path: string; at: number }[]): Map<string, Node[]> {
	const found = new Map<string, Node[]>();
	let index = 0;
	for (const statement of body) {
		while ((modules[index + 1]?.at ?? Infinity) <= statement.start) index++;
		const module = modules[index]!.path.replace(/^.*(node_modules\/(?:@[^/]+\/)?[^/]+).*$/, '$1');
		(found.get(module) ?? found.set(module, []).get(module)!).push(statement);
	}
	return found;
}

/** The function or the value, if the statement does nothing but give it a name. */
function declared(statement: Node): Node | undefined {
	if (statement.type === 'FunctionDeclaration') return statement;
	if (statement.type !== 'VariableDeclaration' || statement.declarations.length > 1) return undefined;
	const { id, init } = statement.declarations[0]!;
	return id.type === 'Identifier' && init ? init : undefined;
}

const isWithin = (inner: Node, outer: Node): boolean => outer.start <= inner.start && inner.end <= outer.end;

function isConstant(init: Node, uses: readonly Reference[]): boolean {
	if (init.type !== 'Literal' || 'regex' in init || uses.some((use) => use.isWrite())) return false;
	return uses.length === 1 || init.end - init.start <= SMALL_CONSTANT;
}
