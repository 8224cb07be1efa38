// Works out what a step is about, from the names in its goals and commands and from the solution's own run.
import { factKey, isOneOf, OUTAGES, type Fact } from '../../view/diagnosis/problem.ts';
import { needsManager } from '../../view/needs-manager.ts';
import { fullPath, HOME } from '../../world/file-inputs.ts';
import { callsFunction, readsField, readsOf, type Reader } from '../expressions/reads.ts';
import { actionsOf, checksOf, formatAction, type Lesson, type Step } from '../lesson-types.ts';
import type { StepRun } from './solution-run.ts';

const PLACES = ['services.*.on', 'tasks.*.node', 'requests.*.node', 'nodes.*.availability', 'nodes.*.labels'];

const readsAllNodes = (goal: Reader): boolean =>
	callsFunction(goal, 'allReady', 'answers') || readsField(goal, 'nodes.[]', 'machines.[]');
const literalsOf = (step: Step): string[] => checksOf(step).flatMap((goal) => readsOf(goal).literals);
const hasName = (texts: readonly string[], name: string): boolean =>
	name !== '' && texts.some((text) => text.split(name.includes('.') ? /[^\w.-]+/ : /[^\w-]+/).includes(name));

/** Returns true if a step's goals name a machine or another object. */
export const isInGoals = (step: Step, name: string): boolean => hasName(literalsOf(step), name);

/**
 * Returns true if a fact is about something that a step's goals, commands or requests involve.
 * @param run the step's run, if it's known
 */
export function isAbout(lesson: Lesson, index: number, fact: Fact, run: StepRun | undefined): boolean {
	const step = lesson.steps[index]!;
	const [goals, programs] = [checksOf(step), step.uses?.programs ?? []];
	const scripts = lesson.cluster.files?.filter(({ path }) => programs.includes(path.split('/').at(-1)!)) ?? [];
	const source = [...literalsOf(step), ...actionsOf(step).map(formatAction), ...scripts.map(({ text }) => text)];
	const uses = (name = ''): boolean => hasName(source, name) || !!run?.requested.includes(name);
	const { kind, name, detail = '' } = fact;
	if (isOneOf([...OUTAGES, 'isolated', 'joining'], fact)) return uses(name) || goals.some(readsAllNodes);
	switch (kind) {
		case 'noLeader':
			if (goals.some((goal) => readsField(goal, 'services', 'nodes', 'swarm'))) return true;
			return programs.some((one) => needsManager(one) || one === 'docker swarm join');
		case 'noFile': {
			const folders = lesson.steps.flatMap((one) => one.uses?.folders ?? []);
			const paths = source.flatMap((text) => text.split(/[^\w./~-]+/));
			return [HOME, ...folders].some((folder) => paths.some((path) => fullPath(path, fullPath(folder)) === name));
		}
		case 'drained':
		case 'paused':
			return goals.some((goal) => readsField(goal, ...PLACES)) && (isInGoals(step, name) || goals.some(readsAllNodes));
		case 'unlabelled':
			return isInGoals(step, detail.split('=')[0]!);
		case 'detached':
		case 'unpublished':
			return uses(name) && uses(detail);
		case 'noStack':
			return uses(name) || uses(detail);
		case 'request':
			return uses(detail);
		case 'containerPaused':
			return uses(name.split('.')[0]);
		// These only matter through a symptom, because most of what a machine does still works.
		case 'blocked':
		case 'cut':
		case 'diskFull':
			return false;
		default:
			return uses(name);
	}
}

/** Returns the key under which a `StepRun` lists the object that a fact reports as lost. */
export const lossKey = (fact: Fact): string =>
	factKey(fact.kind === 'noStack' ? { kind: 'noService', name: fact.detail! } : fact);

/** Returns true if the step deploys the stack that a lost object belongs to, which creates it again. */
const redeploys = ({ uses }: Step, { kind, name }: Fact): boolean =>
	!['noFile', 'noContainer', 'left'].includes(kind) && !!uses?.stacks?.some((one) => `${name}_`.startsWith(`${one}_`));

/** Returns true if a step from `from` on needs a lost object, before the lesson itself removes or recreates it. */
export function isNeededLater(lesson: Lesson, runs: readonly StepRun[], fact: Fact, from: number): boolean {
	const key = lossKey(fact);
	for (let index = from; index < runs.length; index++) {
		const run = runs[index]!;
		if (!run.atStart.includes(key) || run.faults.includes(key) || redeploys(lesson.steps[index]!, fact)) return false;
		if (isAbout(lesson, index, fact, run)) return true;
	}
	return false;
}
