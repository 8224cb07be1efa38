import type { ReportTexts } from '../../core/lesson/report/test-report.ts';
import { count, list } from './cluster/phrases.ts';

const named = (names: readonly string[]): string => list(names.map((name) => `\`${name}\``));
const either = (words: readonly (string | number)[]): string => words.join(' or ');
const share = (n: number, total: number): string =>
	total === 1
		? 'The request'
		: n === total
			? n === 2
				? 'Both requests'
				: `All ${n} requests`
			: `${n} of ${total} requests`;

/** What a failed test says about itself, before the lesson's own note. */
export const testReport: ReportTexts = {
	deeds: {
		powerCuts: ({ names, isOver }) => {
			if (names.length > 1) return `cut the power to ${named(names)}, one at a time`;
			return isOver ? `turned ${named(names)} off and back on` : `cut the power to ${named(names)}`;
		},
		powerOff: ({ names }) => `cut the power to ${named(names)}`,
		powerOn: ({ names }) => `turned ${named(names)} back on`,
		reboot: ({ names }) => `rebooted ${named(names)}`,
		drain: ({ names }) => `drained ${named(names)}`,
		activate: ({ names }) => `made ${named(names)} active`,
		restartDocker: ({ names }) => `restarted Docker on ${named(names)}`,
		stopDocker: ({ names }) => `stopped Docker on ${named(names)}`,
		unlock: ({ names }) => `unlocked ${named(names)}`,
		deploy: ({ names }) => `deployed ${named(names)} again`,
		removeStack: ({ names }) => `removed the stack ${named(names)}`,
		create: () => 'created a service of its own',
		remove: ({ names }) => `removed ${named(names)}`,
		update: ({ names }) => `updated ${named(names)}`,
		replace: ({ names }) => `replaced the tasks of ${named(names)}`,
		rollBack: ({ names }) => `rolled back ${named(names)}`,
		release: ({ names, image }) => `updated ${named(names)} to \`${image}\``,
		scale: ({ names, replicas }) => `scaled ${named(names)} to ${count(replicas, 'replica')}`,
		script: ({ names }) => (names.length > 0 ? `ran ${named(names)}` : 'ran a script'),
		split: () => 'split the network',
		repair: () => 'repaired all faults',
		killTasks: () => 'killed running tasks',
		fault: () => 'caused a fault',
		wait: () => 'let your cluster run for a while',
		request: ({ names }) => `sent requests from ${named(names)}`,
		command: ({ names }) => `ran a check on ${named(names)}`,
		visit: ({ names }) => `sent visitors to ${named(names)}`
	},
	did: (phrases, isShortened) => {
		const all = phrases.length > 1 ? `${phrases.slice(0, -1).join(', ')}, and then ${phrases.at(-1)}` : phrases[0];
		return `${isShortened ? 'In its last steps, the' : 'The'} test ${all}.`;
	},
	seen: {
		visitors: ({ failed, total, isOngoing }) =>
			`${share(failed, total)} from visitors failed${isOngoing ? ", and the errors hadn't stopped by the end" : ''}.`,
		fewVisitors: ({ served }) =>
			served === 0 ? 'No visitor was served.' : `Only ${count(served, 'visitor was', 'visitors were')} served.`,
		requests: ({ machine, total, unanswered, errors, statuses }) => {
			const status = `got status ${either(statuses)}`;
			if (unanswered === 0) return `${share(errors, total)} from \`${machine}\` ${status}.`;
			return `${share(unanswered, total)} from \`${machine}\` failed${errors > 0 ? `, and ${errors} ${status}` : ''}.`;
		},
		statuses: ({ machine, statuses }) => `The requests from \`${machine}\` got status ${list(statuses.map(String))}.`,
		answers: ({ machine }) => `The requests from \`${machine}\` were answered, but not as expected.`,
		ports: ({ machine, tries }) => {
			const results = tries.map(({ ports, hosts, isOpen }) => {
				const all = isOpen ? ports.map(either) : ports.flat();
				return `${all.length > 1 ? `ports ${list(all)} were` : `port ${all[0]} was`} ${isOpen ? 'open' : 'closed'} on ${named(hosts)}`;
			});
			return `Seen from \`${machine}\`, ${results.join('; ')}.`;
		},
		failed: ({ machine, program, error }) =>
			`${program ? `\`${program}\`` : 'A command'} failed on \`${machine}\`${error ? ` with \`${error}\`` : ''}.`,
		timedOut: ({ machine }) => `A command on \`${machine}\` didn't finish in time.`,
		succeeded: () => 'Every command reported success, although one should have failed.',
		output: ({ machines }) => `A check on ${named(machines)} didn't give the expected result.`
	},
	states: {
		running: ({ service, has, desired }) =>
			`At the end, \`${service}\` had ${has === 0 ? 'no replica' : `${has} of ${desired} replicas`} running.`,
		placed: ({ service, node, has }) =>
			`At the end, \`${service}\` had ${has === 0 ? 'no replica' : count(has, 'replica')} on \`${node}\`.`,
		updating: ({ service }) => `At the end, the update of \`${service}\` hadn't finished.`,
		paused: ({ service }) => `At the end, the update of \`${service}\` was paused.`,
		unready: ({ node }) => `At the end, \`${node}\` wasn't a ready node.`,
		leaderless: () => 'At the end, the swarm had no leader.'
	},
	atEnd: (fact) => `This is how things stood at the end: ${fact}`,
	space: ' '
};
