// What a step expects the learner to run, and which of it the learner can read.
import { commandsOf, solutionOf, type Step } from '../lesson-types.ts';
import { parseCommand, type ParsedProgram } from '../script/parse-command.ts';

/** A program of a card or a solution. */
export interface Card extends ParsedProgram {
	machine: string;
	/** The whole command line that the program is part of. */
	line: string;
	isMeantToFail: boolean;
	/** True if the learner can read the card, even if other parts of the step are a puzzle. */
	isOnPage: boolean;
}

const cards = new WeakMap<Step, Card[]>();

/**
 * Returns the programs of a step's main solution in order, and then those of its other cards. Alternatives are left out,
 * because some make a slip to test its repair.
 */
export function cardsOf(step: Step): Card[] {
	if (cards.has(step)) return cards.get(step)!;
	const solved = solutionOf(step).filter((action) => action.type === 'command');
	const others = commandsOf(step).filter(
		({ node, text }) => !solved.some((one) => one.node === node && one.text === text)
	);
	const all = [...solved, ...others].flatMap(({ node: machine, text: line }) => {
		const blocks = step.blocks
			.filter((block) => block.type === 'command')
			.filter(({ command }) => command.node === machine && command.text === line);
		const [isMeantToFail, isOnPage] = [blocks.some((one) => one.isMeantToFail), blocks.some(({ turn }) => !turn)];
		return parseCommand(line).map((program) => ({ ...program, machine, line, isMeantToFail, isOnPage }));
	});
	return cards.set(step, all).get(step)!;
}

/** Returns true if the learner can read a name in a step without opening a hint or a solution. */
export const isInText = ({ blocks }: Step, name: string): boolean =>
	blocks.some((block) => {
		if (block.turn) return false;
		if (block.type === 'command') return mentions(`${block.command.node} ${block.command.text}`, name);
		return mentions(block.type === 'check' ? block.check.goal : block.type === 'html' ? block.html : '', name);
	});

/** Returns true if a text has a name as a whole word. `shop_web` mentions `shop`, but `web-2` doesn't mention `web`. */
export function mentions(text: string, name: string): boolean {
	const isEdge = (character = ''): boolean => !/[a-zA-Z0-9-]/.test(character);
	for (let at = name === '' ? -1 : text.indexOf(name); at >= 0; at = text.indexOf(name, at + 1))
		if (isEdge(text[at - 1]) && isEdge(text[at + name.length])) return true;
	return false;
}

/** Returns true if the shell passes a word on as it's written. */
export const isLiteral = (word: string): boolean => /^[\w@%+=:,./-]+$/.test(word);

/** Returns an image's name without its tag. A registry's port stays. */
export const repositoryOf = (image: string): string => image.replace(/:[^/:]*$/, '');
