import type { Fact, FactKind } from '../../core/view/diagnosis/problem.ts';
import { siteName, visitReason } from '../../core/view/text/visit-reason.ts';

/** A clause for each kind of fact. `name` and `detail` are in backticks, and `fact` has them without. */
const facts: Record<FactKind, (name: string, detail: string, fact: Fact) => string> = {
	off: (name) => `${name} is off`,
	rebooting: (name) => `${name} is rebooting`,
	frozen: (name) => `${name} is frozen`,
	noDocker: (name) => `Docker isn't running on ${name}`,
	locked: (name) => `${name} is locked`,
	left: (name) => `${name} is no longer in the swarm`,
	noStack: (name) => `the stack ${name} is gone`,
	noService: (name) => `the service ${name} is gone`,
	noContainer: (name) => `the container ${name} isn't running`,
	noNetwork: (name) => `the network ${name} is gone`,
	noSecret: (name) => `the secret ${name} is gone`,
	noConfig: (name) => `the config ${name} is gone`,
	noFile: (name) => `the file ${name} is gone`,
	constraint: (_, constraints) => `no node matches ${constraints}`,
	resources: (_name, _, { detail }) =>
		`no suitable node has the ${detail === 'cpus' ? 'CPUs' : detail === 'memory' ? 'memory' : 'resources'} that it reserves`,
	hostPort: (_name, _, { detail }) => `port ${detail} is taken on every suitable node`,
	maxReplicas: (_name, _, { detail }) => `every suitable node has reached its limit of ${detail} per node`,
	noImage: (_, image) => `the image ${image} can't be pulled`,
	error: (_, error) => `the last error was ${error}`,
	exits: () => 'their program ends soon after it starts',
	unhealthy: () => "they don't pass their health check",
	otherPort: (name, _, { detail }) => `${name} listens on port ${detail} instead`,
	drained: (name) => `${name} is drained`,
	paused: (name) => `${name} is paused and takes no new tasks`,
	demoted: (name) => `${name} is no longer a manager`,
	promoted: (name) => `${name} is now a manager`,
	labelled: (name, label) => `${name} now has the label ${label}`,
	unlabelled: (name, label) => `${name} no longer has the label ${label}`,
	diskFull: (name) => `the disk of ${name} is full`,
	blocked: (name, _, { detail }) =>
		`a firewall blocks ${detail === '0' ? 'encrypted traffic' : `port ${detail}`} on ${name}`,
	cut: (name, other) => `the link between ${name} and ${other} is cut`,
	isolated: (name) => `${name} can't reach the swarm's leader`,
	joining: (name) => `${name} can't join the swarm`,
	scaledToZero: (name) => `${name} is scaled to zero`,
	containerPaused: (name) => `the container ${name} is paused`,
	detached: (name, network) => `${name} is no longer on the network ${network}`,
	unpublished: (name, _, { detail }) => `${name} no longer publishes port ${detail}`,
	unplaced: (name) => `a task of ${name} can't be placed`,
	stranded: (name) => `${name} has lost its tasks`,
	failing: (name) => `the tasks of ${name} are failing`,
	updatePaused: (name) => `the update of ${name} is paused`,
	unreached: (name, host) => `a connection from ${name} to ${host} failed`,
	apart: (name, other) => `${name} and ${other} share no network`,
	unknownName: (name, unknown) => `nothing on the networks of ${name} is called ${unknown}`,
	request: (_name, _, { name }) => `a request to ${siteName(name)} failed`,
	reason: (_name, _, { reason }) => visitReason(reason!),
	noLeader: () => 'the swarm has no working leader',
	split: (_, side) => `the network is split between ${side} and the rest`,
	offline: () => 'the cluster has no internet connection',
	registryDown: () => 'the registry is down'
};

/** What the learner did to bring a fact about. The command follows. */
const deeds: Partial<Record<FactKind, string>> = {
	off: 'switched it off',
	rebooting: 'rebooted it',
	frozen: 'froze it',
	noDocker: 'stopped it',
	locked: 'restarted it',
	left: 'took it out',
	noStack: 'removed it',
	noService: 'removed it',
	noContainer: 'stopped it',
	noNetwork: 'removed it',
	noSecret: 'removed it',
	noConfig: 'removed it',
	noFile: 'removed it',
	constraint: 'asked for that',
	resources: 'asked for that',
	hostPort: 'asked for that task',
	maxReplicas: 'asked for that task',
	noImage: 'chose that image',
	drained: 'drained it',
	paused: 'paused it',
	demoted: 'demoted it',
	promoted: 'promoted it',
	labelled: 'added it',
	blocked: 'blocked it',
	scaledToZero: 'scaled it',
	containerPaused: 'paused it'
};

const sentence = (clause: string): string => `${clause[0]!.toUpperCase()}${clause.slice(1)}.`;

/** Says what isn't working and why, in a blocked step and behind "Why?". */
export const diagnosis = {
	facts,
	/** Turns clauses into sentences. Each clause is the cause of the one before it. */
	chain: ([symptom, cause, ...deeper]: readonly string[]): string[] => [
		sentence(cause ? `${symptom}, because ${cause}` : symptom!),
		...(deeper.length > 0 ? [`That's because ${deeper.join(': ')}.`] : [])
	],
	/** @param isOwn false for an input that came with a shared session */
	input: (kind: FactKind, input: string, isOwn = true): string =>
		kind === 'error' || kind === 'exits' || kind === 'unhealthy'
			? `No new task has stayed up since ${isOwn ? 'you' : 'somebody'} ran ${input}.`
			: `${isOwn ? 'You' : 'Somebody'} ${deeds[kind] ?? 'did that'} with ${input}.`,
	/** Names an input that isn't the direct cause of the last fact. */
	began: (input: string, _isOwn = true): string => `That began with ${input}.`,
	/** Tells an input from another one that reads the same. */
	at: (input: string, time: string): string => `${input} (at ${time})`,
	space: ' ',
	why: 'Why?',
	whyLong: "Why? See what isn't working",
	title: "What isn't working",
	more: (count: number): string => (count === 1 ? "There's one more problem." : `There are ${count} more problems.`),
	show: 'Show me',
	goBack: 'Go back to before that',
	/** @param commands the later commands and faults, of which only the first is quoted */
	undoes(first: string, later: number): string {
		const more = later === 1 ? ' and one later change' : ` and ${later} later changes`;
		return `This also undoes ${first}${later > 0 ? more : ''}. `;
	},
	/** @param needsCheck true if the step can't be finished with the files as they are */
	keeps(files: readonly string[], needsCheck: boolean, isOwn = true): string {
		const check = needsCheck ? ', so check them before you try again' : '';
		return files.length > 0 ? `${isOwn ? 'Your' : 'The'} edits to ${files.join(', ')} stay${check}. ` : '';
	},
	kept: 'You can return to where you are now.'
};

export type DiagnosisTexts = typeof diagnosis;
