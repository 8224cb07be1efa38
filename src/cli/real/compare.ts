import { usesFiles } from '../../core/lesson/files/start-files.ts';
import { checksOf, solutionOf, formatAction, type Lesson } from '../../core/lesson/lesson-types.ts';
import type { RunResult } from '../../core/world/world.ts';
import { htmlToText } from '../lessons/lint.ts';
import { LessonPlay } from '../lessons/play.ts';
import { InputError } from '../../site/input-error.ts';
import { beyondApi } from './beyond-api.ts';
import { needsSsh } from './needs-ssh.ts';
import { connect, isShellLocal, type ConnectOptions } from './connect.ts';
import type { Endpoint } from './endpoint.ts';
import type { FaultInjector } from './faults.ts';
import { provideImages } from './images.ts';
import { addressOf, assign, prepare } from './prepare.ts';
import { RealPlay, withRealNames } from './real-play.ts';

/** The real machines to run lessons on, and what we may do to them. */
export interface RealMachines {
	/** Returns the engines to use. Called before each lesson. */
	endpoints(lesson: Lesson): Promise<readonly Endpoint[]>;
	connect?: ConnectOptions;
	faults?: FaultInjector;
	/** Receives a transcript of the commands, faults and visitors. */
	log?: (text: string) => void;
	/** True if the machines may be wiped before each lesson. */
	reset: boolean;
}

/** A goal or command whose result differs between the real swarm and the simulation. */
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
	/** The Docker version of the first real machine, such as '28.5'. */
	engine?: string;
	steps: number;
	goals: number;
	/** Number of goals reached on the real machines. `simulated` is the same count for the simulation. */
	reached: number;
	simulated: number;
	commands: number;
	seconds: number;
	differences: Difference[];
	/** Goals that were skipped because their `test` needs a copy of the cluster. They aren't counted in `goals`. */
	untested?: { step: string; what: string }[];
	/** For each kind of data that Docker's API doesn't expose, the number of goals that need it. */
	beyond: Record<string, number>;
	/** The error that stopped the lesson early, or '' if it ran to the end. */
	problem: string;
}

const MAX_OUTPUT_LENGTH = 400;
/** Matches curl's progress meter, which is noise in a report. */
const CURL_PROGRESS = /^ *(?:% Total|Dload|\d+ .*--:--).*$/gm;

/** Runs a lesson's solutions on real machines and in the simulation, and compares goals and exit codes. */
export async function compareLesson(
	lesson: Lesson,
	{ endpoints, connect: options = {}, faults, log, reset }: RealMachines,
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
	for (const engine of engines) if (isShellLocal(engine, options)) checkLocalShell(lesson, engine.name);
	const notInstalled = lesson.cluster.machines.filter(({ installed }) => installed === false).map(({ name }) => name);
	// Poll slowly in the background, because nothing needs fresh state while a command is running.
	const swarm = await connect(engines, { everyMs: 3000, notInstalled, ...options });
	let real: RealPlay | undefined;
	try {
		await prepare(swarm, lesson.cluster, reset);
		const words = new Map<string, string>();
		for (const machine of lesson.cluster.machines) {
			const { name, host } = machine;
			words.set(`${lesson.cluster.network}${host}`, await addressOf(swarm, machine));
			words.set(name, swarm.hostname(name));
		}
		real = new RealPlay(lesson, swarm, words, faults, log);
		await real.files.prepare(reset, (text) => withRealNames(text, words));
		const simulated = new LessonPlay(lesson);
		const withoutImages = new Set(notInstalled);
		for (const index of lesson.steps.keys()) {
			const installed = [...withoutImages].filter((name) => swarm.view.machines.get(name)?.daemon === 'up');
			await provideImages(swarm, lesson.cluster.images ?? [], installed);
			for (const name of installed) withoutImages.delete(name);
			onStep(lesson.steps[index]!.id);
			await compareStep(index, real, simulated, comparison);
		}
	} catch (error) {
		// Report Docker and network errors for this lesson, so that the remaining lessons still run.
		if (!(error instanceof Error) || error instanceof TypeError) throw error;
		comparison.problem = error.message;
	} finally {
		comparison.engine = /^\d+(\.\d+)?/.exec(swarm.view.machines.get(engines[0]!.name)?.era ?? '')?.[0] ?? '';
		real?.close();
		swarm.close();
	}
	comparison.seconds = Math.round((Date.now() - began) / 1000);
	return comparison;
}

/** Throws an InputError if the lesson would change this computer, because it has no shell on the machine. */
function checkLocalShell(lesson: Lesson, machine: string): void {
	const remedy = `Use --host ${machine}=ssh://…`;
	if (usesFiles(lesson)) throw new InputError(`${lesson.id} has files, so it needs a shell on each machine. ${remedy}`);
	for (const action of lesson.steps.flatMap(solutionOf)) {
		if (action.type !== 'command' || action.node !== machine || action.text.startsWith('fault ')) continue;
		if (needsSsh(lesson, action, true))
			throw new InputError(
				`${lesson.id} would run \`${action.text}\` on this computer, instead of ${machine}. ${remedy}`
			);
	}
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
		if (!isSameOutcome(played.result, ours[i]!.result))
			add({
				what: formatAction(played.action),
				that: '',
				real: shown(played.result),
				simulated: shown(ours[i]!.result)
			});
	for (const [i, check] of checksOf(step).entries()) {
		if (check.test) {
			(comparison.untested ??= []).push({ step: step.id, what: htmlToText(check.goal) });
			continue;
		}
		const expected = simulated.runner.state.steps[index]!.checks[i]!;
		const found = checks[i]!;
		comparison.reached += Number(found.passed);
		comparison.simulated += Number(expected.passed);
		const goal = { what: htmlToText(check.goal), that: check.that };
		const why = ({ passed, say }: typeof found): string =>
			passed ? 'reached' : `not reached. ${htmlToText(say)}`.trim();
		if (found.passed !== expected.passed) add({ ...goal, real: why(found), simulated: why(expected) });
		else if (before[i])
			add({ ...goal, real: 'already reached when the step begins', simulated: 'open until the solution' });
	}
}

function countBeyond({ steps }: Lesson): Record<string, number> {
	const counts: Record<string, number> = {};
	for (const check of steps.flatMap(checksOf).filter(({ test }) => !test)) {
		const fact = beyondApi(check);
		if (fact !== undefined) counts[fact] = (counts[fact] ?? 0) + 1;
	}
	return counts;
}

/** True if both commands succeeded or both failed. The exact exit codes may differ. */
function isSameOutcome(a: RunResult, b: RunResult): boolean {
	return (a.code === 0) === (b.code === 0);
}

function shown({ code, stdout, stderr }: RunResult): string {
	const text = (stderr.replace(CURL_PROGRESS, '').trim() || stdout.trim()).replace(/(?<!\s)[^\S\n]*\n\s*/g, ' ↵ ');
	return `exit code ${code}${text && `: ${text.length > MAX_OUTPUT_LENGTH ? `${text.slice(0, MAX_OUTPUT_LENGTH)}…` : text}`}`;
}

/** Returns the reason why a lesson can't run on real engines, or '' if it can. */
export function whyNotReal({ id, cluster, era, incident }: Lesson): string {
	if (incident) return `${id} is an incident, whose fixes are tested on a copy of the cluster`;
	if (cluster.classic) return `${id} is about standalone Swarm, which needs programs that nobody offers any more`;
	return era.startsWith('1.12') ? `${id} is about Docker ${era}. Today's engines behave differently` : '';
}
