import { usesFiles } from '../../core/lesson/files/start-files.ts';
import { checksOf, formatAction, type Lesson } from '../../core/lesson/lesson-types.ts';
import type { RunResult } from '../../core/world/world.ts';
import { plain } from '../lessons/lint.ts';
import { LessonPlay } from '../lessons/play.ts';
import { InputError } from '../../site/input-error.ts';
import { parseAddress } from './address.ts';
import { beyondApi } from './beyond.ts';
import { connect, type ConnectOptions } from './connect.ts';
import type { Endpoint } from './endpoint.ts';
import type { FaultMaker } from './faults.ts';
import { addressOf, assign, prepare } from './prepare.ts';
import { RealPlay, realWords } from './real-play.ts';

/** The machines to play on, and what may be done to them. */
export interface RealMachines {
	/** Called before each lesson. */
	endpoints(lesson: Lesson): Promise<readonly Endpoint[]>;
	connect?: ConnectOptions;
	faults?: FaultMaker;
	/** Whether the machines may be cleared before a lesson. */
	reset: boolean;
}

/** Something that came out differently. `real` and `simulated` say how. */
export interface Difference {
	step: string;
	/** A goal in plain text, or a command with its prompt. */
	what: string;
	/** The goal's expression; '' for a command. */
	that: string;
	real: string;
	simulated: string;
}

export interface Comparison {
	lesson: string;
	title: string;
	steps: number;
	goals: number;
	/** Goals that the solutions have reached on the real machines, and in the simulation. */
	reached: number;
	simulated: number;
	commands: number;
	seconds: number;
	differences: Difference[];
	/** Goals with a `test`, which needs a copy of the cluster. They don't count among `goals`. */
	untested?: { step: string; what: string }[];
	/** How many goals need each fact that Docker's API doesn't reveal. */
	beyond: Record<string, number>;
	/** Why the lesson couldn't be played to its end; '' if it was. */
	problem: string;
}

const LONGEST_OUTPUT = 400;
/** It says nothing about what happened. */
const CURL_PROGRESS = /^ *(?:% Total|Dload|\d+ .*--:--).*$/gm;

/** Plays the solutions of a lesson on real machines and in the simulation, and compares goals and exit codes. */
export async function compareLesson(
	lesson: Lesson,
	{ endpoints, connect: options = {}, faults, reset }: RealMachines,
	onStep: (step: string) => void = () => {}
): Promise<Comparison> {
	const comparison: Comparison = {
		lesson: lesson.id,
		title: lesson.title,
		steps: lesson.steps.length,
		goals: lesson.steps.flatMap(checksOf).filter(({ test }) => !test).length,
		reached: 0,
		simulated: 0,
		commands: 0,
		seconds: 0,
		differences: [],
		beyond: countBeyond(lesson),
		problem: ''
	};
	const began = Date.now();
	const engines = assign(await endpoints(lesson), lesson.cluster);
	// Otherwise, commands run on this computer, and the files would end up here.
	const here = options.shell ? undefined : engines.find(({ host }) => parseAddress(host).scheme !== 'ssh');
	if (here && usesFiles(lesson))
		throw new InputError(
			`${lesson.id} has files, so it needs a shell on each machine. Use --host ${here.name}=ssh://…`
		);
	// While a command runs, there's nothing to decide.
	const swarm = await connect(engines, { everyMs: 3000, ...options });
	let real: RealPlay | undefined;
	try {
		await prepare(swarm, lesson.cluster, reset);
		const words = new Map<string, string>();
		for (const { name, host } of lesson.cluster.machines) {
			words.set(`${lesson.cluster.network}${host}`, await addressOf(swarm, name));
			words.set(name, swarm.hostname(name));
		}
		real = new RealPlay(lesson, swarm, words, faults);
		await real.files.prepare(reset, (text) => realWords(text, words));
		const simulated = new LessonPlay(lesson);
		for (const index of lesson.steps.keys()) {
			onStep(lesson.steps[index]!.id);
			await compareStep(index, real, simulated, comparison);
		}
	} catch (error) {
		// Docker or the network has failed, which is worth a line in the report, but not the end of all other lessons.
		if (!(error instanceof Error) || error instanceof TypeError) throw error;
		comparison.problem = error.message;
	} finally {
		real?.close();
		swarm.close();
	}
	comparison.seconds = Math.round((Date.now() - began) / 1000);
	return comparison;
}

async function compareStep(
	index: number,
	real: RealPlay,
	simulated: LessonPlay,
	comparison: Comparison
): Promise<void> {
	const step = real.lesson.steps[index]!;
	const add = (difference: Omit<Difference, 'step'>): void => {
		comparison.differences.push({ step: step.id, ...difference });
	};
	await real.enter(index);
	simulated.enter(index);
	const solution = step.solutions[0];
	const before = real.runner.state.steps[index]!.checks.map(({ passed }) => passed);
	const ours = solution ? simulated.attempt(solution) : [];
	const theirs = solution ? await real.attempt(solution) : [];
	simulated.untilDone();
	const { checks } = await real.untilDone();
	comparison.commands += theirs.length;
	for (const [i, played] of theirs.entries())
		if (!isSameEnd(played.result, ours[i]!.result))
			add({
				what: formatAction(played.action),
				that: '',
				real: shown(played.result),
				simulated: shown(ours[i]!.result)
			});
	for (const [i, check] of checksOf(step).entries()) {
		if (check.test) {
			(comparison.untested ??= []).push({ step: step.id, what: plain(check.goal) });
			continue;
		}
		const expected = simulated.runner.state.steps[index]!.checks[i]!;
		const found = checks[i]!;
		comparison.reached += Number(found.passed);
		comparison.simulated += Number(expected.passed);
		const goal = { what: plain(check.goal), that: check.that };
		const why = ({ passed, say }: typeof found): string => (passed ? 'reached' : `not reached. ${plain(say)}`.trim());
		if (found.passed !== expected.passed) add({ ...goal, real: why(found), simulated: why(expected) });
		else if (before[i])
			add({ ...goal, real: 'already reached when the step begins', simulated: 'open until the solution' });
	}
}

function countBeyond({ steps }: Lesson): Record<string, number> {
	const counts: Record<string, number> = {};
	for (const { that } of steps.flatMap(checksOf).filter(({ test }) => !test)) {
		const fact = beyondApi(that)?.fact;
		if (fact !== undefined) counts[fact] = (counts[fact] ?? 0) + 1;
	}
	return counts;
}

/** Programs may choose other codes for the same failure. */
function isSameEnd(a: RunResult, b: RunResult): boolean {
	return (a.code === 0) === (b.code === 0);
}

function shown({ code, stdout, stderr }: RunResult): string {
	const text = (stderr.replace(CURL_PROGRESS, '').trim() || stdout.trim()).replace(/\s*\n\s*/g, ' ↵ ');
	return `exit code ${code}${text && `: ${text.length > LONGEST_OUTPUT ? `${text.slice(0, LONGEST_OUTPUT)}…` : text}`}`;
}

/** Why a lesson can't be played on real engines at all; '' if it can. */
export function whyNotReal({ id, cluster, era, incident }: Lesson): string {
	if (incident) return `${id} is an incident, whose fixes are tested on a copy of the cluster`;
	if (cluster.classic) return `${id} is about standalone Swarm, which needs programs that nobody offers any more`;
	return era.startsWith('1.12') ? `${id} is about Docker ${era}. Today's engines behave differently` : '';
}
