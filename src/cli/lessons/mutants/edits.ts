// Generates mutants by changing, reordering or omitting a solution's commands.
import { formatAction, type Action } from '../../../core/lesson/lesson-types.ts';
import { parseCommand } from '../../../core/lesson/script/parse-command.ts';
import { needsManager } from '../../../core/view/needs-manager.ts';
import type { Mutant, Solved } from './mutant.ts';

/** Returns true for a cluster-wide command, whose effect doesn't depend on the machine that runs it. */
const worksAnywhere = (line: string): boolean =>
	parseCommand(line).some(({ name }) => needsManager(name) || name === 'fault' || name === 'visitors');
const OPPOSITES = [
	['worker', 'manager'],
	['start-first', 'stop-first'],
	['global', 'replicated'],
	['drain', 'pause'],
	['on-failure', 'any'],
	['true', 'false'],
	['==', '!=']
];
/**
 * Matches a number with an optional unit, also in a tag such as `v2`. Skips digits in names, addresses and
 * redirections.
 */
const NUMBER = String.raw`(?<=[\s=:"']v?)(?<!sleep )\d+(?:ms|[smMG])?(?=[\s:,;"']|$)`;
const WORD = String.raw`(?<=[\s=])(?:${OPPOSITES.flat().join('|')})(?![\w-])|(?<=\w)[=!]=`;
const VALUE = new RegExp(`${NUMBER}|${WORD}`, 'g');

function otherValue(value: string): string {
	const [, digits, unit] = /^(\d+)(.*)/.exec(value) ?? [];
	if (!digits) return OPPOSITES.find((pair) => pair.includes(value))!.find((one) => one !== value)!;
	// Multiply values that have a unit, because one more second or megabyte would make no difference.
	return unit ? `${(Number(digits) || 1) * 20}${unit}` : String(Number(digits) === 2 ? 1 : Number(digits) + 1);
}

/** Returns one mutant for each match of `pattern` in the solution. */
export function rewritten(
	{ actions, effective }: Solved,
	kind: Mutant['kind'],
	pattern: RegExp,
	replacement: (match: RegExpMatchArray) => string
): Mutant[] {
	return effective.flatMap((index) => {
		const action = actions[index]!;
		const mutantsOf = (text: string, actionWith: (text: string) => Action): Mutant[] =>
			[...text.matchAll(pattern)].map((match) => {
				const changed = text.slice(0, match.index) + replacement(match) + text.slice(match.index + match[0].length);
				const line =
					action.type === 'change' ? `${action.path}: ${changed.slice(1)}` : formatAction(actionWith(changed));
				const what = `\`${line.replace(/(?:\s|\\\n)+/g, ' ')}\`, where the solution has \`${match[0]}\``;
				return { kind, what, actions: actions.with(index, actionWith(changed)) };
			});
		if (action.type === 'wait') return [];
		if (action.type !== 'change') return mutantsOf(action.text, (text) => ({ ...action, text }));
		return action.lines.flatMap((line, i) =>
			line.startsWith('+') ? mutantsOf(line, (text) => ({ ...action, lines: action.lines.with(i, text) })) : []
		);
	});
}

export const wrongValues = (solved: Solved): Mutant[] =>
	rewritten(solved, 'wrong value', VALUE, ([value]) => otherValue(value));

/** Returns mutants that run a command on the wrong machine, or name the wrong machine in an argument. */
export function wrongMachines(solved: Solved): Mutant[] {
	const { actions, effective, before } = solved;
	const names = Object.keys(before.machines);
	if (names.length < 2) return [];
	const other = (name: string): string => names[(names.indexOf(name) + 1) % names.length]!;
	const prompts = effective.flatMap((index): Mutant[] => {
		const action = actions[index]!;
		if (action.type !== 'command' || worksAnywhere(action.text)) return [];
		const node = other(action.node);
		const what = `\`${formatAction(action)}\` on ${node}`;
		return [{ kind: 'wrong machine', what, actions: actions.with(index, { ...action, node }) }];
	});
	const named = new RegExp(`(?<![\\w-])(?:${names.join('|')})(?![\\w-])`, 'g');
	return [...prompts, ...rewritten(solved, 'wrong machine', named, ([name]) => other(name))];
}

export const otherOrders = ({ actions, effective }: Solved): Mutant[] =>
	effective.slice(1).flatMap((second, i): Mutant[] => {
		const first = effective[i]!;
		const [early, late] = [actions[first]!, actions[second]!];
		if (early.type === 'change' && late.type === 'change') return [];
		const what = `\`${formatAction(late)}\` before \`${formatAction(early)}\``;
		return [{ kind: 'other order', what, actions: actions.with(first, late).with(second, early) }];
	});

export const leftOut = ({ actions, effective }: Solved): Mutant[] =>
	effective.map((index) => ({
		kind: 'left out',
		what: `\`${formatAction(actions[index]!)}\``,
		actions: actions.toSpliced(index, 1)
	}));
