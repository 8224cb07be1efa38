// What the learner has done in a step, and how their latest attempt has ended. All recognisers read this.
import type { CommandView } from '../../view/cluster.ts';
import type { JourneyView } from '../../view/reducers/journeys.ts';
import { matchesProgram } from '../expressions/program-pattern.ts';
import { readsField, readsOf } from '../expressions/reads.ts';
import { checksOf } from '../lesson-types.ts';
import { secrecyOf } from '../puzzle.ts';
import type { LessonRunner } from '../run/runner.ts';
import { onlyLooks, programsIn } from '../script/command-effects.ts';
import { fillCommand } from '../script/placeholders.ts';
import { isSameCommand } from '../script/same-command.ts';
import { outputOf } from '../snapshot/program-output.ts';
import type { ProgramFacts } from '../snapshot/programs.ts';
import { spellingsOf } from '../snapshot/spellings.ts';
import type { Disks, GoalAttempt } from './attempt.ts';
import { cardsOf, isInText, mentions, type Card } from './cards.ts';
import { PROGRAM_FUNCTIONS } from './facts/looks.ts';

export interface Work extends GoalAttempt, Disks {
	cards: readonly Card[];
	/** The programs that have ended on the machines in this step, oldest first. */
	runs: readonly ProgramFacts[];
	/** The learner's command lines in this step, oldest first. */
	commands: readonly CommandView[];
	/** True if the learner has done more than look around since the goal appeared. */
	isTried: boolean;
	/** The latest attempt, if it's a command line. Looking around afterwards doesn't replace it. */
	last?: CommandView | undefined;
	/** The latest attempt, if it's a command line that has failed, and the step doesn't mean it to. */
	failed?: CommandView | undefined;
	/** The program that made `failed` fail. It's missing if the error is the shell's own. */
	failure?: ProgramFacts | undefined;
	/** The latest attempt's request, if the goal is about requests and this one got no answer. */
	unanswered?: JourneyView | undefined;
}

/** Exit codes after `timeout`, Ctrl-C and a power cut, which only stop the client from waiting. */
const CUT_SHORT = [124, 130, 137];
const NO_DISKS: Disks = { readFile: () => undefined, fileChanges: () => [] };

export const isFailure = (code: number | undefined): boolean => !!code && !CUT_SHORT.includes(code);

export function workIn(runner: LessonRunner, goal: number, disks = NO_DISKS): Work {
	const { lesson, step, view } = runner;
	const { checks, enteredAt, editedAt = -1 } = runner.state.steps[runner.state.current]!;
	const { now, before } = runner.snapshots();
	const check = checksOf(step)[goal]!;
	// What the learner did before the goal's part of the step appeared wasn't aimed at it.
	const opened = (step.gates ?? []).map(({ awaited: one }) =>
		one.type === 'goal' && one.index < goal ? checks[one.index]!.at : 0
	);
	const since = Math.max(enteredAt, ...opened.map((at) => at ?? 0));
	const commands = view.commands.filter(({ seq, isHistory }) => seq > view.step.seq && !isHistory);
	const aimed = commands.filter(({ at }) => at >= since);
	const wantsRequest = readsField(check, 'requests');
	const sent = view.journeys.recent.filter(({ count, t, ms }) => wantsRequest && count > 0 && t - ms >= since);
	const browsed = sent.findLast(({ by }) => by === 'browser');
	const work: Work = {
		...{ lesson, step, check, now, before, view, commands, since: since / 1000, secrecy: secrecyOf(lesson, step) },
		readFile: (machine, path) => disks.readFile(machine, path),
		fileChanges: () => disks.fileChanges(),
		cards: cardsOf(step),
		runs: now.programs.filter(({ container }) => container === ''),
		isTried: editedAt >= since || !!browsed || aimed.some((one) => one.hasWritten ?? one.hasActed ?? one.code)
	};
	const hasTicked = (from: number, to = Infinity): boolean => checks.some(({ at = -1 }) => at >= from && at <= to);
	const patterns = readsOf(check).calls.flatMap(([name, first = '']) =>
		PROGRAM_FUNCTIONS.includes(name!) ? first : []
	);
	const isAskedFor = (command: CommandView): boolean =>
		(wantsRequest && !!command.hasActed) ||
		runsOf(work, command).some((run) => patterns.some((pattern) => matchesProgram(run, pattern)));
	const attempt = aimed.findLast((command) => !onlyLooks(command.line) || isAskedFor(command));
	// A card that only looks counts if it fails, unless the attempt before it has an error of its own.
	const card = aimed.slice(-1).find((one) => isFailure(one.code) && !isFailure(attempt?.code) && isCard(work, one));
	const last = card ?? attempt;
	if (browsed && browsed.t - browsed.ms >= Math.max(last?.at ?? 0, editedAt))
		// The Browser's `localhost` is the learner's own computer, so such a request says nothing about the swarm.
		return browsed.status > 0 || browsed.host === 'localhost' || hasTicked(browsed.t - browsed.ms)
			? work
			: { ...work, unanswered: browsed };
	if (!last || (last.code !== undefined && editedAt > last.at && editedAt >= last.endedAt)) return work;
	// A line that ends in `&` succeeds at once, whatever becomes of its program.
	const jobs = /&\s*$/.test(last.line) ? programsIn(last.line).map(({ name }) => name) : [];
	const job = runsOf(work, { ...last, code: undefined }).find(({ name }) => jobs.includes(name));
	if (job && isFailure(job.code) && job.code < 128) return { ...work, last, failed: last, failure: job };
	if (
		!isFailure(last.code) ||
		hasTicked(Math.min(last.at + 1, last.endedAt), last.endedAt) ||
		isMeantToFail(work, last)
	)
		return { ...work, last };
	const failures = runsOf(work, last).filter(({ code }) => isFailure(code));
	// In `curl -s … | grep …`, both fail. The shell's own error wins if the line has its exit code from there.
	const isShells = outputOf(last) !== undefined && failures.at(-1)?.code !== last.code;
	const failure = isShells ? undefined : (failures.findLast((run) => outputOf(run)) ?? failures[0]);
	const unanswered = sent.findLast(
		({ by, failedAt, seq }) => by === 'command' && failedAt !== undefined && seq > last.seq
	);
	return { ...work, last, failed: last, failure, unanswered };
}

