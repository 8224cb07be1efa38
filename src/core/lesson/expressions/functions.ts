// Helper functions for goal expressions. They're documented for authors in docs/lessons/functions.md.
import type { Environment } from '@marcbachmann/cel-js';
import { spendSteps } from './limits.ts';
import { hasPrinted } from '../snapshot/program-output.ts';
import { programMatcher } from './program-pattern.ts';
import type { ProgramFacts } from '../snapshot/programs.ts';
import type { ServiceFacts, Snapshot } from '../snapshot/snapshot.ts';
import { spellingsOf } from '../snapshot/spellings.ts';

export interface ExpressionScope extends Snapshot {
	before: Snapshot;
	/**
	 * Called with the remaining seconds when an expression is waiting for time to pass. Return true to treat the wait as
	 * finished.
	 */
	onWait?(seconds: number): boolean;
}

/** A CEL double (number) or int (bigint). */
type Amount = number | bigint;
type Patterns = string | string[];

const UNFINISHED = ['updating', 'paused', 'rollback_started', 'rollback_paused'];
const INTERRUPTED = 130;
/** Seconds without a failed request before `servedFor` starts its countdown. Even a flaky site has shorter streaks. */
const MIN_STREAK_SECONDS = 3;

/**
 * The scope of the expression being evaluated. It's a module variable, because cel-js passes no context to custom
 * functions.
 */
let scope: ExpressionScope;

export function setScope(next: ExpressionScope): void {
	scope = next;
}

const serviceIn = ({ services }: Snapshot, name: string): ServiceFacts | undefined =>
	Object.hasOwn(services, name) ? services[name] : undefined;

function tasksOf(service: string): Snapshot['tasks'] {
	spendSteps(scope.tasks.length);
	return scope.tasks.filter((task) => task.service === service);
}

const running = (service: string, image = ''): Snapshot['tasks'] =>
	tasksOf(service).filter((task) => task.running && task.image.includes(image));

function converged(name: string, replicas?: Amount): boolean {
	const service = serviceIn(scope, name);
	if (!service || UNFINISHED.includes(service.update) || service.outdated > 0) return false;
	if (replicas === undefined ? service.desired === 0 : service.desired !== Number(replicas)) return false;
	return service.running === service.desired;
}

const rolledBack = (name: string): boolean => serviceIn(scope, name)?.update.startsWith('rollback') ?? false;

function sameService(name: string): boolean {
	const id = serviceIn(scope, name)?.id;
	return id !== undefined && id === serviceIn(scope.before, name)?.id;
}

const replaced = (name: string): boolean =>
	converged(name) && !rolledBack(name) && running(name).every(({ created }) => created >= scope.before.time);

// Returns true if the service was updated during this step. An unchanged service ID also counts as evidence, because a
// no-op deploy clears the `completed` status.
const updated = (name: string): boolean =>
	replaced(name) && (serviceIn(scope, name)!.update === 'completed' || sameService(name));

const connected = (one: string, other: string): boolean =>
	serviceIn(scope, one)?.networks.some((network) => serviceIn(scope, other)?.networks.includes(network)) ?? false;

function member(name: string): boolean {
	const machine = scope.machines[name];
	const node = scope.nodes[name];
	return machine?.up === true && machine.swarm === 'active' && node?.state === 'ready' && node.id === machine.node;
}

function everyNode(isTrue: (name: string) => boolean): boolean {
	const names = Object.keys(scope.nodes);
	spendSteps(names.length);
	return names.length > 0 && names.every(isTrue);
}

const allReady = (): boolean =>
	scope.swarm.quorum && scope.swarm.reachable === scope.swarm.managers && everyNode(member);

const answers = (port: Amount): boolean =>
	everyNode((name) => scope.machines[name]?.ports.includes(Number(port)) ?? false);

function serves(name: string, port?: Amount): boolean {
	const ports = serviceIn(scope, name)?.ports.filter((one) => port === undefined || one === Number(port)) ?? [];
	return Object.values(scope.machines).some((machine) => ports.some((one) => machine.ports.includes(one)));
}

