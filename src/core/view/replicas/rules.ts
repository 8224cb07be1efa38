import type { ResourceAmount, ServiceSummary } from '../../trace-events.ts';

/** One of the settings that decide where a service's tasks can run. */
export type Rule =
	| { kind: 'role'; role: 'manager' | 'worker' }
	| { kind: 'hostname'; isEqual: boolean; value: string }
	/** `key` is a node label's name, or any other field as it was written, such as `node.platform.os`. */
	| { kind: 'label' | 'field'; isEqual: boolean; key: string; value: string }
	| { kind: 'spread'; key: string }
	| { kind: 'max'; replicas: number }
	| { kind: 'host port'; port: number }
	| { kind: 'reserved'; amount: ResourceAmount };

const NODE_LABEL = /^node\.labels\./i;

/** Returns a service's rules. It has none while its settings are unknown, as in an unsolved incident. */
export function rulesOf({ settings, ports }: ServiceSummary): Rule[] {
	if (!settings) return [];
	const { constraints, spread, maxPerNode, reserved } = settings.value;
	const rules = constraints.map(constraintRule);
	for (const key of spread) rules.push({ kind: 'spread', key: key.replace(NODE_LABEL, '') });
	if (maxPerNode > 0) rules.push({ kind: 'max', replicas: maxPerNode });
	const hostPorts = ports.flatMap(({ mode, published }) => (mode === 'host' && published > 0 ? published : []));
	for (const port of new Set(hostPorts)) rules.push({ kind: 'host port', port });
	if (reserved.memory > 0 || reserved.cpus > 0) rules.push({ kind: 'reserved', amount: reserved });
	return rules;
}

function constraintRule(constraint: string): Rule {
	const [, key = constraint, operator, value = ''] = /^([^=!]*)(==|!=)(.*)$/.exec(constraint) ?? [];
	const isEqual = operator !== '!=';
	const [field, role] = [key.toLowerCase(), value.toLowerCase()];
	if (field === 'node.role' && (role === 'manager' || role === 'worker'))
		return { kind: 'role', role: (role === 'manager') === isEqual ? 'manager' : 'worker' };
	if (field === 'node.hostname') return { kind: 'hostname', isEqual, value };
	return { kind: NODE_LABEL.test(key) ? 'label' : 'field', isEqual, key: key.replace(NODE_LABEL, ''), value };
}

export const isConstraint = ({ kind }: Rule): boolean => ['role', 'hostname', 'label', 'field'].includes(kind);

/** Returns true if one of the rules reads a node's label, which is given as 'zone=east'. */
export const readsLabel = (rules: readonly Rule[], label: string): boolean =>
	rules.some((rule) => (rule.kind === 'label' || rule.kind === 'spread') && label.startsWith(`${rule.key}=`));
