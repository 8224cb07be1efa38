// Tries on copies of a sandbox which input each problem began with. Lessons use `blame-trial.ts` instead, because they
// also know what the learner is trying to do.
import { diagnose } from '../../view/diagnosis/diagnose.ts';
import { chainKey, factKey, type Fact, type Problem, type UserInput } from '../../view/diagnosis/problem.ts';
import { firstRunningMachine } from '../../view/running.ts';
import type { Play } from '../run/player.ts';
import { replay, type TestWorld, type WorldCopier } from '../run/test-alone.ts';
import { MAX_SUSPECTS } from './blame-trial.ts';
import { readFiles, saveAgain, writtenSince } from './own-files.ts';
import { lastUndoableAction, rewoundTo } from './undoable-action.ts';

/** How long a copy runs on for a problem to show, in virtual ms. */
const EFFECT_MS = 40_000;

/**
 * Returns the problems, each with its input only if the symptom began there. If several inputs add up to a symptom, that
 * is the newest one without which none of its problems arises.
 * @param present the learner's cluster, which is only read
 */
export function* tryCauses(
	problems: readonly Problem[],
	present: Pick<TestWorld['machines'], 'cluster' | 'recording' | 'readFile' | 'writeFile' | 'fileChanges'>,
	copyWorld: WorldCopier
): Play<Problem[]> {
	const recording = present.recording();
	const { commands, visitors } = present.cluster;
	const guilty = new Set<Problem>();
	for (const symptom of new Set(problems.map(({ chain }) => factKey(chain[0]!)))) {
		const group = problems.filter(({ chain }) => factKey(chain[0]!) === symptom);
		const keys = group.map(({ chain }) => chainKey(chain));
		const suspects = group.filter(suspectOf).sort((a, b) => suspectOf(b)!.seq - suspectOf(a)!.seq);
		for (const problem of suspects.slice(0, MAX_SUSPECTS)) {
			const action = lastUndoableAction(recording, commands, suspectOf(problem)!.t);
			if (!action) continue;
			const files = yield* readFiles(writtenSince(action.t, present.fileChanges()), present);
			const copy = yield* replay(rewoundTo(recording, action), copyWorld);
			yield* saveAgain(files, copy.machines);
			yield* showSymptom(problem.chain[0]!, copy, visitors.has(problem.chain[0]!.name));
			if (diagnose(copy.machines.cluster, copy.machines.events).some(({ chain }) => keys.includes(chainKey(chain))))
				continue;
			guilty.add(problem);
			break;
		}
	}
	return problems.map((one) => (guilty.has(one) ? one : { chain: one.chain, input: undefined }));
}

const suspectOf = ({ trigger, input }: Problem): UserInput | undefined => trigger ?? input;

/** Lets time pass, and repeats the request if that's what has failed. */
function* showSymptom({ kind, name }: Fact, { machines }: TestWorld, isVisitors: boolean): Play {
	yield* machines.wait(EFFECT_MS);
	const node = firstRunningMachine(machines.cluster.machines);
	if (kind !== 'request' || node === undefined) return;
	const address = `'${name.replaceAll("'", '')}'`;
	yield* machines.run({ node, text: isVisitors ? `visitors ${address}; sleep 15` : `curl -m 5 ${address}` });
}
