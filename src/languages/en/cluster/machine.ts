import type { RequestSummary } from '../../../core/view/requests/request-summary.ts';
import { isUnnoticed, type MachineMark } from '../../../core/view/machine-mark.ts';
import { stateOf } from '../../../core/view/text/common.ts';
import { list, listSome } from './phrases.ts';

export const machine = {
	kind: { manager: 'manager', worker: 'worker' },
	/** The leader's role, and a shorter form. */
	leader: ['manager, leader', 'leader'] as [string, string],
	/** Name of the drawing that shows only the machines. */
	all: 'Machines',
	/** Labels the line between the sides of a partition. */
	split: 'Network split',
	/** The same with the letters of the sides above and below it, longest first. */
	sides: (above: string, below: string): string[] => [
		`Network split: side ${above} ↑, side ${below} ↓`,
		`Side ${above} ↑, side ${below} ↓`
	],
	/** Describes a leader without a majority, longest first. */
	stranded: ['thinks it leads', 'leader?'],
	/** Describes a running machine that the managers can't reach, longest first. */
	cutOff: ['on, but cut off', 'cut off'],
	/** The line that names the user's last action. */
	action: {
		justNow: 'Just now',
		dated: (age: string, text: string): string => `${age}: ${text}`,
		and: '. ',
		several: (services: readonly string[], what: string): string => `${list(services)} were ${what}`,
		changed: (service: string, settings: readonly string[]): string =>
			`The ${list(settings)} ${settings.length === 1 ? 'setting' : 'settings'} of ${service} ${settings.length === 1 ? 'was' : 'were'} changed`,
		built: (images: readonly string[], name: string): string =>
			`The ${images.length === 1 ? 'image' : 'images'} ${list(images)} ${images.length === 1 ? 'was' : 'were'} created on ${name}`,
		pushed: (image: string, name: string): string => `${name} pushed the image ${image}`,
		pulled: (image: string, name: string): string => `${name} pulled the image ${image}`,
		started: (container: string, name: string): string => `The container ${container} was started on ${name}`,
		ended({ address, outcome, status, receiver }: RequestSummary): string {
			const request = `Your request to ${address}`;
			if (status >= 400) return `${request} failed with status ${status}`;
			if (outcome === 'failed') return `${request} failed`;
			return `${request} ${outcome === 'connected' ? 'got through' : `was answered${receiver ? ` by ${receiver.name}` : ''}`}`;
		},
		sent: (address: string): string => `You sent a request to ${address}`,
		joined: (name: string): string => `${name} joined the swarm`,
		left: (name: string): string => `${name} left the swarm`,
		waits: (name: string): string => `Your command on ${name} is still waiting`,
		awaitsLeader: (name: string): string => `You ran a command on ${name}, and it's still waiting for a leader`
	},
	labels: { caption: 'Node labels', head: ['Node', 'Labels'] },
	notInSwarm: 'not in a swarm',
	joining: 'trying to join',
	/** Label for a stale node whose machine has rejoined with a new node ID. */
	former: 'old entry',
	condition: { up: '', down: 'stopped', off: 'no power', paused: 'paused', locked: 'locked' },
	conditionOf: (mark: MachineMark): string => (mark.isPresumed ? 'down' : machine.condition[mark.condition]),
	away: {
		'': '',
		left: 'has left',
		cut: 'cut off',
		other: 'in another swarm',
		removed: 'was removed',
		alone: 'in a swarm without managers'
	},
	/** Label for a node whose failure the managers haven't detected yet. */
	unnoticed: 'not noticed yet',
	/** Labels for faults on a machine that's still running. */
	broken: { disk: 'disk full', clock: 'clock skewed', port: 'port blocked' },
	/** Returns a machine's status and faults in a few words. */
	head(mark: MachineMark): string {
		return [machine.state(mark), ...(mark.troubles ?? []).map((trouble) => machine.broken[trouble])].join(', ');
	},
	state(mark: MachineMark): string {
		const problem = machine.conditionOf(mark) || machine.away[mark.away];
		if (mark.state === 'none') return problem || (mark.instead === 'joining' ? machine.joining : machine.notInSwarm);
		// If the managers haven't detected a problem yet, show both the listed and the actual state.
		if (isUnnoticed(mark)) return `${stateOf(mark)}, but ${problem}`;
		const words = [stateOf(mark)];
		if (mark.isStranded) words.push(machine.stranded[0]!);
		else if (mark.manager !== '') words.push(mark.manager);
		if (mark.availability !== 'active') words.push(mark.availability === 'drain' ? 'Drain' : 'Pause');
		if (mark.instead) words.push(mark.instead === 'other' ? machine.away.other : machine.joining);
		else if (mark.isFormer) words.push(machine.former);
		return words.join(', ');
	},
	label(mark: MachineMark): string {
		const condition = mark.state === 'down' && !mark.isPresumed ? machine.condition[mark.condition] : '';
		const rest = isUnnoticed(mark) && !mark.isUnwatched ? machine.unnoticed : condition;
		return `${mark.machine}, ${machine.kind[mark.shape]}, ${machine.head(mark)}${rest && `, ${rest}`}`;
	},
	/** Describes what's wrong with a group of machines in the same state. Returns '' if they're healthy. */
	trouble(marks: readonly MachineMark[]): string {
		const names = listSome(marks.map(({ machine }) => machine));
		const { state, condition, availability, away, isFormer, isUnwatched } = marks[0]!;
		const is = marks.length === 1 ? 'is' : 'are';
		if (isFormer && state === 'down')
			return `The swarm still lists the old ${marks.length === 1 ? 'node' : 'nodes'} of ${names} as Down.`;
		const yet = isUnwatched ? '' : ", but the swarm hasn't noticed yet";
		if (away === 'left') return `${names} ${marks.length === 1 ? 'has' : 'have'} left the swarm${yet}.`;
		if (away === 'cut') return `${names} can't reach the leader${yet}.`;
		if (condition !== 'up') {
			const what = {
				down: `Docker isn't running on ${names}`,
				off: `${names} ${marks.length === 1 ? 'has' : 'have'} lost power`,
				paused: `${names} ${is} paused`,
				locked: `${names} ${is} locked and ${marks.length === 1 ? 'needs' : 'need'} the unlock key`
			}[condition];
			return state === 'ready' ? `${what}${yet}.` : `${what}.`;
		}
		if (state !== 'ready') return `${names} ${is} marked ${stateOf(marks[0]!)}.`;
		if (availability === 'drain') return `${names} ${is} drained, so no tasks run there.`;
		return availability === 'pause' ? `${names} ${is} paused, so no new tasks start there.` : '';
	}
};
