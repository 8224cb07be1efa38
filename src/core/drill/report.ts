import type { Recording } from '../world/recording.ts';
import type { Source } from './input.ts';
import type { Patch } from './patches/patch.ts';

export type Kind =
	| 'invalid-file'
	| 'invalid-hint'
	| 'changed-value'
	| 'unread-env-file'
	| 'never-starts'
	| 'no-answer'
	| 'data-left-behind'
	| 'data-split'
	| 'missing-path'
	| 'needs-manager'
	| 'open-database'
	| 'stays-stopped'
	| 'update-stuck'
	| 'update-drops-requests'
	| 'bad-release-stays'
	| 'single-point-of-failure'
	| 'missing-on-swarm'
	| 'ignored-key';

export type Level = 'error' | 'warning';

/** The reasons why Traefik may not route to a service. `noRoute` means that none of the others applies. */
export const ROUTE_CAUSES = {
	noEntryPoint: ['no-answer', 'ship-proxy/traefik'],
	noSwarmProvider: ['no-answer', 'ship-proxy/traefik'],
	noSwarmMode: ['no-answer', 'ship-proxy/traefik'],
	settingsIgnored: ['no-answer', 'ship-proxy/traefik'],
	noSocket: ['no-answer', 'ship-proxy/traefik'],
	proxyTooOld: ['no-answer', 'ship-proxy/traefik'],
	containerLabels: ['no-answer', 'ship-proxy/route'],
	notEnabled: ['no-answer', 'ship-proxy/route'],
	filteredOut: ['no-answer', 'ship-proxy/route'],
	noPortLabel: ['no-answer', 'ship-proxy/route'],
	noSharedNetwork: ['no-answer', 'ship-proxy/network'],
	wrongNetwork: ['no-answer', 'ship-proxy/network'],
	proxyError: ['no-answer', 'ship-proxy/route'],
	noRoute: ['no-answer', 'ship-proxy/route']
} as const;

export type RouteCause = keyof typeof ROUTE_CAUSES;

