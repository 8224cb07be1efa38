import type { SeenEvent } from '../view/cluster.ts';
import { checksOf, type Step } from './lesson-types.ts';

/** What a test is doing to its copy of a cluster. It quotes no command, because that could give an incident's cause away. */
export interface TestActivity {
	kind: 'copy' | 'settle' | 'reboot' | 'powerOff' | 'fault' | 'deploy' | 'update' | 'request' | 'command';
	machines: string[];
}

const COMMAND_KINDS = [
	['deploy', /\bstack deploy\b/],
	['update', /\bservice (?:update|scale|rollback)\b/],
	['request', /\b(?:curl|wget|nc)\b/]
] as const;

/** What the tests of a step are doing once an event has happened on their copy. */
export function activityAfter(before: TestActivity, event: SeenEvent, step: Step): TestActivity {
	if (event.type === 'command') {
		const [kind = 'command'] = COMMAND_KINDS.find(([, pattern]) => pattern.test(event.line)) ?? [];
		return { kind, machines: [event.where] };
	}
	if (event.type !== 'fault') return before;
	const [, power, name] = /^power (on|off) (\S+)$/.exec(event.text) ?? [];
	if (name === undefined) return { kind: 'fault', machines: [] };
	const actions = checksOf(step).flatMap(({ test = [] }) => test);
	const comesBack = power === 'on' || actions.some((one) => one.type === 'fault' && one.text === `power on ${name}`);
	const kind = comesBack ? 'reboot' : 'powerOff';
	return { kind, machines: [...new Set([...(before.kind === kind ? before.machines : []), event.leader ?? name])] };
}