const runsOf = ({ runs }: Work, { machine, at, code, endedAt }: CommandView): ProgramFacts[] =>
	runs.filter(
		(run) => run.machine === machine && run.started >= at / 1000 && (code === undefined || run.ended <= endedAt / 1000)
	);

const isLineOf = ({ view }: Work, card: Card, { machine, line }: CommandView): boolean =>
	card.machine === machine && isSameCommand(line, fillCommand(card.line, machine, view));

/** Returns true if a command line is one of the step's own, on its machine. */
export const isCard = (work: Work, command: CommandView): boolean =>
	work.cards.some((card) => isLineOf(work, card, command));

/** If the solution runs a failing card again, after a repair, only the first run is meant to fail. */
function isMeantToFail(work: Work, command: CommandView): boolean {
	const [card, ...others] = work.cards.filter((one) => one.isMeantToFail && isLineOf(work, one, command));
	if (!card) return false;
	return (
		!others.some(({ name }) => name === card.name) || work.commands.find((one) => isLineOf(work, card, one)) === command
	);
}

export const cardsNamed = ({ cards }: Work, name: string): Card[] => cards.filter((card) => card.name === name);

/** Returns the runs of a program that didn't fail. */
export const successesOf = ({ runs }: Work, name: string): ProgramFacts[] =>
	runs.filter((run) => run.name === name && !isFailure(run.code));

/** Returns true if a program hasn't ended yet on some machine. */
export const isUnderWay = ({ now }: Work, name: string): boolean =>
	Object.values(now.machines).some(({ programs }) => programs.includes(name));

/** Returns a docker command's arguments as they were typed, without its options. */
export const operandsOf = (run: ProgramFacts): readonly string[] => spellingsOf(run)?.operands ?? [];

/** Returns the values that a docker command got for an option, in any of its spellings. */
export const flagOf = (run: ProgramFacts, name: string): readonly string[] =>
	spellingsOf(run)?.flags.find(({ names }) => names.includes(name))?.values ?? [];

/** Returns true if the open goal has a name, also as a word of a pattern. */
export const isInGoal = ({ check }: Work, name: string): boolean =>
	readsOf(check).literals.some((one) => mentions(one, name));

/** Returns a name from the solution if the page has shown it, and otherwise undefined. */
export const ifTold = ({ secrecy, step }: Work, name: string): string | undefined =>
	secrecy === 'shown' || isInText(step, name) ? name : undefined;

/** Returns a part of the repair, unless the learner has to find the step's commands. */
export const ifShown = <Value>({ secrecy }: Work, value: Value): Value | undefined =>
	secrecy === 'shown' ? value : undefined;
