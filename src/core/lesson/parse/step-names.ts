// Parses a step's goals and commands, and keeps what they name in the step, so that the page needs no parser.
import { parseExpression } from '../expressions/parse-expression.ts';
import { actionsOf, checksOf, faultOf, solutionOf, type Action, type Block, type Step } from '../lesson-types.ts';
import { onlyLooks } from '../script/command-effects.ts';
import { parseCommand, type ParsedProgram } from '../script/parse-command.ts';
import { isSameCommand } from '../script/same-command.ts';

/** Call this once the step has its main solution. */
export function addNames(step: Step): void {
	for (const check of checksOf(step)) {
		// The line break ends a comment.
		const both = check.while === undefined ? check.that : `${check.that}\n&& ${check.while}`;
		check.reads = parseExpression(both).reads!;
	}
	for (const invariant of step.always ?? []) invariant.reads = parseExpression(invariant.that).reads!;
	addUses(step);
	addAnswer(step);
}

function addUses(step: Step): void {
	const programs = actionsOf(step).flatMap((action) => (action.type === 'command' ? parseCommand(action.text) : []));
	const operandsOf = (...names: string[]): string[] =>
		programs.flatMap(({ name, operands }) => (names.includes(name) ? operands : []));
	const paths = [...programs.map(({ name }) => name), ...operandsOf('sh', 'bash')];
	const lists = Object.entries({
		programs: paths.map((path) => path.replace(/^.*\//s, '')),
		stacks: operandsOf('docker stack deploy'),
		folders: operandsOf('cd')
	}).flatMap(([key, list]) => (list.length > 0 ? [[key, [...new Set(list)]] as const] : []));
	if (lists.length > 0) step.uses = Object.fromEntries(lists);
}

function addAnswer(step: Step): void {
	const solution = solutionOf(step);
	const hasEdit = solution.some(({ type }) => type === 'change');
	for (const action of solution.filter((one) => !isRoutine(one, hasEdit))) {
		const cards = step.blocks.filter((block) => isCardOf(action, block));
		if (cards.length === 0) step.answer = { ...step.answer, hasNoCard: true };
		else if (cards.every(({ turn }) => turn)) step.answer = { ...step.answer, isBehindTurn: true };
	}
}

function isCardOf(action: Action, card: Block): boolean {
	if (card.type === 'change') return JSON.stringify({ type: 'change', ...card.change }) === JSON.stringify(action);
	if (card.type === 'fault') return card.text === faultOf(action);
	if (card.type !== 'command' || action.type !== 'command') return false;
	return card.command.text === action.text || isSameCommand(action.text, card.command.text);
}

/** Returns true for an action that has nothing to give away: a wait, a look, or the plain deploy that goes with an edit. */
function isRoutine(action: Action, hasEdit: boolean): boolean {
	if (action.type !== 'command') return action.type === 'wait';
	return onlyLooks(action.text) || (hasEdit && parseCommand(action.text).every(isPlainDeploy));
}

const isPlainDeploy = ({ name, options }: ParsedProgram): boolean =>
	name === 'docker stack deploy' && Object.keys(options).every((one) => one === '--compose-file' || one === '--detach');
