// Handles `ssh` and similar commands in a post. They aren't run, because readers have a terminal on every machine.
// Instead, they select the machine for the following commands.
import { IP_ADDRESS, isPlaceholder, MANAGER } from './machine-facts.ts';
import { POST_LIMITS } from './post-limits.ts';
import { commandSteps, type CommandStep, type Step } from './steps.ts';
import {
	INIT,
	JOIN,
	LEAVE,
	LOGIN,
	MACHINE_ENV,
	MANAGES_MACHINES,
	NEEDS_MANAGER,
	OTHER_LOGIN,
	summaryOf
} from './swarm-commands.ts';

/** Matches `ssh HOST docker swarm …`, which names the machine that creates or joins the swarm. */
const REMOTE_SWARM = /^ssh (?:[\w-]+@)?([a-z][\w-]*) (["']?)((?:sudo )?docker swarm [^]+)\2$/i;

/**
 * Returns the host names in prompts that don't identify a node, such as the VM host or a name shared by cloned
 * machines.
 */
function misleadingPrompts(commands: readonly CommandStep[]): Set<string> {
	const names = new Set(['localhost']);
	const members = new Set<string>();
	for (const { node, summary, output } of commands) {
		if (/error/i.test(output)) continue;
		if (JOIN.test(summary) && members.has(node)) names.add(node);
		if (INIT.test(summary) && !LOGIN.test(summary)) members.add(node);
		if (LEAVE.test(summary)) members.delete(node);
	}
	for (const { node, summary } of commands) if (MANAGES_MACHINES.test(summary) && !members.has(node)) names.add(node);
	return names;
}

function loginIn({ text, summary }: CommandStep): { host: string; command: string | undefined } | undefined {
	if (text.length > POST_LIMITS.commandStart) return undefined;
	const [, host, , command] = LOGIN.exec(summary) ?? REMOTE_SWARM.exec(summary) ?? MACHINE_ENV.exec(summary) ?? [];
	if (host) return { host: isPlaceholder(host) ? '' : host, command };
	return OTHER_LOGIN.test(summary) ? { host: IP_ADDRESS.exec(summary)?.[0] ?? '', command: undefined } : undefined;
}

/** Removes login commands, and sets `node` on the following commands to the login's host name or address. */
export function followLogins(steps: readonly Step[]): Step[] {
	const misleading = misleadingPrompts(commandSteps(steps));
	const members = new Set<string>();
	let founder: string | undefined;
	let current = '';
	return steps.flatMap((step): Step[] => {
		const node = misleading.has(step.node) ? '' : step.node;
		if (step.type === 'file') return [{ ...step, node }];
		const login = loginIn(step);
		if (login?.command) return [{ ...step, node: login.host, text: login.command, summary: summaryOf(login.command) }];
		if (login) {
			current = login.host;
			return [];
		}
		const { summary } = step;
		if (MANAGES_MACHINES.test(summary)) return [{ ...step, node }];
		if (INIT.test(summary)) founder = current;
		// Posts rarely show a logout, so end the login at the first command that makes no sense on that machine.
		const isForManager = NEEDS_MANAGER.test(summary) || /join-token|network create/.test(summary);
		if (isForManager && current !== (founder ?? current) && !MANAGER.test(current)) current = '';
		if (JOIN.test(summary) ? members.has(current) : summary.endsWith('swarm leave') && current === founder)
			current = '';
		if (INIT.test(summary) || JOIN.test(summary)) members.add(current);
		if (LEAVE.test(summary)) members.delete(current);
		return [{ ...step, node: node || current }];
	});
}
