import { siteName } from '../../core/view/text/visit-reason.ts';

interface Service {
	running: number;
	wanted: number;
	image: string;
}

export const branches = {
	title: 'Branches',
	about: 'Time runs down. Every branch is kept with this session.',
	close: 'Close',
	beside: (a: string, b: string): string => `${a} beside ${b}`,
	parted: (clock: string): string => `They parted at ${clock}.`,
	sameTime: (clock: string): string => `Same time: ${clock}`,
	ends: 'Each at its end',
	when: 'Moment to compare',
	slider: 'Time in both branches',
	start: 'The first one',
	commands: (n: number): string => `${n} ${n === 1 ? 'command' : 'commands'}`,
	goOn: 'Go on here',
	here: "You're here",
	rename: 'Rename',
	name: 'Name of the branch',
	remove: 'Delete',
	choose: (letter: string, name: string): string => `Compare branch ${letter}: ${name}`,
	loading: 'Replaying this branch…',
	only: 'There is only one branch so far. Go back to an earlier moment and do something else there, and a second one appears here.',
	visitors: (site: string): string => `Visitors to ${siteName(site)}, by the end of each branch`,
	requests: (failed: number, total: number): string =>
		`${failed} of ${total} ${total === 1 ? 'request' : 'requests'} failed`,
	noVisitors: 'No visitors',
	showSame: "Show what's the same",
	hideSame: "Hide what's the same",
	table: 'What differs',
	what: 'What',
	leader: 'Leader',
	leaderOf: (leader: string, term: number): string => (leader ? `${leader}, term ${term}` : 'none'),
	leads: (leader: string): string => (leader ? `${leader} is the leader` : 'nobody is the leader'),
	managers: 'Managers reachable',
	ofAll: (n: number, all: number): string => `${n} of ${all}`,
	canChange: 'The swarm can be changed',
	changes: (can: boolean): string => (can ? 'the swarm can be changed' : "the swarm can't be changed"),
	network: 'Network',
	whole: 'not split',
	conditions: { off: 'no power', down: 'Docker is stopped', paused: 'frozen', locked: 'locked' },
	yes: 'yes',
	no: 'no',
	none: 'none',
	nodes: "Nodes that aren't ready",
	service: (service: Service | undefined): string =>
		service ? `${service.running} of ${service.wanted}, ${service.image}` : "doesn't exist",
	runs: (name: string, service: Service | undefined): string =>
		service ? `${name} has ${service.running} of ${service.wanted} replicas running` : `${name} doesn't exist`,
	ports: 'Published ports',
	committed: "Entries in the managers' log",
	lastCommand: 'Last command',
	differs: '≠ differs',
	equal: 'same',
	inWords: 'In words',
	differ: (one: string, there: string, other: string, here: string): string =>
		`In ${one}, ${there}; in ${other}, ${here}.`,
	same: 'At this moment, the nodes and services are the same in both branches.',
	onlyDetails: 'The services and the leader are the same. The table shows what differs.',
	gap: ' '
};

export type BranchTexts = typeof branches;
