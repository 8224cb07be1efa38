// Checks that every change to a task, a node or the leader has a chain of causes that ends at a learner's action. One
// command's effects must not be attributed to another command that ran just before or after it.
import { afterAll, expect } from 'vitest';
import type { TracedEvent } from '../../../src/core/sim/trace.ts';
import { explain } from '../../../src/languages/narration/explain.ts';
import { reasonsOf } from '../../../src/core/view/diagnosis/reasons.ts';
import type { World } from '../../../src/core/world/world.ts';
import type { Checker } from './checked-play.ts';

const NOTHING_YET = { worlds: 0, changes: 0, ofCommands: 0, ofFaults: 0, reasons: 0, luck: 0, found: 0 };
const CHANGES: readonly TracedEvent['type'][] = [
	'task.state',
	'task.gone',
	'node.state',
	'node.spec',
	'service.change',
	'raft.role'
];

/**
 * Lists the events whose cause is missing or wrong.
 * @param since the time at which the learner took over. Earlier events belong to the world's setup.
 */
function problemsOf({ sim: { trace } }: World, since: number, tally: typeof NOTHING_YET): string[] {
	const problems: string[] = [];
	const events = new Map(trace.retained.map((event) => [event.seq, event]));
	/** The root cause of each event, by sequence number. */
	const roots = new Map<number, TracedEvent>();
	/** The tasks that have waited for room, which a command about another service can make. */
	const waiting = new Set<string>();
	tally.worlds++;
	for (const event of trace.retained) {
		const cause = events.get(event.cause);
		const root = cause ? roots.get(cause.seq)! : event;
		roots.set(event.seq, root);
		const problem = (text: string): void => {
			problems.push(`${event.t} ms, event ${event.seq}, "${explain(event, 'en')}": ${text}`);
		};
		if (event.cause !== 0 && (!cause || cause.seq >= event.seq || cause.t > event.t))
			problem('its cause is not in the past');
		if (event.type === 'scheduler.wait') waiting.add(event.taskId);
		if (event.t <= since || !CHANGES.includes(event.type)) continue;
		tally.changes++;
		if (root.type === 'command') tally.ofCommands++;
		else if (root.type === 'fault') tally.ofFaults++;
		else problem(`it leads back to "${explain(root, 'en')}"`);
		const taskId = event.type === 'task.state' ? event.task.id : event.type === 'scheduler.assign' ? event.taskId : '';
		if (!isAbout(event, root) && !waiting.has(taskId)) problem(`it is put down to "${explain(root, 'en')}"`);
		// Some explanations already include their reason.
		const isTold = reasonsOf(event, (seq) => events.get(seq)).length > 0 || explain(event, 'en').includes(' because ');
		if (isTold) tally.reasons++;
		else if (cause?.type === 'node.state' && event.type === 'node.state') tally.luck++;
		else problem('the page gives no reason');
	}
	return problems;
}

/** Returns false if an event of one service is attributed to a command that doesn't name that service. */
function isAbout(event: TracedEvent, root: TracedEvent): boolean {
	if (root.type !== 'command' || !/docker service \w+/.test(root.line)) return true;
	const service = 'service' in event ? event.service : '';
	const name = typeof service === 'string' ? service : service.name;
	return name === '' || new RegExp(`\\b${name}\\b`).test(root.line);
}

/**
 * Regression cases by lesson: an effect, and the learner's action that causes it. Every explanation that matches the effect
 * must lead back to that action.
 */
const FOUND: Readonly<Record<string, readonly (readonly [effect: RegExp, deed: RegExp])[]>> = {
	'quick-start-swarm': [
		[/^node1 is (joining|now a worker in) the swarm/, /^You ran docker swarm join .* on node1$/],
		[/^moby is outside the swarm, as a standalone/, /^You ran docker swarm leave on moby$/]
	],
	'deep-dive-networks': [[/^uber-svc\.8 is running/, /^You ran docker service create .*uber-svc/]],
	'deep-dive-logs': [[/^api\.1 (is|was)/, /^You ran docker service create -d --name api /]],
	'deep-dive-scale': [
		[/^web-fe\.\d+ was stopped/, /^You ran docker (service (scale web-fe=5|rm web-fe)|node update .*drain wrk[23]) /],
		[/^wrk3 was marked Down/, /^You cut the power to wrk3$/],
		[/^shop\.\d+ is running/, /^You (ran docker service create --name shop|cut the power to wrk3)/]
	],
	'deep-dive-services': [[/^wrk1 was marked Down/, /^You cut the power to wrk1$/]],
	'access-updates': [[/^docker2 rejected/, /^You blocked port 443 on docker2$/]],
	'deep-dive-updates': [[/^uber-svc\.\d+ was stopped/, /^You ran docker service (update|rollback) /]],
	'classic-swarm': [[/ lost contact with node-2$/, /^You stopped Docker on node-2$/]],
	'classic-swarm-later': [
		[/ lost contact with node-1$/, /^You stopped Docker on node-1$/],
		[/on laptop became the primary$/, /^You ran pkill swarm on swarm$/]
	]
};

/** Checks a lesson's regression cases in `FOUND`, and returns the number of events that have the right cause. */
function checkFound(lesson: string, { sim: { trace } }: World, since: number): number {
	const events = new Map(trace.retained.map((event) => [event.seq, event]));
	const rootOf = (event: TracedEvent): TracedEvent => {
		let root = event;
		for (let cause = events.get(root.cause); cause; cause = events.get(root.cause)) root = cause;
		return root;
	};
	let count = 0;
	for (const [effect, deed] of FOUND[lesson] ?? []) {
		const like = trace.retained.filter((event) => event.t > since && effect.test(explain(event, 'en')));
		expect.soft(like.length, `${lesson}: ${effect}`).toBeGreaterThan(0);
		const wrong = like.map((event) => explain(rootOf(event), 'en')).filter((root) => !deed.test(root));
		expect.soft(wrong, `${lesson}: ${effect}`).toEqual([]);
		count += like.length;
	}
	return count;
}

/** Creates the checks for one test file, and prints their counts when the file ends. */
export function causeChecks(): { ofWorld: (world: World, since: number) => string[]; checker: Checker } {
	const tally = { ...NOTHING_YET };
	afterAll(() => {
		const { worlds, changes, ofCommands, ofFaults, reasons, luck, found } = tally;
		console.log(
			`${worlds} worlds with ${changes} changes: ${ofCommands} lead back to commands, ${ofFaults} to faults. The page gives reasons for ${reasons}; ${luck} nodes came back by luck, on a network that loses messages. ${found} moments that once had a wrong reason lead back to the right one.`
		);
		expect(luck).toBeLessThan(changes / 100);
	});
	return {
		ofWorld: (world, since) => problemsOf(world, since, tally),
		checker: ({ world, lesson }) => {
			const since = world.sim.now;
			return {
				atEnd() {
					expect.soft(problemsOf(world, since, tally), 'causes').toEqual([]);
					tally.found += checkFound(lesson.id, world, since);
				}
			};
		}
	};
}
