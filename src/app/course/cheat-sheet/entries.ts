import type { SheetTexts } from '../../../languages/en/cheat-sheet.ts';
import type { CheatSheet, SheetCommand, SheetFlag, SheetStep } from '../../catalog/cheat-sheet.ts';
import { writeRoute } from '../../routing/route.ts';

/** A linkable item of the cheat sheet: the sheet itself, a topic, a command, a flag or a key. */
export interface SheetEntry {
	/** The part of the URL after `#/cheat-sheet/`. */
	id: string;
	name: string;
	isCode: boolean;
	/** The text to search in. It's the entry's own name, without the command or key that the entry belongs to. */
	searchText: string;
	/** A short description. */
	text: string;
}

export const STACK_FILE = 'stack-file';

export const idOfCommand = ({ name }: SheetCommand): string => name.replaceAll(' ', '-');
export const idOfFlag = (command: SheetCommand, { name }: SheetFlag): string => idOfCommand(command) + name;
export const idOfTopic = (topic: string): string => `topic-${topic}`;

export const linkTo = ({ lesson, step }: SheetStep): string => writeRoute({ page: 'lesson', lesson, step });

/** Returns all searchable entries of the cheat sheet. */
export function entriesOf({ topics, keys }: CheatSheet, words: SheetTexts): SheetEntry[] {
	const heading = (id: string, name: string, text: string): SheetEntry => ({
		id,
		name,
		searchText: name,
		isCode: false,
		text
	});
	const code = (id: string, name: string, own: string, ...texts: string[]): SheetEntry => {
		return { id, name, searchText: own, isCode: true, text: texts.filter(Boolean).join(' · ') };
	};
	const commands = topics.flatMap((topic) => topic.commands);
	const names = (all: readonly SheetCommand[]): string => all.map(({ name }) => name.replace('docker ', '')).join(', ');
	return [
		// Add the keyword "cheatsheet", so that the English name finds the sheet in every language.
		{ ...heading('', words.title, words.lead), searchText: `${words.title} cheatsheet` },
		...topics.map(({ id, commands: own }) => heading(idOfTopic(id), words.topics[id], names(own))),
		...(keys.length > 0 ? [heading(idOfTopic(STACK_FILE), words.stackFile, topKeys(keys))] : []),
		...commands.map((one) => code(idOfCommand(one), one.name, one.name, one.help, one.at.title)),
		...keys.flatMap(({ path, at, isIgnored }) =>
			at ? code(path, path, path.split('.').at(-1)!, words.stackFile, isIgnored ? words.ignored : '', at.title) : []
		),
		...commands.flatMap((command) =>
			command.flags.map((flag) =>
				code(idOfFlag(command, flag), `${command.name} ${flag.name}`, flag.name, flag.help, flag.at.title)
			)
		)
	];
}

const topKeys = (keys: CheatSheet['keys']): string =>
	keys.flatMap(({ path }) => (path.includes('.') ? [] : path)).join(', ');