function runs(patterns: Patterns, since: Amount = 0): ProgramFacts[] {
	const all = [patterns].flat().map(String);
	spendSteps(scope.programs.length * all.join('').length);
	const tests = all.map(programMatcher);
	return scope.programs.filter((program) => program.started >= since && tests.some((test) => test(program)));
}

const successes = (patterns: Patterns, since?: Amount): ProgramFacts[] =>
	runs(patterns, since).filter(({ code }) => code === 0);

const lastFailed = (patterns: Patterns, since?: Amount): boolean =>
	![0, INTERRUPTED].includes(runs(patterns, since).at(-1)?.code ?? 0);

function printed(which: Patterns | ProgramFacts, text: string, since: Amount = 0): boolean {
	const programs = typeof which === 'string' || Array.isArray(which) ? runs(which) : [which];
	spendSteps(programs.length * text.length);
	return programs.some((program) => program?.started >= since && hasPrinted(program, text));
}

function isOver(secondsLeft: number): boolean {
	return Math.round(secondsLeft * 1000) <= 0 || (scope.onWait?.(secondsLeft) ?? false);
}

const elapsed = (since: Amount, seconds: Amount): boolean => isOver(Number(since) + Number(seconds) - scope.clock);

const runningFor = (name: string, seconds: Amount): boolean =>
	converged(name) && running(name).every(({ since }) => elapsed(since, seconds));

function servedFor(seconds: Amount, site?: string | Amount): boolean {
	const visitors = site === undefined ? scope.visitors : scope.visitors.at[String(site)];
	if (!visitors?.on || visitors.streak < Math.min(MIN_STREAK_SECONDS, Number(seconds))) return false;
	const left = Number(seconds) - Math.min(visitors.streak, scope.clock - scope.before.time);
	// Keep waiting while the page shows an outage, which it does until ten requests in a row have succeeded.
	return isOver(visitors.failing ? Math.max(1, left) : left);
}

/** The functions, keyed by CEL signature. A `?` marks an optional last parameter. */
const FUNCTIONS: Readonly<Record<string, (...values: never[]) => unknown>> = {
	'converged(string, dyn?): bool': converged,
	'updated(string): bool': updated,
	'replaced(string): bool': replaced,
	'rolledBack(string): bool': rolledBack,
	'sameService(string): bool': sameService,
	'mostDown(string): dyn': (name: string) => serviceIn(scope, name)?.mostDown ?? null,
	'tasksOf(string): dyn': tasksOf,
	'running(string, string?): dyn': running,
	'connected(string, string): bool': connected,
	'member(string): bool': member,
	'allReady(): bool': allReady,
	'answers(dyn): bool': answers,
	'serves(string, dyn?): bool': serves,
	'ran(dyn, dyn?): bool': (patterns: Patterns, since?: Amount) => successes(patterns, since).length > 0,
	'lastFailed(dyn, dyn?): bool': lastFailed,
	'printed(dyn, string, dyn?): bool': printed,
	'runs(dyn, dyn?): dyn': runs,
	'successes(dyn, dyn?): dyn': successes,
	'operands(dyn): dyn': (program: ProgramFacts) => spellingsOf(program)?.operands ?? [],
	'servedFor(dyn, dyn?): bool': servedFor,
	'runningFor(string, dyn): bool': runningFor,
	'elapsed(dyn, dyn): bool': elapsed
};

export const FUNCTION_NAMES = Object.keys(FUNCTIONS).map((signature) => signature.replace(/\(.*/, ''));

export function registerFunctions(environment: Environment): void {
	for (const [signature, handler] of Object.entries(FUNCTIONS))
		for (const form of new Set([signature.replace('?', ''), signature.replace(/, \w+\?/, '')]))
			environment.registerFunction(form, handler as (...values: unknown[]) => unknown);
}
