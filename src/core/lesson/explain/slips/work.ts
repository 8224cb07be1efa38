// What the learner has run in a step, next to what the step expects. All recognisers read this.
import type { CommandView } from '../../../view/cluster.ts';
import { onlyLooks, programsIn } from '../../script/command-effects.ts';
import { fillCommand } from '../../script/placeholders.ts';
import { isSameCommand } from '../../script/same-command.ts';
import type { ProgramFacts } from '../../snapshot/programs.ts';
import { spellingsOf } from '../../snapshot/spellings.ts';
import type { GoalAttempt } from '../attempt.ts';
import { cardsOf, mentions, textOf, type Card } from './cards.ts';

export interface Work extends GoalAttempt {
	cards: readonly Card[];
	/** The programs that have ended on the machines in this step, oldest first. */
	runs: readonly ProgramFacts[];
	/** The learner's command lines in this step, oldest first. */
	commands: readonly CommandView[];
	/** The latest command line that was aimed at the goal. Looking around afterwards doesn't replace it. */
	last: CommandView | undefined;
	/** The program that made `last` fail, unless the step means it to. */
	failure: ProgramFacts | undefined;
}

/** Exit codes after `timeout` and Ctrl-C, which only stop the client from waiting. */
const CUT_SHORT = [124, 130];
const READS_ACTIVITY = /\b(?:ran|runs|printed|successes|programs|commands|requests)\b/;

export const isFailure = (code: number | undefined): boolean => !!code && !CUT_SHORT.includes(code);

export function workIn(attempt: GoalAttempt): Work {
	const { step, check, now, view, since } = attempt;
	const cards = cardsOf(step);
	const runs = now.programs.filter(({ container }) => container === '');
	const commands = view.commands.filter(({ seq, isHistory }) => seq > view.step.seq && !isHistory);
	const isAskedFor = ({ name }: { name: string }): boolean =>
		cards.some((card) => card.name === name) &&
		READS_ACTIVITY.test(check.that) &&
		mentions(check.that, name === 'curl' && !check.that.includes(name) ? 'requests' : name.split(' ').at(-1)!);
	const last = commands.findLast(
		({ at, line }) => at / 1000 >= since && (!onlyLooks(line) || programsIn(line).some(isAskedFor))
	);
	const failed = isFailure(last?.code) ? runsOf(runs, last!).findLast(({ code }) => isFailure(code)) : undefined;
	const isMeant = cards.some(
		({ isMeantToFail, name, machine }) => isMeantToFail && name === failed?.name && machine === failed.machine
	);
	return { ...attempt, cards, runs, commands, last, failure: isMeant ? undefined : failed };
}

const runsOf = (runs: Work['runs'], { machine, at, endedAt }: CommandView): ProgramFacts[] =>
	runs.filter((run) => run.machine === machine && run.started >= at / 1000 && run.ended <= endedAt / 1000);

export const cardsNamed = ({ cards }: Work, name: string): Card[] => cards.filter((card) => card.name === name);

/** Returns the runs of a program that didn't fail. */
export const successesOf = ({ runs }: Work, name: string): ProgramFacts[] =>
	runs.filter((run) => run.name === name && !isFailure(run.code));

/** Returns true if a command line is one of the step's own, on its machine. */
export const isCard = ({ cards, view }: Work, { machine, line }: CommandView): boolean =>
	cards.some((card) => card.machine === machine && isSameCommand(line, fillCommand(card.line, machine, view)));

/** Returns the command line that started a program. */
export const commandOf = ({ commands }: Work, run: ProgramFacts): CommandView | undefined =>
	commands.findLast(({ machine, at }) => machine === run.machine && at / 1000 <= run.started);

/** Returns true if a program hasn't ended yet on some machine. */
export const isUnderWay = ({ now }: Work, name: string): boolean =>
	Object.values(now.machines).some(({ programs }) => programs.includes(name));

/** Returns a docker command's arguments as they were typed, without its options. */
export const operandsOf = (run: ProgramFacts): readonly string[] => spellingsOf(run)?.operands ?? [];

/** Returns the values that a docker command got for an option, in any of its spellings. */
export const flagOf = (run: ProgramFacts, name: string): readonly string[] =>
	spellingsOf(run)?.flags.find(({ names }) => names.includes(name))?.values ?? [];

/** Returns a name from the solution if the page has shown it, and otherwise undefined. */
export const ifTold = ({ secrecy, step }: Work, name: string): string | undefined =>
	secrecy === 'shown' || mentions(textOf(step), name) ? name : undefined;

/** Returns true if the learner can read a card, even if other parts of the step are a puzzle. */
export const isOnPage = ({ step }: Work, { machine, line }: Card): boolean =>
	textOf(step).includes(`${machine}$ ${line}`);

/** Returns a part of the repair, unless the learner has to find the step's commands. */
export const ifShown = <Value>({ secrecy }: Work, value: Value): Value | undefined =>
	secrecy === 'shown' ? value : undefined;

/** Returns `{ [key]: value }`, or nothing if there is no value. */
export const optional = <Key extends string, Value>(key: Key, value: Value | undefined): { [K in Key]?: Value } =>
	value === undefined ? {} : ({ [key]: value } as { [K in Key]: Value });
