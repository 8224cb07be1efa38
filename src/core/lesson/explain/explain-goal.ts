// Picks what the worker says about an open goal, by trying its rules in the order of `guide/ranking.ts`. Start here.
import type { CommandView } from '../../view/cluster.ts';
import type { CheckResult } from '../expressions/evaluate.ts';
import { ERROR_RULES, SLIP_RULES } from '../guide/ranking.ts';
import type { LessonRunner } from '../run/runner.ts';
import { onlyLooks } from '../script/command-effects.ts';
import type { Disks } from './attempt.ts';
import { explainsError, trackNote } from './errors.ts';
import { goalFacts, ruleOf } from './goal-facts.ts';
import type { GoalFact } from './goal-fact.ts';
import type { Observation } from './observation.ts';
import { RECOGNISERS } from './slips.ts';
import { workIn, type Work } from './work.ts';

export { onlyLooks };

/** Replaces these fields of the goal's state. A field that's set to undefined is cleared. */
export type Explanation = {
	[Key in 'found' | 'rule' | 'keepsNote' | 'falsePart' | 'noteKind' | 'waitsUntil']?: CheckResult[Key] | undefined;
};

/** Explains a goal of the runner's current step. Says nothing until the learner has tried to reach it. */
export function explainGoal(runner: LessonRunner, goal: number, disks?: Disks): Explanation {
	const state = runner.state.steps[runner.state.current]!;
	const { note, say, noteKind, waitsUntil } = state.checks[goal]!;
	// A goal that has exceeded a limit says so without a note. Each of its parts would run into the limit again.
	if (say !== '' && note === undefined) return {};
	const noteAt = trackNote(state, goal, runner.sim.now);
	// This runs after every event that matters to a goal, such as each visit, so skip the work in an untouched step.
	if (!state.tried && (runner.view.commands.at(-1)?.at ?? -1) < state.enteredAt) return {};
	const work = workIn(runner, goal, disks);
	const isRepeated = (state.attempts ?? 0) >= 2 && (note === undefined || say !== '');
	const beside = (found?: Observation): Explanation => {
		const falsePart = isRepeated ? goalFacts(work).find((fact) => addsTo(found, fact, work)) : undefined;
		return falsePart ? { falsePart } : {};
	};
	const firstOf = (rules: readonly (keyof typeof RECOGNISERS)[]): Explanation | undefined => {
		for (const rule of rules) {
			const found = RECOGNISERS[rule](work);
			if (found)
				return { found, rule, noteKind: 'removes' in found && found.removes ? 'removes' : undefined, ...beside(found) };
		}
		return undefined;
	};
	if (work.failed || work.unanswered) {
		if (explainsError(work, state.checks[goal]!, noteAt)) return { rule: 'noteOnError', ...beside() };
		// A request changes nothing, so a note about the cluster still holds, and may say why it has failed.
		if (
			isRequest(work) &&
			say !== '' &&
			work.check.else[note!]?.when &&
			noteKind !== 'waiting' &&
			noteKind !== 'restart'
		)
			return { ...firstOf(['requestFailed', 'commandFailed']), keepsNote: true, noteKind, waitsUntil: undefined };
		return { ...firstOf(ERROR_RULES.filter((rule) => rule !== 'noteOnError')), waitsUntil: undefined };
	}
	if (note !== undefined) return beside();
	if (waitsUntil || (!work.isTried && work.commands.length === 0)) return {};
	return firstOf(SLIP_RULES) ?? bestFact(work);
}

const isRequest = ({ failed, view }: Work): boolean =>
	!failed ||
	onlyLooks(failed.line) ||
	(!failed.hasWritten && view.journeys.recent.some(({ by, seq }) => by === 'command' && seq > failed.seq));

function bestFact(work: Work): Explanation {
	const facts = goalFacts(work);
	const [found] = facts;
	if (!found) return {};
	const rule = ruleOf(found);
	if (rule === 'waiting') return { found, rule, noteKind: 'waiting' };
	// Looking around is no attempt, unless the goal asks for it.
	const hasLooked = facts.some((one) => one.kind === 'program' && one.is !== 'unrun');
	if (!(work.isTried || hasLooked) || !isLasting(found, work)) return {};
	const removes = found.kind === 'present' || ('repair' in found && found.repair?.by === 'recreating');
	return { found, rule, ...(removes && { noteKind: 'removes' }) };
}

/** Returns true if a fact is worth reading beside another message. */
function addsTo(found: Observation | undefined, fact: GoalFact, work: Work): boolean {
	const isImplied =
		JSON.stringify(fact) === JSON.stringify(found) ||
		(ruleOf(fact) === 'undeployedFile' &&
			(found?.kind === 'notDeployed' || work.failure?.name === 'docker stack deploy')) ||
		(ruleOf(fact) === 'look' && (work.failed ?? work.unanswered) !== undefined);
	return !isImplied && ruleOf(fact) !== 'waiting' && isLasting(fact, work);
}

/** How long a command may take to show that it changes something, in virtual ms. */
const START_MS = 1000;

const isAtWork = ({ code, hasWritten, hasActed, at }: CommandView, now: number): boolean =>
	code === undefined && (hasWritten ?? hasActed ?? now - at < START_MS);

/** Returns false for a fact that a running command may still put right. */
const isLasting = (fact: GoalFact, { commands, view }: Work): boolean =>
	!commands.slice(-1).some((command) => isAtWork(command, view.now)) ||
	['tasks', 'noImage', 'setting', 'settings', 'item', 'variable', 'target'].includes(fact.kind) ||
	(fact.kind === 'replicas' && fact.has > 0) ||
	(fact.kind === 'update' && fact.is === 'paused');
