import { contains, parseAddress, parsePrefix } from './allocator/address.ts';
import type { SwarmNode } from './objects.ts';

/** A placement constraint, such as `node.labels.disk == ssd`. */
export interface Constraint {
	key: string;
	op: '==' | '!=';
	value: string;
}

/** Thrown for an invalid constraint expression. The messages match SwarmKit's. */
export class ConstraintError extends Error {
	override name = 'ConstraintError';
}

export const NODE_LABEL_PREFIX = 'node.labels.';
export const ENGINE_LABEL_PREFIX = 'engine.labels.';

const OPERATORS = ['==', '!='] as const;
const KEY = /^[a-z_][a-z0-9\-_.]+$/i;
const VALUE = /^[a-z0-9:\-_\s.*()?+[\]\\^$|/]+$/i;

/**
 * Parses constraint expressions. Each is split at its first `==`, or failing that, its first `!=`.
 *
 * Source: swarmkit manager/constraint/constraint.go.
 * @throws ConstraintError
 */
export function parseConstraints(expressions: readonly string[]): Constraint[] {
	return expressions.map((expression) => {
		const op = OPERATORS.find((operator) => expression.includes(operator));
		if (!op) throw new ConstraintError('constraint expected one operator from ==, !=');
		const at = expression.indexOf(op);
		const key = expression.slice(0, at).trim();
		const value = expression.slice(at + op.length).trim();
		if (!KEY.test(key)) throw new ConstraintError(`key '${key}' is invalid`);
		if (!VALUE.test(value)) throw new ConstraintError(`value '${value}' is invalid`);
		return { key, op, value };
	});
}

/** Parses the constraints of a stored spec. Like SwarmKit, ignores all constraints if any is invalid. */
export function constraintsOf(expressions: readonly string[] | undefined): Constraint[] {
	try {
		return parseConstraints(expressions ?? []);
	} catch (error) {
		if (error instanceof ConstraintError) return [];
		throw error;
	}
}

/**
 * Tests a constraint against a list of values: `==` requires at least one match, and `!=` requires none. Matching is
 * case-insensitive, without wildcards.
 */
export function constraintMatches({ op, value }: Constraint, values: readonly string[]): boolean {
	const equal = values.some((other) => equalsIgnoreCase(other, value));
	return op === '==' ? equal : !equal;
}

/** Returns true if the node satisfies all constraints. Missing labels and attributes count as empty strings. */
export function nodeMatches(constraints: readonly Constraint[], node: SwarmNode): boolean {
	return constraints.every((constraint) => nodeMatchesOne(constraint, node));
}

/**
 * Returns the label value for a key like `node.labels.x` or `engine.labels.x`, or undefined for other keys. Label names
 * are case-sensitive.
 */
export function labelOf(node: SwarmNode, key: string): string | undefined {
	if (hasPrefix(key, NODE_LABEL_PREFIX))
		return node.spec.annotations.labels?.[key.slice(NODE_LABEL_PREFIX.length)] ?? '';
	if (hasPrefix(key, ENGINE_LABEL_PREFIX)) {
		return node.description?.engine?.labels?.[key.slice(ENGINE_LABEL_PREFIX.length)] ?? '';
	}
	return undefined;
}

function nodeMatchesOne(constraint: Constraint, node: SwarmNode): boolean {
	const { key } = constraint;
	const matches = (value: string | undefined): boolean => constraintMatches(constraint, [value ?? '']);
	if (equalsIgnoreCase(key, 'node.id')) return matches(node.id);
	if (equalsIgnoreCase(key, 'node.hostname')) return matches(node.description?.hostname);
	if (equalsIgnoreCase(key, 'node.ip')) return addressMatches(constraint, node.status.addr ?? '');
	if (equalsIgnoreCase(key, 'node.role')) return matches(node.role);
	if (equalsIgnoreCase(key, 'node.platform.os')) return matches(node.description?.platform?.os);
	if (equalsIgnoreCase(key, 'node.platform.arch')) return matches(node.description?.platform?.architecture);
	const label = labelOf(node, key);
	// An unknown key never matches, even with `!=`.
	return label !== undefined && matches(label);
}

/** Tests a `node.ip` constraint, whose value is an address or a CIDR subnet. An invalid value never matches. */
function addressMatches({ op, value }: Constraint, nodeAddress: string): boolean {
	const address = parseAddress(nodeAddress);
	const single = parseAddress(value);
	const subnet = single ? undefined : parsePrefix(value);
	if (!single && !subnet) return false;
	const within =
		address !== undefined &&
		(single ? single.family === address.family && single.value === address.value : contains(subnet!, address));
	return within === (op === '==');
}

function hasPrefix(key: string, prefix: string): boolean {
	return key.length > prefix.length && equalsIgnoreCase(key.slice(0, prefix.length), prefix);
}

function equalsIgnoreCase(a: string, b: string): boolean {
	return a.toLowerCase() === b.toLowerCase();
}
