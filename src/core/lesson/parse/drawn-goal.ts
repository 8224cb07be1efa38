// Reads a goal's `draw`, which is both its picture and its condition.
import type { GoalShape } from '../lesson-types.ts';
import type { YamlNode } from '../yaml/yaml-node.ts';
import { checkedMachine, checkedService } from './names.ts';

const KEYS = ['tasks', 'empty', 'managers'];
const MAX_COUNT = 999;

export function readShapes(draw: YamlNode, machines: readonly string[]): GoalShape[] {
	draw.map(KEYS);
	const shapes: GoalShape[] = [];
	for (const [name, nodes] of draw.get('tasks').entries()) {
		const service = checkedService(name, nodes);
		if (nodes.keys().length === 0 || !nodes.isMap)
			nodes.fail(`\`${service}\` needs machines with their numbers of tasks, such as \`{ wrk1: 2, wrk2: 1+ }\`.`);
		for (const [machine, amount] of nodes.entries()) {
			const node = checkedMachine(machine, amount, machines);
			const count = `size(running('${service}').filter(t, t.node == '${node}'))`;
			shapes.push({ kind: 'tasks', service, node, ...amountIn(amount), count });
		}
	}
	for (const item of draw.has('empty') ? draw.get('empty').items() : []) {
		const node = checkedMachine(item.string(), item, machines);
		if (shapes.some((shape) => shape.node === node))
			item.fail(`\`${node}\` is already part of this goal, so it can't be in \`empty\`.`);
		// A container counts until it has stopped, even if the managers have given up on its task.
		const count = `size(machines['${node}'].running.filter(n, tasks.exists(t, t.name == n && t.node == '${node}')))`;
		shapes.push({ kind: 'empty', service: '', node, wanted: 0, orMore: false, count });
	}
	if (draw.has('managers'))
		shapes.push({
			kind: 'managers',
			service: '',
			node: '',
			...amountIn(draw.get('managers')),
			count: 'swarm.managers'
		});
	return shapes.length > 0 ? shapes : draw.fail(`\`draw\` needs one or more of these keys: ${KEYS.join(', ')}.`);
}

/** Returns the CEL condition that's true when all shapes are filled. */
export const filledCondition = (shapes: readonly GoalShape[]): string =>
	shapes.map(({ count, wanted, orMore }) => `${count} ${orMore ? '>=' : '=='} ${wanted}`).join(' && ');

function amountIn(node: YamlNode): Pick<GoalShape, 'wanted' | 'orMore'> {
	const [, digits, plus] = /^(\d+)(\+?)$/.exec(String(node.value)) ?? [];
	const [wanted, orMore] = [Number(digits), plus === '+'];
	if (wanted >= Number(orMore) && wanted <= MAX_COUNT) return { wanted, orMore };
	return node.fail(`this must be a number up to ${MAX_COUNT}, such as \`2\`, or \`2+\` for at least two.`);
}
