// Decides what a lesson's step puts beside the rows.
import { checksOf, type Prediction, type Step } from '../../../core/lesson/lesson-types.ts';
import type { PredictionResult } from '../../../core/lesson/questions/prediction-result.ts';
import type { StepState } from '../../../core/lesson/run/runner.ts';
import type { ClusterView } from '../../../core/view/cluster.ts';
import { sideIndexOf } from '../../../core/view/sides.ts';
import { standingOf, type Standing } from '../../../core/view/lifetime.ts';
import { isWanted } from '../../../core/view/task-states.ts';
import type { ClusterTexts } from '../../../languages/en/cluster.ts';
import type { DrawnShape, Margin, Pointer } from '../diagrams/play/play.ts';

/** A prediction by pointing that the learner has reached. Without a `guess`, it's open. */
export interface Asked {
	question: Prediction;
	guess: number | undefined;
	result: PredictionResult | undefined;
}

export const EMPTY_MARGIN: Margin = { heading: '', pointers: new Map(), replicas: new Map(), shapes: [] };

const marginBlocksOf = ({ blocks }: Step): Step['blocks'] =>
	blocks.filter((block) => (block.type === 'predict' && block.point) || (block.type === 'check' && block.check.draw));

export const usesMargin = (step: Step): boolean => marginBlocksOf(step).length > 0;

/** Returns true if a step's margin is only for the answer to one question, whose choices are the tasks themselves. */
export function onlyAsksForReplica(step: Step): boolean {
	const [first, ...rest] = marginBlocksOf(step);
	return rest.length === 0 && first?.type === 'predict' && first.point?.at === 'replica';
}

/** @param goals the indexes of the goals that the learner can see */
export function drawnShapesOf(step: Step, goals: readonly number[], state: StepState | undefined): DrawnShape[] {
	return goals.flatMap((index) => {
		const counts = state?.checks[index]?.counts;
		return counts ? checksOf(step)[index]!.draw!.map((shape, i) => ({ ...shape, present: counts[i]! })) : [];
	});
}

/** The reasons for a result end once the picture shows something else than that result. */
export function standingOfReasons({ question, result }: Asked, cluster: ClusterView, now: number): Standing {
	if (result?.at === undefined) return 'fresh';
	const { at, targets, service } = question.point!;
	const [name] = targets[result.came[0] ?? -1] ?? [];
	const holds = {
		side: () => cluster.partition.length > 0,
		replica: () =>
			cluster.requests.findLast((one) => one.stage === 'answered' && one.service === service)?.task === name,
		node() {
			const { tasks, services } = cluster.bestStore() ?? {};
			return [...(tasks?.values() ?? [])].some(
				(task) =>
					isWanted(task) &&
					services!.get(task.serviceId)?.name === service &&
					cluster.machineOfNode(task.nodeId) === name
			);
		}
	}[at];
	// A result has no event of its own, so its time tells whether the last action came before it.
	const { action } = cluster;
	const seq = action && action.t > result.at ? action.seq - 1 : Infinity;
	return standingOf({ t: result.at, seq }, cluster, now, { holds: name === undefined || holds() });
}

/** @param age how long ago the result came, if it isn't fresh */
export function questionMargin(
	{ question, guess, result }: Asked,
	cluster: ClusterView,
	texts: ClusterTexts,
	age?: string
): Margin {
	const { at, targets } = question.point!;
	const t = texts.play;
	if (guess === undefined && at === 'replica')
		return { ...EMPTY_MARGIN, replicas: new Map(targets.map(([name], index) => [name!, index])) };
	const tasks = [...(cluster.bestStore()?.tasks.values() ?? [])];
	const machinesOf = (names: string[]): string[] =>
		at === 'replica' ? [cluster.machineOfNode(tasks.findLast(({ name }) => name === names[0])?.nodeId ?? '')] : names;

	function pointerOf(names: string[], index: number, machine: string): Pointer | undefined {
		const name = names.join(texts.comma);
		const others = names.filter((one) => one !== machine);
		if (guess === undefined)
			return {
				is: 'choice',
				index,
				name: at === 'side' && others.length > 0 ? t.sideOf(machine, others) : name,
				label: at === 'side' ? t.side(sideIndexOf(names, targets, [...cluster.machines.keys()])) : t.here
			};
		const [isGuess, isRight] = [index === guess, result?.came.includes(index)];
		const found = result ? reasonFor(index, question, result, texts) : isGuess ? t.guess : [];
		const wordings = at === 'replica' ? [...found.map((one) => t.about(name, one)), name] : found;
		const hasTick = isRight === true && (at === 'side' || !result?.reasons || index === result.came[0]);
		const tone = hasTick ? 'good' : isGuess ? 'ink' : 'quiet';
		return found.length > 0 ? { is: 'words', wordings, tone, isRight, isGuess, hasTick } : undefined;
	}

	// A row with several replicas speaks about the one that matters most.
	const rank = (index: number): number => (index === result?.came[0] ? 0 : index === guess ? 1 : 2);
	const pointers = new Map<string, Pointer>();
	for (const index of [...targets.keys()].sort((a, b) => rank(a) - rank(b))) {
		for (const machine of machinesOf(targets[index]!)) {
			const pointer = pointerOf(targets[index]!, index, machine);
			if (pointer && !pointers.has(machine)) pointers.set(machine, pointer);
		}
	}
	const task = result?.reasons?.at === 'node' ? result.reasons.task : undefined;
	const why = task ? t.placing(task) : [t.why(age), ...(age ? [age] : []), t.why()];
	const [heading = '', ...shorter] = guess === undefined ? [t.pick] : result ? why : [];
	const [machine] = targets[result?.came[0] ?? -1] ?? [];
	const isExplained = guess !== undefined && task && machine;
	return { ...EMPTY_MARGIN, heading, shorter, pointers, ...(isExplained && { task: { name: task, machine } }) };
}

/** Returns why a choice came true or didn't, longest first. */
function reasonFor(
	index: number,
	{ point }: Prediction,
	{ came, reasons }: PredictionResult,
	texts: ClusterTexts
): string[] {
	const t = texts.play;
	if (!reasons) return came.includes(index) ? t.happened : [];
	if (reasons.at === 'replica') return t.turn[reasons.turns[index]!];
	if (reasons.at === 'side') return t.managers(reasons.managers[index]!, reasons.of);
	const finding = reasons.findings[index];
	if (!finding) return [texts.machine.notInSwarm];
	const wordings = texts.replicas.verdict(finding, reasons.choice, point!.service).map(t.past);
	return came.indexOf(index) > 0 ? t.tied(wordings) : wordings;
}
