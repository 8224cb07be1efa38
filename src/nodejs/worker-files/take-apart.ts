import type { Reference, Variable } from 'eslint-scope';
import { parsed, scopesOf, type Node } from '../syntax.ts';
import { Branches } from './branches.ts';
import { Cutter, hasStaticCode, isFunction } from './cutter.ts';
import type { Definition, Piece, Program } from './program.ts';

/** Where a module's code begins in the bundle. */
export interface ModuleStart {
	path: string;
	at: number;
}

/** Characters up to which a constant is written out wherever it's used. */
const SMALL_CONSTANT = 6;

/**
 * Takes a bundle apart into its top-level functions and values.
 *
 * Values are made when they're first read, in any order, so making one mustn't change another. Libraries don't keep to that:
 * they fill their tables with statements. So all values of a module or package with statements are made together, in order.
 */
export function takeApart(code: string, modules: readonly ModuleStart[]): Program {
	const program = parsed(code);
	const scopes = scopesOf(program);
	const variablesOf = (statement: Node): Variable[] =>
		scopes.getDeclaredVariables(statement as never).filter(({ scope }) => scope.type === 'module');
	const definitions: Definition[] = [];
	const cutter = new Cutter(code, program, new Branches(scopes), definitions);
	const start: Piece[] = [];
	/** Code can only be cut when all names are known. */
	const cuts: (() => void)[] = [];

	function define(name: string, module: string, kind: Definition['kind']): Definition {
		const definition: Definition = { name, module, kind, code: [] };
		definitions.push(definition);
		return definition;
	}

	/** In `var A = class A {}`, methods use the second name, which they don't see when they're moved. */
	function shareName(init: Node | undefined, definition: Definition): void {
		if (init?.type !== 'ClassExpression' || hasStaticCode(init)) return;
		const uses = scopes.getDeclaredVariables(init as never).flatMap(({ references }) => references);
		cutter.replace(
			uses.map(({ identifier }) => identifier as Node),
			{ refersTo: definition }
		);
	}

	function defineAlone({ name, references }: Variable, init: Node, module: string): void {
		const uses = references.filter((reference) => !reference.init);
		const places = uses.map(({ identifier }) => identifier as Node);
		if (isConstant(init, uses)) return cutter.replace(places, `(${code.slice(init.start, init.end)})`);
		const kind = isFunction(init) && !places.some((place) => cutter.isLookedInto(place)) ? 'function' : 'value';
		const definition = define(name, module, kind);
		cutter.replace(places, { refersTo: definition });
		shareName(init, definition);
		cuts.push(() => (definition.code = cutter.expression(init, definition)));
	}

	function defineWithin(whole: Definition, statement: Node): void {
		for (const { name, references, identifiers } of variablesOf(statement)) {
			const definition = define(name, whole.module, 'value');
			const places = [...references.map(({ identifier }) => identifier), ...identifiers];
			cutter.replace(places as Node[], { refersTo: definition });
			shareName(namedBy(statement), definition);
			definition.code = ['(', { refersTo: whole }, ',', { refersTo: definition }, ')'];
		}
		cuts.push(() => whole.code.splice(-1, 0, ...cutter.statement(statement, whole)));
	}

	for (const [module, statements] of byModule(program.body, modules)) {
		const isEntry = statements.at(-1) === program.body.at(-1);
		const hasStatements = !isEntry && statements.some((statement) => !namedBy(statement));
		const whole = hasStatements ? define(module, module, 'value') : undefined;
		whole?.code.push('(()=>{', '})()');
		for (const statement of statements) {
			const init = namedBy(statement);
			if (init && (isFunction(init) || !whole)) defineAlone(variablesOf(statement)[0]!, init, module);
			else if (whole) defineWithin(whole, statement);
			else if (variablesOf(statement).length > 0) throw new Error(`${module} may only declare constants`);
			else cuts.push(() => start.push(...cutter.cut(statement), ';'));
		}
	}
	for (const cut of cuts) cut();
	return { definitions, start };
}

/** A package counts as one module. */
function byModule(body: readonly Node[], modules: readonly ModuleStart[]): Map<string, Node[]> {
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
function namedBy(statement: Node): Node | undefined {
	if (statement.type === 'FunctionDeclaration') return statement;
	if (statement.type !== 'VariableDeclaration' || statement.declarations.length > 1) return undefined;
	const { id, init } = statement.declarations[0]!;
	return id.type === 'Identifier' && init ? init : undefined;
}

function isConstant(init: Node, uses: readonly Reference[]): boolean {
	if (init.type !== 'Literal' || 'regex' in init || uses.some((use) => use.isWrite())) return false;
	return uses.length === 1 || init.end - init.start <= SMALL_CONSTANT;
}
