import type { Fence } from './fence.ts';
import type { Step } from '../lesson-types.ts';
import { checkedExpression } from '../expressions/read-expression.ts';

/** What has to happen before the rest of a step is shown. */
export type GateCondition =
	/** The goal with this index is reached. */
	| { type: 'goal'; index: number }
	| { type: 'goals' }
	/** The command or fault in the block with this index has run. */
	| { type: 'command'; block: number }
	/**
	 * The expression `that` has become true. If the goals are reached first, the page prompts the learner to run the
	 * command or fault in `block`.
	 */
	| { type: 'result'; that: string; block: number }
	/** The answer to the prediction in this block has been revealed. */
	| { type: 'prediction'; block: number }
	/** The learner has rewound the simulation and continued from an earlier time. */
	| { type: 'branch' };

/** A parsed `after` fence. It hides the step's blocks from index `from` onward until a condition is met. */
export interface Gate {
	from: number;
	awaited: GateCondition;
}

const ALLOWED = '`goals`, `goal 1`, `command`, `prediction`, `branch`, or `that` and an expression';

export function readGate(fence: Fence): void {
	const { step } = fence;
	(step.gates ??= []).push({ from: step.blocks.length, awaited: awaitedIn(fence) });
}

function awaitedIn({ step, words, text, line, fail, yaml }: Fence): GateCondition {
	const said = [...words, text].join(' ').trim();
	const above = (what: string, ...types: string[]): number => {
		const block = step.blocks.findLastIndex(({ type }) => types.includes(type));
		return block < 0 ? fail(line, `this \`after\` waits for ${what} above it, but the step has none there.`) : block;
	};
	if (said === 'goals' || said === 'branch') return { type: said };
	if (said === 'command') return { type: said, block: above('the command or fault', 'command', 'fault') };
	if (said === 'prediction') return { type: said, block: above('the prediction', 'predict') };
	if (/^that\s/.test(said)) {
		const that = checkedExpression(
			said.slice('that'.length).trim(),
			(problem) => fail(line, problem),
			yaml.definitions
		);
		return { type: 'result', that, block: above('the result of the command or fault', 'command', 'fault') };
	}
	const number = /^goal\s+([1-9]\d*)$/.exec(said)?.[1];
	if (!number) return fail(line, `\`after\` has to say what the rest of the step waits for: ${ALLOWED}.`);
	return { type: 'goal', index: Number(number) - 1 };
}

/**
 * Returns an error message if an `after` fence waits for a goal that doesn't exist. Call this once the whole step is
 * parsed, because goals can follow the fence.
 */
export function gateProblem(step: Step, goals: number): string | undefined {
	for (const { awaited } of step.gates ?? []) {
		if (awaited.type === 'goals' && goals === 0) return 'waits for its goals with `after`, but has no `check`';
		if (awaited.type === 'goal' && awaited.index >= goals)
			return `waits for goal ${awaited.index + 1} with \`after\`, but has ${goals === 1 ? '1 goal' : `${goals} goals`}`;
	}
	return undefined;
}
