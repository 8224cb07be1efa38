import type { Recording } from '../world/recording.ts';
import type { Source } from './order.ts';
import type { Patch } from './patches/patch.ts';

export type Kind =
	| 'invalid-file'
	| 'invalid-hint'
	| 'never-starts'
	| 'no-answer'
	| 'data-left-behind'
	| 'data-split'
	| 'missing-path'
	| 'needs-manager'
	| 'update-stuck'
	| 'update-drops-requests'
	| 'bad-release-stays'
	| 'single-point-of-failure'
	| 'missing-on-swarm'
	| 'ignored-key';

export type Level = 'error' | 'warning';

/** Everything that the drill can find, with its kind and the step of the course that teaches it. */
export const CAUSES = {
	unknownHint: ['invalid-hint', 'ship-drill/'],
	hintValue: ['invalid-hint', 'ship-drill/'],
	hintPlace: ['invalid-file', 'ship-stack/deploy'],
	hintVersion: ['invalid-file', 'ship-stack/deploy'],
	invalid: ['invalid-file', 'ship-stack/deploy'],
	refused: ['never-starts', 'ship-stack/deploy'],
	noNode: ['never-starts', 'ship-stack/placement'],
	noRoom: ['never-starts', 'ship-resources/fit'],
	portTaken: ['never-starts', 'ship-proxy/address'],
	noImage: ['never-starts', 'ship-images/push'],
	localImage: ['never-starts', 'ship-images/push'],
	noCapability: ['never-starts', 'ship-database/logs'],
	rejected: ['never-starts', 'ship-stack/look'],
	unhealthy: ['never-starts', 'ship-updates/health'],
	outOfMemory: ['never-starts', 'ship-resources/measure'],
	exits: ['never-starts', 'ship-database/logs'],
	ends: ['never-starts', 'ship-stack/crash'],
	stillStarting: ['never-starts', 'ship-stack/look'],
	wrongPort: ['no-answer', 'ship-stack/deploy'],
	noRoute: ['no-answer', 'ship-proxy/route'],
	badAnswer: ['no-answer', 'ship-database/logs'],
	volumeStays: ['data-left-behind', 'ship-data/pin'],
	folderStays: ['data-left-behind', 'ship-data/bind'],
	noVolume: ['data-left-behind', 'ship-data/volume'],
	separateCopies: ['data-split', 'ship-data/nfs'],
	ownCopies: ['data-split', 'ship-data/nfs'],
	sameFiles: ['data-split', 'ship-updates/single'],
	overlaps: ['data-split', 'ship-updates/single'],
	localPath: ['missing-path', 'ship-data/bind'],
	onWorker: ['needs-manager', 'ship-proxy/traefik'],
	updateWaits: ['update-stuck', 'ship-updates/order'],
	updateFails: ['update-stuck', 'ship-updates/health'],
	updateSlow: ['update-stuck', 'ship-updates/release'],
	stopsFirst: ['update-drops-requests', 'ship-updates/order'],
	allAtOnce: ['update-drops-requests', 'ship-updates/order'],
	notReady: ['update-drops-requests', 'ship-updates/health'],
	readyTooSoon: ['update-drops-requests', 'ship-updates/staff'],
	proxyLags: ['update-drops-requests', 'ship-proxy/network'],
	dropsOthers: ['update-drops-requests', 'ship-updates/grace'],
	needsDowntime: ['update-drops-requests', 'ship-updates/single'],
	noRollback: ['bad-release-stays', 'ship-updates/rollback'],
	unnoticed: ['bad-release-stays', 'ship-updates/health'],
	passesCheck: ['bad-release-stays', 'ship-updates/staff'],
	manualRollback: ['bad-release-stays', 'ship-updates/single'],
	rollbackFails: ['bad-release-stays', 'ship-updates/rollback'],
	oneReplica: ['single-point-of-failure', 'ship-stack/replicas'],
	oneNode: ['single-point-of-failure', 'ship-resources/spread'],
	staysWithData: ['single-point-of-failure', 'ship-data/nfs'],
	nowhereElse: ['single-point-of-failure', 'ship-stack/placement'],
	notReplaced: ['single-point-of-failure', 'ship-stack/crash'],
	needsOther: ['single-point-of-failure', 'ship-updates/health'],
	noLeader: ['single-point-of-failure', 'deep-dive-managers/'],
	missing: ['missing-on-swarm', 'ship-proxy/network'],
	ignored: ['ignored-key', 'ship-stack/deploy'],
	restartUsed: ['ignored-key', 'ship-stack/crash']
} as const satisfies Record<string, readonly [Kind, `${string}/${string}`]>;

export type Cause = keyof typeof CAUSES;

export const KINDS: readonly Kind[] = [...new Set(Object.values(CAUSES).map(([kind]) => kind))].sort();

/** What a sentence of the report can mention. Each one only uses some of it. */
export interface Facts {
	/** As the file calls it; '' if it isn't about one. */
	service: string;
	node: string;
	/** Of a key, a volume, an image, a site or the like. */
	name: string;
	/** Docker's or a program's own words, or a value. */
	detail: string;
	count: number;
	total: number;
	seconds: number;
}

export const factsOf = (given: Partial<Facts>): Facts => ({
	service: '',
	node: '',
	name: '',
	detail: '',
	count: 0,
	total: 0,
	seconds: 0,
	...given
});

/** Why a remedy is only suggested: something that the author has to confirm, provide or do. */
export type Condition = 'overlap' | 'rollback' | 'server' | 'check' | 'data' | 'room' | 'version' | 'byHand';

