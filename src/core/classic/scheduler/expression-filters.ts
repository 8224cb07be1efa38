import type { Dialect } from '../dialect.ts';
import { SwarmError } from '../error.ts';
import { formatExpression, matches, parseExpression, type Expression } from './expression.ts';
import type { Filter, FilterContext } from './filter.ts';
import type { SchedulerNode } from './node.ts';

type Test = (expression: Expression, node: SchedulerNode, dialect: Dialect) => boolean;

/**
 * Returns the nodes that satisfy all expressions. Soft expressions are skipped unless `soft` is set.
 * @throws SwarmError if no node is left
 */
function satisfying(
	texts: readonly string[],
	nodes: readonly SchedulerNode[],
	{ dialect, soft }: FilterContext,
	test: Test
): SchedulerNode[] {
	let left = [...nodes];
	for (const expression of texts.map((text) => parseExpression(text, dialect))) {
		if (expression.soft && !soft) continue;
		left = left.filter((node) => test(expression, node, dialect));
		if (left.length === 0) throw new SwarmError(`unable to find a node that satisfies ${formatExpression(expression)}`);
	}
	return left;
}

/** Filters nodes by engine label. The special key `node` matches the node's name or ID. */
export const constraint: Filter = {
	name: 'constraint',
	accept: (requirements, nodes, context) =>
		satisfying(requirements.constraints, nodes, context, (expression, node, dialect) => {
			if (expression.key === 'node') return matches(expression, [node.id, node.name]);
			const label = node.labels[expression.key];
			// In rc1, a node without the label never matches, even for `!=`.
			if (label === undefined && dialect === 'rc1') return false;
			return matches(expression, [label ?? '']);
		}),
	conditions: (requirements) => requirements.constraints.map((text) => formatExpression(parseExpression(text, '1.2.5')))
};

/** Filters nodes by the containers, images or container labels that they have. */
export const affinity: Filter = {
	name: 'affinity',
	accept: (requirements, nodes, context) =>
		satisfying(requirements.affinities, nodes, context, (expression, node, dialect) => {
			if (dialect === 'rc1') return hasAffinityRc1(expression, node);
			return matches(expression, candidates(expression.key, node));
		}),
	conditions: (requirements) => requirements.affinities.map(conditionOf)
};

function candidates(key: string, node: SchedulerNode): string[] {
	if (key === 'container') return node.containers.flatMap(({ id, names }) => [id, ...names]);
	if (key === 'image') {
		return node.images.flatMap(({ id, tags }) => [id, ...tags, ...tags.map((tag) => tag.replace(/:[^:/]*$/, ''))]);
	}
	return node.containers.flatMap(({ labels }) => labels[key] ?? []);
}

/**
 * Evaluates an affinity as Swarm rc1 does, testing each container separately. So an empty node never matches, and `!=`
 * matches if any container differs.
 */
function hasAffinityRc1(expression: Expression, node: SchedulerNode): boolean {
	if (expression.key === 'container') {
		return node.containers.some(({ id, names }) => matches(expression, [id, ...names]));
	}
	if (expression.key === 'image') return node.images.some(({ id, tags }) => matches(expression, [...tags, id]));
	return false;
}

/** Filters nodes by a `|`-separated list of names, ignoring the expression's key and operator. Added in Swarm 1.2.6. */
export const whitelist: Filter = {
	name: 'whitelist',
	accept: (requirements, nodes, context) =>
		satisfying(requirements.whitelists, nodes, context, (expression, node) =>
			expression.value.split('|').includes(node.name)
		),
	conditions: (requirements) => requirements.whitelists.map(conditionOf)
};

function conditionOf(text: string): string {
	const expression = parseExpression(text, '1.2.5');
	return `${formatExpression(expression)} (soft=${expression.soft})`;
}