/** Every problem that the drill can find, with its kind and the lesson step that explains it. */
export const CAUSES = {
	unknownHint: ['invalid-hint', 'ship-drill/'],
	hintValue: ['invalid-hint', 'ship-drill/'],
	hintPlace: ['invalid-file', 'ship-stack/deploy'],
	hintVersion: ['invalid-file', 'ship-stack/deploy'],
	invalid: ['invalid-file', 'ship-stack/deploy'],
	lookalike: ['invalid-file', 'ship-stack/deploy'],
	readAsNumber: ['changed-value', 'ship-changes/edit'],
	readAsDate: ['changed-value', 'ship-changes/edit'],
	readAsNull: ['changed-value', 'ship-changes/edit'],
	readAsSyntax: ['changed-value', 'ship-changes/edit'],
	readAsEscape: ['changed-value', 'ship-changes/edit'],
	readAsOctal: ['changed-value', 'ship-changes/edit'],
	readAsDefault: ['changed-value', 'ship-changes/required'],
	decimalMode: ['changed-value', 'ship-secrets/secret'],
	unreadEnvFile: ['unread-env-file', 'ship-changes/variables'],
	refused: ['never-starts', 'ship-stack/deploy'],
	noNode: ['never-starts', 'ship-stack/placement'],
	noRoom: ['never-starts', 'ship-resources/fit'],
	portTaken: ['never-starts', 'ship-proxy/address'],
	noImage: ['never-starts', 'ship-images/push'],
	localImage: ['never-starts', 'ship-images/push'],
	notPushed: ['never-starts', 'ship-images/push'],
	noCapability: ['never-starts', 'ship-database/logs'],
	refusedSysctl: ['never-starts', 'ship-stack/look'],
	rejected: ['never-starts', 'ship-stack/look'],
	unhealthy: ['never-starts', 'ship-updates/health'],
	outOfMemory: ['never-starts', 'ship-resources/measure'],
	exits: ['never-starts', 'ship-database/logs'],
	providerOfV2: ['never-starts', 'ship-proxy/traefik'],
	providerOfV3: ['never-starts', 'ship-proxy/traefik'],
	ends: ['never-starts', 'ship-stack/crash'],
	checkNeverRuns: ['never-starts', 'ship-updates/health'],
	stillStarting: ['never-starts', 'ship-stack/look'],
	wrongPort: ['no-answer', 'ship-stack/deploy'],
	wrongPortLabel: ['no-answer', 'ship-proxy/route'],
	...ROUTE_CAUSES,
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
	openEverywhere: ['open-database', 'live-firewall/bypass'],
	openOnNode: ['open-database', 'live-firewall/bypass'],
	onlyOnFailure: ['stays-stopped', 'incident-never-came-back/'],
	neverRestarts: ['stays-stopped', 'incident-never-came-back/'],
	restartsRunOut: ['stays-stopped', 'incident-never-came-back/'],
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

/** Values for the report's message templates. Each message uses only some of them. */
export interface MessageParams {
	/** The service's name in the stack file, or '' if the message isn't about a service. */
	service: string;
	node: string;
	/** Name of the key, volume, image or site that the message is about. */
	name: string;
	/** A message from Docker or a program, or a value to quote. */
	detail: string;
	count: number;
	total: number;
	seconds: number;
}

export const withDefaultParams = (given: Partial<MessageParams>): MessageParams => ({
	service: '',
	node: '',
	name: '',
	detail: '',
	count: 0,
	total: 0,
	seconds: 0,
	...given
});

/** Something that the user has to confirm, provide or do before a suggested fix can be applied. */
export type Condition = 'overlap' | 'rollback' | 'server' | 'check' | 'data' | 'room' | 'version' | 'byHand';

export interface DrillFinding extends MessageParams {
	cause: Cause;
	kind: Kind;
	level: Level;
	/** One-based line number. With several stack files, the numbering continues from one file to the next. */
	line: number;
	/** The lesson and step that explain the finding. `step` is '' to refer to the whole lesson. */
	lesson: { id: string; step: string };
	/** The assumptions that this finding depends on. If one is wrong, the finding may not apply. */
	restsOn?: Assumption[];
	/** The unmet conditions that prevent an automatic fix. Never empty if present. */
	conditions?: Condition[];
	/** The user's reason for accepting this finding, possibly ''. Undefined if it isn't accepted. */
	accepted?: string;
}

export function finding(cause: Cause, level: Level, line: number, facts: Partial<MessageParams>): DrillFinding {
	const [kind, place] = CAUSES[cause];
	const [id = '', step = ''] = place.split('/');
	return { ...withDefaultParams(facts), cause, kind, level, line, lesson: { id, step } };
}

export type AssumptionKind =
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

/** Something that the drill had to assume, such as the value of an unset variable. */
export interface Assumption extends MessageParams {
	guess: AssumptionKind;
}

export const assumption = (guess: AssumptionKind, facts: Partial<MessageParams>): Assumption => ({
	...withDefaultParams(facts),
	guess
});

/** Identifies one of the drill's tests. */
export interface Test {
	type: 'deploy' | 'update' | 'release' | 'power' | 'leader';
	/** The service under test, or '' if the test covers the whole stack. */
	service: string;
}

/** A summary of what happened in a test, such as how long a service took to recover. */
export interface Outcome extends MessageParams {
	how: 'started' | 'updated' | 'gap' | 'rolledBack' | 'keptRunning' | 'cameBack' | 'tookOver';
}

export const outcome = (how: Outcome['how'], facts: Partial<MessageParams>): Outcome => ({
	...withDefaultParams(facts),
	how
});

/** Counts of the simulated requests during a test. */
export interface Visits {
	served: number;
	failed: number;
	/** The test's duration divided into equal intervals. An entry is true if a request failed in that interval. */
	strip: boolean[];
}

export interface Run extends Test {
	outcome: Outcome | undefined;
	findings: DrillFinding[];
	visits: Visits;
	recording: Recording;
	/** Virtual time in the recording at which the test started. */
	from: number;
	/** The machine that the test stopped or powered off. */
	stopped?: string;
}

export interface Report {
	/** The swarm that the drill ran on. `cpus` and `memory` (in GiB) are the maximums over its nodes. */
	swarm: { managers: number; workers: number; cpus: number; memory: number; era: string };
	runs: Run[];
	/** Findings about the stack file itself, which don't belong to a test run. */
	fileFindings: DrillFinding[];
	assumptions: Assumption[];
	/** The tested patches, at most one per service. */
	patches: Patch[];
	/** The stack files with all patches applied, and the findings that remain. Undefined if there are no patches. */
	patched?: { sources: Source[]; findings: DrillFinding[] };
}

/** The state of a running drill. */
export interface Progress {
	/** The results so far. */
	report: Report;
	test: Test;
	/** The expected number of tests. It can shrink, because a service that doesn't start isn't tested further. */
	total: number;
	/** Progress of the current patch trial, whose `number` starts at 1. Undefined until all initial tests have run. */
	trial?: { number: number; ended: number; total: number };
}

/** For each cause, the follow-on findings that it explains. The report omits them for the same service. */
const CONSEQUENCES: Partial<Record<Cause, readonly Cause[]>> = {
	separateCopies: ['volumeStays', 'folderStays'],
	notReplaced: ['onlyOnFailure', 'neverRestarts', 'restartsRunOut'],
	sameFiles: ['exits', 'unhealthy', 'updateFails'],
	volumeStays: ['oneReplica', 'oneNode'],
	folderStays: ['oneReplica', 'oneNode']
};

const follows = (found: DrillFinding, other: DrillFinding): boolean =>
	(found.cause === 'noLeader' && other.cause === 'noLeader' && found.service !== '' && other.service === '') ||
	(found.service === other.service &&
		(other.level === 'error' || found.level === 'warning') &&
		(CONSEQUENCES[other.cause]?.includes(found.cause) ?? false));

/**
 * Returns true if two services have the same validation error. This happens with a shared YAML anchor, or an override
 * file without images.
 */
const repeats = (found: DrillFinding, other: DrillFinding): boolean =>
	found.cause === 'invalid' &&
	other.cause === 'invalid' &&
	found.service !== other.service &&
	(found.line === other.line || [found, other].every(({ detail }) => detail.endsWith('no image specified')));

/**
 * Returns all findings, errors first and then by line. Of duplicates from several test runs, keeps the first with the
 * highest severity.
 */
function allFindingsOf({ fileFindings, runs }: Report): DrillFinding[] {
	const ofRuns = new Map<string, DrillFinding>();
	for (const found of runs.flatMap(({ findings }) => findings)) {
		const { kind, service, cause, name } = found;
		const key = `${kind} ${service} ${cause === 'refusedSysctl' ? name : cause === 'noVolume' || cause === 'localImage'}`;
		if (ofRuns.get(key)?.level !== 'error' && (found.level === 'error' || !ofRuns.has(key))) ofRuns.set(key, found);
	}
	const all = [...ofRuns.values()];
	const ofFile = fileFindings.filter((found, i) => !fileFindings.slice(0, i).some((other) => repeats(found, other)));
	return [...ofFile, ...all]
		.filter((found) => !all.some((other) => follows(found, other)))
		.sort((a, b) => a.level.localeCompare(b.level) || a.line - b.line);
}

export const findingsOf = (report: Report): DrillFinding[] =>
	allFindingsOf(report).filter(({ accepted }) => accepted === undefined);

export const acceptedOf = (report: Report): DrillFinding[] =>
	allFindingsOf(report).filter(({ accepted }) => accepted !== undefined);

/** Returns true if Docker has refused the stack. No test has run then, so the drill fails even if that's only a warning. */
export const isRefusal = ({ kind, cause }: DrillFinding): boolean => kind === 'invalid-file' || cause === 'refused';

export const hasErrors = (findings: readonly DrillFinding[]): boolean =>
	findings.some(({ level }) => level === 'error');
