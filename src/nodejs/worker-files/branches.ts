import type { Reference, ScopeManager, Variable } from 'eslint-scope';
import { childrenOf, type Node } from '../syntax.ts';

/** Nodes of the syntax tree that a branch has to have, and further ones for each variable, to be larger than a call. */
const SMALL_BRANCH = 8;
const PER_VARIABLE = 1.5;

/** How a branch is called once it's a function. */
export interface Call {
	variables: string[];
	usesThis: boolean;
	yields: boolean;
	/** Whether the caller has to return its result. */
	returns: boolean;
}

/** What's in a piece of code, and isn't the affair of a function or a loop within it. */
type Trait = 'this' | 'yield' | 'return' | 'throw' | 'break' | 'continue' | 'bound';

const TRAITS: Partial<Record<Node['type'], Trait>> = {
	ThisExpression: 'this',
	YieldExpression: 'yield',
	ReturnStatement: 'return',
	ThrowStatement: 'throw',
	BreakStatement: 'break',
	ContinueStatement: 'continue',
	AwaitExpression: 'bound',
	MetaProperty: 'bound',
	PrivateIdentifier: 'bound',
	Super: 'bound'
};

const OF_LOOP: readonly Trait[] = ['break', 'continue'];
const OF_ARROW: readonly Trait[] = ['return', 'throw'];
const OF_FUNCTION: readonly Trait[] = [...OF_ARROW, 'this', 'yield'];
const KEPT_INSIDE: Partial<Record<Node['type'], readonly Trait[]>> = {
	ArrowFunctionExpression: OF_ARROW,
	FunctionDeclaration: OF_FUNCTION,
	FunctionExpression: OF_FUNCTION,
	SwitchStatement: ['break'],
	DoWhileStatement: OF_LOOP,
	ForInStatement: OF_LOOP,
	ForOfStatement: OF_LOOP,
	ForStatement: OF_LOOP,
	WhileStatement: OF_LOOP
};

interface Facts {
	size: number;
	traits: ReadonlySet<Trait>;
}

/** A place where a local variable is declared or used. */
interface Mention {
	at: number;
	variable: Variable;
	reference?: Reference;
}

/** Says which branches of a function do the same when they're functions of their own, and get their variables as arguments. */
export class Branches {
	private readonly facts = new Map<Node, Facts>();
	/** In the order of the code. */
	private readonly mentions: Mention[];

	constructor({ scopes }: ScopeManager) {
		const variables = scopes.flatMap(({ type, variables }) => (type === 'module' ? [] : variables));
		this.mentions = variables
			.flatMap((variable): Mention[] => [
				...variable.identifiers.map((identifier) => ({ at: startOf(identifier), variable })),
				...variable.references.map((reference) => ({ at: startOf(reference.identifier), variable, reference }))
			])
			.sort((a, b) => a.at - b.at);
	}

	/** Whether the statements after it might not be reached. */
	mayLeave(statement: Node): boolean {
		return [...this.factsOf(statement).traits].some((trait) => trait !== 'this' && trait !== 'bound');
	}

	/**
	 * @param nodes an expression, or statements that follow each other
	 * @param isLast whether their function ends after them
	 * @returns undefined if they have to stay where they are, or aren't worth a call
	 */
	callOf(nodes: readonly Node[], isLast = false): Call | undefined {
		const { size, traits } = together(nodes.map((node) => this.factsOf(node)));
		if (size < SMALL_BRANCH || traits.has('bound') || traits.has('break') || traits.has('continue')) return undefined;
		const exits = /^(Return|Throw)Statement$/.test(nodes.at(-1)!.type);
		if (traits.has('return') && !exits && !isLast) return undefined;
		const variables = this.variablesIn(nodes[0]!.start, nodes.at(-1)!.end);
		if (!variables || size < SMALL_BRANCH + PER_VARIABLE * variables.length) return undefined;
		return { variables, usesThis: traits.has('this'), yields: traits.has('yield'), returns: traits.has('return') };
	}

	/** The names of those from outside; undefined if a copy of one won't do, or if one from inside is used outside. */
	private variablesIn(start: number, end: number): string[] | undefined {
		const isInside = (identifier: unknown): boolean => startOf(identifier) >= start && startOf(identifier) < end;
		const names = new Set<string>();
		for (let i = this.firstFrom(start); (this.mentions[i]?.at ?? end) < end; i++) {
			const { variable, reference } = this.mentions[i]!;
			if (variable.defs.some(({ parent }) => (parent as { kind?: string } | null)?.kind === 'var')) return undefined;
			if (!reference) {
				if (!variable.references.every(({ identifier }) => isInside(identifier))) return undefined;
			} else if (!isInside(variable.identifiers[0] ?? variable.scope.block)) {
				if (reference.isWrite() || !isSet(reference, start) || mayChange(reference)) return undefined;
				names.add(variable.name);
			}
		}
		return [...names];
	}

	private firstFrom(start: number): number {
		let [low, high] = [0, this.mentions.length];
		while (low < high) {
			const middle = (low + high) >> 1;
			if (this.mentions[middle]!.at < start) low = middle + 1;
			else high = middle;
		}
		return low;
	}

	private factsOf(node: Node): Facts {
		const known = this.facts.get(node);
		if (known) return known;
		const { size, traits } = together(childrenOf(node).map((child) => this.factsOf(child)));
		for (const trait of KEPT_INSIDE[node.type] ?? []) traits.delete(trait);
		const own = ('label' in node && node.label) || ('await' in node && node.await) ? 'bound' : TRAITS[node.type];
		const facts = { size: size + 1, traits: own ? traits.add(own) : traits };
		this.facts.set(node, facts);
		return facts;
	}
}

const startOf = (node: unknown): number => (node as Node).start;

function together(all: readonly Facts[]): { size: number; traits: Set<Trait> } {
	const traits = new Set<Trait>();
	let size = 0;
	for (const facts of all) {
		size += facts.size;
		for (const trait of facts.traits) traits.add(trait);
	}
	return { size, traits };
}

/** Whether its variable has a value whenever the code at `start` is reached. An argument is read even if it isn't needed. */
function isSet({ resolved, from }: Reference, start: number): boolean {
	const [definition] = resolved!.defs;
	// `arguments` has none.
	if (!definition) return false;
	if (definition.type === 'FunctionName') return true;
	const isParameter = definition.type === 'Parameter' || definition.type === 'CatchClause';
	if (isParameter) return startOf(definition.name) < start;
	// A declared function can be called before the statements above it have run.
	for (let scope = from; scope !== resolved!.scope; scope = scope.upper!)
		if (scope.block.type === 'FunctionDeclaration') return false;
	return (definition.node as Node).end <= start;
}

/** Whether something else may assign to its variable while the branch runs, or before a function made in it does. */
function mayChange({ resolved, from }: Reference): boolean {
	const writes = resolved!.references.filter((reference) => reference.isWrite() && !reference.init);
	const home = resolved!.scope.variableScope;
	return writes.length > 0 && [from, ...writes.map((write) => write.from)].some((one) => one.variableScope !== home);
}
