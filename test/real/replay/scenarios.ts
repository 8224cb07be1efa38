import type { Scenario } from './play.ts';
import { recordingsIn } from './recording-files.ts';
import { hasCases } from './recording-lines.ts';

const all = (file: string): { file: string; from: number; to: number } => ({ file, from: 1, to: Infinity });

/** The cleanup command that ran between test cases on the real swarm. */
const REMOVE_ALL = 'mgr1$ docker service rm $(docker service ls -q)';

/** Kills every daemon, deletes its swarm state and starts it again. */
const DISASTER = ['mgr1', 'mgr2', 'mgr3', 'wrk1', 'wrk2', 'wrk3'].flatMap((name) => [
	`stop ${name}`,
	`${name}$ rm -rf /var/lib/docker/swarm`,
	`start ${name}`
]);

/** The sections of test/real/recordings to replay. Each starts with fresh machines or a fresh swarm. */
const SCENARIOS: readonly Scenario[] = [
	{
		name: 'machines join a swarm one by one',
		atLeast: 200,
		file: 'cluster',
		from: 1,
		to: 341,
		formed: false,
		leaveOut: [
			{
				pattern: /docker node (promote|demote) wrk1 wrk2/,
				why: 'promotion and demotion at once: an accident of the record, which went on to be a third manager'
			}
		]
	},
	{ name: 'promoting and demoting, with pauses', atLeast: 40, file: 'cluster', from: 405, to: 459, formed: true },
	{
		name: 'the last manager, a leader that demotes itself, and nodes that leave',
		seed: 2,
		atLeast: 50,
		file: 'cluster',
		from: 460,
		to: 534,
		formed: true
	},
	{
		name: 'more variants of init and join',
		atLeast: 40,
		file: 'cluster',
		from: 547,
		to: 600,
		formed: false,
		before: { 586: ['kill wrk3'] }
	},
	{
		name: 'machines fail and recover, and the swarm loses and regains its quorum',
		seed: 5,
		otherSeeds: [12],
		atLeast: 75,
		file: 'failures',
		from: 1,
		to: 1656,
		formed: true,
		watched: true,
		after: {
			967: ['power on mgr3'],
			// Send a request from mgr3 too, because both sides of the real swarm's partition were polled continuously.
			1066: ['mgr3$ timeout 1 docker node ls'],
			// Remove the node that has left. On the real swarm, this was done without being recorded as a command.
			1272: [`mgr1$ docker node rm $(docker node ls --format '{{.ID}} {{.Status}}' | grep Down | cut -d' ' -f1)`]
		},
		before: { 1206: [REMOVE_ALL] },
		events: (what) => faultsOf(what)
	},
	{
		name: 'services',
		atLeast: 250,
		...all('services'),
		formed: true,
		after: { 151: [REMOVE_ALL] }
	},
	{ name: 'rolling updates', seed: 14, otherSeeds: [8], atLeast: 100, ...all('updates'), formed: true, watched: true },
	{ name: 'networks', atLeast: 100, file: 'networks', from: 1, to: 190, formed: true },
	{
		name: 'attachable networks, addresses, ports',
		atLeast: 40,
		file: 'networks',
		from: 191,
		to: Infinity,
		formed: true
	},
	{ name: 'secrets and configs', atLeast: 100, ...all('secrets'), formed: true },
	{
		name: 'stacks',
		atLeast: 80,
		...all('stack'),
		formed: true
	},
	{ name: 'service logs', atLeast: 40, ...all('logs'), formed: true },
	{
		name: 'autolock',
		seed: 4,
		atLeast: 40,
		...all('autolock'),
		formed: true,
		leader: 'mgr3',
		// The restarts were logged late. Each really began right after the previous command and its pause.
		began: { 17: 11, 54: 43.56, 57: 64.13, 60: 67.87, 68: 99.96 },
		events: (what) =>
			[/^restarted dockerd of (\w+)$/.exec(what)?.[1]].flatMap((name) => (name ? [`restart ${name}`] : []))
	},
	{
		name: 'backup, disaster, restore',
		atLeast: 20,
		file: 'backup',
		from: 1,
		to: 49,
		formed: true,
		events: backupFaults,
		// Start mgr3 right after entry 21, because the real daemon was started long before that was logged.
		after: { 16: DISASTER, 21: ['start mgr3'] }
	},
	{
		name: 'people change containers that belong to tasks',
		atLeast: 150,
		...all('containers'),
		formed: true,
		epoch: 1_795_212_890,
		after: { 317: [REMOVE_ALL] }
	},
	{ name: 'creating and scaling, in the foreground', atLeast: 20, ...all('timing-create'), formed: true }
];

/** Returns the scenarios for a folder of recordings. Files that aren't in SCENARIOS get a default one (see `story`). */
export function scenariosIn(directory: string): Scenario[] {
	const files = new Set(recordingsIn(directory));
	const known = SCENARIOS.filter(({ file }) => files.has(file));
	const others = [...files].filter((file) => !SCENARIOS.some((known) => known.file === file) && !OF_OTHERS.has(file));
	return [...known, ...others.sort().map((file) => story(directory, file))];
}

/** Recordings that aren't replayed as scenarios, because they're meant for other tests and tools. */
const OF_OTHERS = new Set(['help', 'spread', 'timing-complete', 'timing-leader', 'timing-worker']);

/** For each file, a seed with which the simulation makes most of the same random choices as the real swarm. */
const STORY_SEEDS: Readonly<Record<string, number>> = { managers: 3, rotation: 5 };

/**
 * Builds the default scenario for a recording: it starts with a new six-node swarm, and takes its faults from events such
 * as `fault: kill wrk1`.
 */
function story(directory: string, file: string): Scenario {
	return {
		name: 'a story',
		seed: STORY_SEEDS[file] ?? 1,
		atLeast: 30,
		...all(file),
		formed: true,
		watched: hasCases(directory, file),
		events: (what) => [/^fault: (.*)$/.exec(what)?.[1]].flatMap((fault) => (fault === undefined ? [] : [fault]))
	};
}

/** Translates a recorded event, such as 'power cut wrk1', into arguments for the `fault` command. */
function faultsOf(what: string): string[] {
	const words = /^(power cut|boot|SIGTERM|SIGKILL|start) (\w+)(?: dockerd| done)?$/.exec(what);
	const verbs: Record<string, string> = {
		'power cut': 'power off',
		boot: 'power on',
		SIGTERM: 'stop',
		SIGKILL: 'kill',
		start: 'start'
	};
	if (words) return [`${verbs[words[1]!]!} ${words[2]!}`];
	if (/dockerd stopped for 4 s only/.test(what)) return ['stop wrk2'];
	if (/quorum lost/.test(what)) return ['power off mgr3', 'power off mgr1'];
	if (/one of the two dead managers comes back/.test(what)) return ['power on mgr1'];
	if (/^partition starts/.test(what)) return ['partition mgr1 mgr2'];
	if (/^partition healed/.test(what)) return ['heal'];
	return [];
}

function backupFaults(what: string): string[] {
	if (/^stop dockerd on mgr3/.test(what)) return ['stop mgr3'];
	if (/^dockerd on mgr3 started again/.test(what)) return ['start mgr3'];
	if (/^restore on mgr3/.test(what)) return ['stop mgr3'];
	return [];
}
