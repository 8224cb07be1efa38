import type { TrialTexts } from '../../core/lesson/report/trial.ts';
import { count, lasting, list, listSome } from './cluster/phrases.ts';

const named = (names: readonly string[]): string => listSome(names.map((name) => `\`${name}\``));
const does = (names: readonly string[], one: string, many: string): string =>
	`${named(names)} ${names.length > 1 ? many : one}`;
const is = (names: readonly string[]): string => does(names, 'is', 'are');
const after = (ms: number): string => (ms < 1000 ? 'at once' : `after ${lasting(ms)}`);

/** The list of what a step's tests tried. */
export const trials: TrialTexts = {
	deeds: {
		powerOff: ({ names }) => `${does(names, 'loses', 'lose')} power`,
		powerOn: ({ names }) => `${is(names)} turned on`,
		reboot: ({ names }) => does(names, 'reboots', 'reboot'),
		drain: ({ names }) => `${is(names)} drained`,
		activate: ({ names }) => `${is(names)} made active`,
		restartDocker: ({ names }) => `Docker restarts on ${named(names)}`,
		stopDocker: ({ names }) => `Docker stops on ${named(names)}`,
		unlock: ({ names }) => `${is(names)} unlocked`,
		deploy: ({ names }) => `${is(names)} deployed again`,
		removeStack: ({ names }) => `${is(names)} removed`,
		create: () => 'a test service is created',
		remove: ({ names }) => `${is(names)} removed`,
		update: ({ names }) => `${is(names)} updated`,
		replace: ({ names }) => `the tasks of ${named(names)} are replaced`,
		rollBack: ({ names }) => `${is(names)} rolled back`,
		release: ({ names, image }) => `${is(names)} updated to \`${image}\``,
		scale: ({ names, replicas }) => `${is(names)} scaled to ${count(replicas, 'replica')}`,
		script: ({ names }) => (names.length > 0 ? does(names, 'runs', 'run') : 'a script runs'),
		split: () => 'the network is split',
		repair: () => 'all faults are repaired',
		killTasks: () => 'running tasks are killed',
		fault: () => 'a fault occurs',
		wait: () => 'the cluster is left running',
		request: ({ names }) => `${does(names, 'sends', 'send')} requests`,
		command: ({ names }) => `${does(names, 'runs', 'run')} a check`,
		visit: ({ names }) => `visitors open ${named(names)}`
	},
	inTurn: (deed) => `${deed}, one at a time`,
	outcomes: {
		elected: ({ machine, afterMs }) => `\`${machine}\` became the leader ${after(afterMs)}`,
		stillLeads: ({ machine }) => `\`${machine}\` stayed the leader`,
		leaderless: () => 'the swarm was left without a leader',
		down: ({ machines }) => `Swarm marked ${named(machines)} as down`,
		restored: ({ machines, afterMs }) => `${named(machines)} got power again ${after(afterMs)}`,
		updated: ({ afterMs }) => `the update finished ${after(afterMs)}`,
		rollingBack: () => 'Swarm began to roll the update back',
		rolledBack: ({ afterMs }) => `the update was rolled back ${after(afterMs)}`,
		paused: ({ afterMs }) => `the update was paused ${after(afterMs)}`,
		started: ({ count: n, nodes }) => `${count(n, 'new task')} started${nodes.length > 0 ? ` on ${named(nodes)}` : ''}`,
		accepted: () => 'a change was accepted',
		recovered: ({ afterMs }) => `visitors were served again ${after(afterMs)}`,
		visitors: ({ failed, total }) =>
			failed === 0 ? 'no visitor got an error' : `${failed} of ${count(total, 'visit')} failed`,
		requests: ({ failed, total }) => {
			if (total === 1) return failed === 0 ? 'the request was answered' : 'the request failed';
			if (failed > 0) return `${failed} of ${total} requests failed`;
			return `${total === 2 ? 'both' : `all ${total}`} requests were answered`;
		}
	},
	allowed: ', which the goal allows',
	sequence: (clauses) => list(clauses).replace(/^[a-z]/, (letter) => letter.toUpperCase()),
	join: (clauses) => (clauses.length > 1 ? `${clauses.slice(0, -1).join(', ')}, and ${clauses.at(-1)}` : clauses[0]!),
	colon: ': ',
	stop: '.',
	space: ' '
};
