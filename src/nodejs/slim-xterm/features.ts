import { edited, parsed, walk, type Edit, type Node } from '../syntax.ts';

interface Feature {
	/** A text that only its class has. */
	mark: string;
	/** The method of xterm's API that needs it. It stays if the page mentions that. */
	api: string;
	/** The class's methods when it has nothing to do. */
	idle: string;
}

/** What xterm sets up for each terminal, even if it's never used. */
const FEATURES: readonly Feature[] = [
	{ mark: 'xterm-decoration-container', api: 'registerDecoration', idle: 'dispose(){}' },
	{ mark: 'xterm-decoration-overview-ruler', api: 'registerDecoration', idle: 'dispose(){}' },
	{
		mark: 'onDecorationRemoved=',
		api: 'registerDecoration',
		idle: 'dispose(){}reset(){}forEachDecorationAtCell(){}onDecorationRegistered(){return this}onDecorationRemoved(){return this}'
	},
	{ mark: '_nextCharacterJoinerId', api: 'registerCharacterJoiner', idle: 'getJoinedCharacters(){return[]}' }
];

/** @param used the names that the page mentions */
export function withoutFeatures(code: string, used: ReadonlySet<string>): string {
	const classes: Node[] = [];
	walk(parsed(code), (node) => node.type === 'ClassExpression' && classes.push(node));
	const edits = FEATURES.filter(({ api }) => !used.has(api)).map(({ mark, idle }): Edit => {
		const [found, ...others] = classes.filter(({ start, end }) => code.slice(start, end).includes(mark));
		if (!found || others.length > 0) throw new Error(`this version of xterm hasn't exactly one class with "${mark}"`);
		return { start: found.start, end: found.end, text: `class{${idle}}` };
	});
	return edited(code, edits);
}
