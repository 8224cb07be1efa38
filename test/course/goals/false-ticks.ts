// Finds goals that pass even though the learner's command printed different output from the solution's.
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import {
	checksOf,
	formatAction,
	solutionOf,
	type Action,
	type Check,
	type Lesson
} from '../../../src/core/lesson/lesson-types.ts';
import { onlyLooks } from '../../../src/core/lesson/script/command-effects.ts';
import type { ActionResult } from '../../../src/core/lesson/run/player.ts';

const COMMAND_LIMIT_MS = 90_000;
const SETTLE: Action = { type: 'wait', ms: 20_000 };

/** A solution up to the command that satisfies a goal, with one mistake added. */
interface Slip {
	name: string;
	actions: Action[];
	/** The goal's command, as it appears in `actions`. */
	look: Action;
}

/** Returns true if a goal requires an action by the learner. Negated terms don't count, including `!(…)` from `define`. */
export function isAboutLearner({ that }: Check): boolean {
	return /(?<!!\(?)\b(programs|requests|commands|classic\.(refused|answers))\.|(?<!!\(?)\b(ran|runs|successes|printed)\(/.test(
		that
	);
}

const isLook = ({ action, result }: ActionResult): boolean =>
	action.type === 'command' &&
	(result.code !== 0 || onlyLooks(action.text.replace(/^sleep \d+; |^docker exec (\{\{.*?\}\}|\S+) /, '')));

/** Returns the words in a command's output, without IDs and times, which differ between runs. */
const wordsOf = ({ result }: ActionResult): string[] =>
	`${result.stdout} ${result.stderr}`.replace(/(about|less than|\d+) [\w ]*? ago/gi, '').match(/\b[a-z]{3,}\b/gi) ?? [];

function showsTheSame(own: ActionResult, intended: ActionResult): boolean {
	const words = new Set(wordsOf(own));
	return own.result.code === intended.result.code && wordsOf(intended).every((word) => words.has(word));
}

function slipsOf(earlier: readonly ActionResult[], look: Action & { type: 'command' }): Slip[] {
	const actions = earlier.map(({ action }) => action).filter((action) => formatAction(action) !== formatAction(look));
	const changes = earlier.filter((one) => one.action.type !== 'wait' && !isLook(one)).map(({ action }) => action);
	const typos = [`${look.text}x`, `${look.text} --typo`].map((text) => ({ ...look, text }));
	return [
		...typos.map((typo) => ({ name: `mistyped as \`${typo.text}\``, actions: [...actions, typo], look: typo })),
		...(changes.length > 0 ? [{ name: 'first', actions: [look, ...actions], look }] : []),
		...changes.slice(-3).map((change) => ({
			name: `without \`${formatAction(change).split('\n')[0]}\``,
			actions: [...actions.filter((action) => action !== change), look],
			look
		}))
	];
}

/** Finds goals that pass wrongly, by running each goal's command too early, mistyped, and with an earlier change omitted. */
export function findFalseTicks(lesson: Lesson): { slips: number; falseTicks: string[] } {
	const found = { slips: 0, falseTicks: [] as string[] };
	const play = new LessonPlay(lesson);
	for (const [index, step] of lesson.steps.entries()) {
		play.enter(index);
		const entry = play.world.recording();
		const earlier: ActionResult[] = [];
		for (const action of solutionOf(step)) {
			const open = checksOf(step).flatMap((check, i) => (isAboutLearner(check) && !play.goals[i]!.passed ? i : []));
			const intended = play.attempt({ actions: [action, { type: 'wait', ms: 20 }] })[0]!;
			const ticked = open.filter((i) => play.goals[i]!.passed);
			const slips = ticked.length > 0 && action.type === 'command' && isLook(intended) ? slipsOf(earlier, action) : [];
			for (const { name, actions, look } of slips) {
				found.slips++;
				const copy = new LessonPlay(lesson, entry, COMMAND_LIMIT_MS);
				const own = copy.attempt({ actions: [...actions, SETTLE] })[actions.indexOf(look)]!;
				// A command that runs before a fault shows nothing about the fault, even if its output is the same.
				const isBeforeFault = name === 'first' && actions.some(({ type }) => type === 'fault');
				if (!isBeforeFault && showsTheSame(own, intended)) continue;
				for (const i of ticked)
					if (copy.goals[i]!.passed) found.falseTicks.push(`${lesson.id} ${step.id}, goal ${i + 1}: ${name}`);
			}
			earlier.push(intended);
		}
		play.untilDone();
	}
	return found;
}