export interface Finding extends Facts {
	cause: Cause;
	kind: Kind;
	level: Level;
	/** From 1. With several stack files, it counts on through all of them. */
	line: number;
	/** IDs; the step is '' for the whole lesson. */
	lesson: { id: string; step: string };
	/** The assumptions of the report without which it might not be there. */
	restsOn?: Assumption[];
	/** What keeps its advice from becoming a patch. It's never empty. */
	conditions?: Condition[];
	/** The stack file accepts it, for this reason, which can be ''. */
	accepted?: string;
}

export function finding(cause: Cause, level: Level, line: number, facts: Partial<Facts>): Finding {
	const [kind, place] = CAUSES[cause];
	const [id = '', step = ''] = place.split('/');
	return { ...factsOf(facts), cause, kind, level, line, lesson: { id, step } };
}

export type Guess =
	| 'variable'
	| 'dotEnv'
	| 'envFile'
	| 'content'
	| 'path'
	| 'network'
	| 'secret'
	| 'config'
	| 'label'
	| 'host'
	| 'constraint'
	| 'swarm'
	| 'onManager'
	| 'shared'
	| 'logging'
	| 'unknownImage'
	| 'unknownJob'
	| 'built'
	| 'cannotRun'
	| 'proxy'
	| 'noPage'
	| 'noVisitors';

/** Something that the drill couldn't know. */
export interface Assumption extends Facts {
	guess: Guess;
}

export const assumption = (guess: Guess, facts: Partial<Facts>): Assumption => ({ ...factsOf(facts), guess });

/** Something that the drill does to the stack. */
export interface Test {
	type: 'deploy' | 'update' | 'release' | 'power' | 'leader';
	/** '' for the whole stack. */
	service: string;
}

/** What happened, apart from the findings. */
export interface Outcome extends Facts {
	how: 'started' | 'updated' | 'gap' | 'rolledBack' | 'keptRunning' | 'cameBack' | 'tookOver';
}

export const outcome = (how: Outcome['how'], facts: Partial<Facts>): Outcome => ({ ...factsOf(facts), how });

/** How the visitors fared during a test. */
export interface Visits {
	served: number;
	failed: number;
	/** Equal stretches of the test: whether somebody failed in each. */
	strip: boolean[];
}

export interface Run extends Test {
	outcome: Outcome | undefined;
	findings: Finding[];
	visits: Visits;
	recording: Recording;
	/** When the test began in the recording. */
	from: number;
	/** The machine that it has taken away. */
	stopped?: string;
}

export interface Report {
	/** The swarm that it ran on. Processors and GiB are those of its largest node. */
	swarm: { managers: number; workers: number; cpus: number; memory: number; era: string };
	runs: Run[];
	/** Those about the file itself, which no run has. */
	fileFindings: Finding[];
	assumptions: Assumption[];
	/** At most one for each service. */
	patches: Patch[];
	/** If there are any: the stack files with all of them, and what the drill still finds there. */
	patched?: { sources: Source[]; findings: Finding[] };
}

/** A drill that's under way. */
export interface Progress {
	/** So far. */
	report: Report;
	test: Test;
	/** The number of tests. It can shrink: a service that doesn't start isn't tested further. */
	total: number;
	/** Once all tests have run: which trial of patches is under way, from 1, and how many of its tests have ended. */
	trial?: { number: number; ended: number; total: number };
}

/** What else goes wrong with a service for the same reason. */
const CONSEQUENCES: Partial<Record<Cause, readonly Cause[]>> = {
	separateCopies: ['volumeStays', 'folderStays'],
	sameFiles: ['exits', 'unhealthy', 'updateFails'],
	volumeStays: ['oneReplica', 'oneNode'],
	folderStays: ['oneReplica', 'oneNode']
};

const follows = (found: Finding, other: Finding): boolean =>
	(found.cause === 'noLeader' && other.cause === 'noLeader' && found.service !== '' && other.service === '') ||
	(found.service === other.service &&
		(other.level === 'error' || found.level === 'warning') &&
		(CONSEQUENCES[other.cause]?.includes(found.cause) ?? false));

/** A mistake in an anchor is in every service that uses it, and a file that only extends another one lacks all its images. */
const repeats = (found: Finding, other: Finding): boolean =>
	found.cause === 'invalid' &&
	other.cause === 'invalid' &&
	found.service !== other.service &&
	(found.line === other.line || [found, other].every(({ detail }) => detail.endsWith('no image specified')));

/** Errors first, then by line. Of what several runs have found, the first and worst counts. */
function allFindingsOf({ fileFindings, runs }: Report): Finding[] {
	const ofRuns = new Map<string, Finding>();
	for (const found of runs.flatMap(({ findings }) => findings)) {
		const key = `${found.kind} ${found.service} ${found.cause === 'noVolume' || found.cause === 'localImage'}`;
		if (ofRuns.get(key)?.level !== 'error' && (found.level === 'error' || !ofRuns.has(key))) ofRuns.set(key, found);
	}
	const all = [...ofRuns.values()];
	const causes = all.filter((found) => !all.some((other) => follows(found, other)));
	const ofFile = fileFindings.filter((found, i) => !fileFindings.slice(0, i).some((other) => repeats(found, other)));
	return [...ofFile, ...causes].sort((a, b) => a.level.localeCompare(b.level) || a.line - b.line);
}

export const findingsOf = (report: Report): Finding[] =>
	allFindingsOf(report).filter(({ accepted }) => accepted === undefined);

export const acceptedOf = (report: Report): Finding[] =>
	allFindingsOf(report).filter(({ accepted }) => accepted !== undefined);

export const hasErrors = (findings: readonly Finding[]): boolean => findings.some(({ level }) => level === 'error');
