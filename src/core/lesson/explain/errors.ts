// Quotes the error of a failed attempt, and decides whether an author's note explains it.
import { screenText } from '../export/screen-text.ts';
import { holds, type CheckResult } from '../expressions/evaluate.ts';
import type { StepState } from '../run/runner.ts';
import { outputOf, saveOutput } from '../snapshot/program-output.ts';
import type { ProgramFacts } from '../snapshot/programs.ts';
import type { Observation } from './observation.ts';
import { isFailure, type Work } from './work.ts';

/** Matches the lines that come with an error, but don't say what it is: pointers to help, warnings and progress. */
const NOISE =
	/^(?:(?:Run|See|Try) '.*help|curl: try '|Since --detach|In a future release|Ignoring |WARN|overall progress|verify: |\d+\/\d+: |#\d+ |-+$|$)/;
const SOUNDS_LIKE_ERROR = /error(?!s,)|fail|invalid|unknown|denied|refused|cannot|can't|could not|no such|not found/i;
/** Matches what Docker's layers put in front of every error. */
const BOILERPLATE = /(?:docker: )?Error response from daemon: |rpc error: code = \w+ desc = /g;

/** Returns the line of a program's output that says why it has failed. */
export function errorLine(output: string): string | undefined {
	const [beforeUsage = ''] = screenText(output.slice(-4000)).split(/^ *usage:/im);
	const lines = beforeUsage.split('\n').flatMap((line) => (NOISE.test(line.trim()) ? [] : line.trim()));
	const at = lines.findLastIndex((line) => SOUNDS_LIKE_ERROR.test(line));
	// A program can still explain its error afterwards, as Docker does after "error(s):".
	const quoted = at < 0 ? lines.slice(-1) : lines.slice(at, lines[at]!.endsWith(':') ? at + 2 : at + 1);
	return quoted.join(' ').replace(BOILERPLATE, '') || undefined;
}

export function commandFailed({ failed, failure }: Work): (Observation & { kind: 'failed' }) | undefined {
	if (!failed) return undefined;
	const error = errorLine(outputOf(failure ?? failed) ?? '');
	return {
		kind: 'failed',
		code: (failure ?? failed).code!,
		...(failure && { program: failure.name }),
		...(error && { error })
	};
}

/** Describes a request that got no answer, unless its client has printed an error. */
export function requestFailed(work: Work): Observation | undefined {
	if (!work.unanswered || commandFailed(work)?.error) return undefined;
	const { host, hops, url } = work.unanswered;
	const port = hops[0]!.port || Number(/:(\d+)/.exec(url)?.[1] ?? 80);
	return { kind: 'request', via: host, port, status: 0, task: '' };
}

const notes = new WeakMap<StepState, { key: string; at: number }>();

/** Returns the virtual time since which a goal's present note has applied, or -1 if that's unknown. */
export function trackNote(state: StepState, goal: number, now: number): number {
	const [key, last] = [`${goal} ${state.checks[goal]!.note}`, notes.get(state)];
	if (last?.key !== key) notes.set(state, { key, at: last ? now : -1 });
	return notes.get(state)!.at;
}

/**
 * Returns true if the goal's note is about the failed attempt. Either that has changed the cluster, and the note began to
 * apply meanwhile. Or this failure alone makes the note's `when` true, and a success in its place wouldn't.
 */
export function explainsError(work: Work, { note, say }: CheckResult, noteAt: number): boolean {
	const { check, now, before, failed, failure, unanswered } = work;
	const when = check.else[note ?? -1]?.when;
	if (when === undefined || say === '') return false;
	if (failed?.hasWritten && noteAt > failed.at && noteAt < failed.endedAt) return true;
	const programs = now.programs.filter(({ code, container }) => !isFailure(code) || container !== '');
	const requests = now.requests.filter(({ ok }) => ok);
	const holdsWith = (runs: ProgramFacts[], sent: typeof requests): boolean =>
		holds(when, { ...now, programs: [...programs, ...runs], requests: [...requests, ...sent] }, before);
	const lost = now.requests.filter(
		({ ok, time }) => !ok && unanswered && time >= (unanswered.t - unanswered.ms) / 1000
	);
	const success = failure ? [{ ...failure, code: 0 }] : [];
	for (const run of success) saveOutput(run, '');
	const answered = lost.map((request) => ({ ...request, ok: true }));
	return holdsWith(failure ? [failure] : [], lost) && !holdsWith([], []) && !holdsWith(success, answered);
}
