import { stringsIn } from '../../../../core/formats/strings-in.ts';
import type { Lesson } from '../../../../core/lesson/lesson-types.ts';
import { code } from '../../../../core/view/text/code.ts';
import { withWholeFiles } from '../../../../core/world/file-inputs.ts';
import type { Recording } from '../../../../core/world/recording.ts';
import { quote } from '../../../../languages/narration/problem-text.ts';
import { MASK, Mask } from '../../../cluster/pictures/mask/mask.ts';
import type { Sources } from '../../../cluster/pictures/mask/sources.ts';
import { ValueFinder } from '../../../../core/redaction/value-finder.ts';

/** Matches what separates values in commands, files and addresses. */
const SEPARATOR = /[\s\p{Cc}"'=:,;/&?()[\]{}]+/u;
/** Matches the words on both sides of an ellipsis. */
const BESIDE_CUT =
	/(?<![^\s\p{Cc}"'=:,;/&?()[\]{}…])(?:(?<=… ?)[^\s\p{Cc}"'=:,;/&?()[\]{}…]+|[^\s\p{Cc}"'=:,;/&?()[\]{}…]+(?= ?…))/gu;
/** The ways in which messages show a command, without the backticks around it. */
const FORMATS = [
	(line: string): string => line,
	...[quote, code].map((format) => (line: string) => format(line).slice(1, -1))
];

/**
 * Hides the learner's values in a text from the page. Commands and services follow the rule for pictures. A message can
 * also quote a file that has never been deployed, so anything else that the learner has entered is hidden too, unless the
 * lesson has it or it names something in the cluster.
 */
export function withoutValues(
	text: string,
	sources: Sources,
	recording: Pick<Recording, 'inputs' | 'cluster'>,
	lesson: Lesson
): string {
	const mask = new Mask(sources);
	const known = [JSON.stringify(lesson), ...sources.names, ...sources.commands.map((line) => mask.command(line))]
		.join('\n')
		.toLowerCase();
	const isKnown = (word: string): boolean => known.includes(word.toLowerCase());
	const entered = new Set([...sources.commands, ...enteredTexts(recording)].flatMap((one) => one.split(SEPARATOR)));
	// Docker's tables cut long cells short, and so can a message that quotes something other than a command.
	const fragments = [...text.matchAll(BESIDE_CUT)]
		.map(([fragment]) => fragment)
		.filter((fragment) => [...entered].some((word) => word.includes(fragment) && !isKnown(word)));
	const values = [...entered, ...fragments].filter((word) => !isKnown(word)).map((value) => ({ value, label: '' }));
	const kept = new Set(text.match(/[\p{L}\p{N}]+/gu)?.filter(isKnown));
	// Whole commands come first, because only the shell's syntax says where their values begin and end. The page has quoted
	// and perhaps shortened them, so each is hidden in full, and then formatted again in the same way.
	const withCommands = sources.commands
		.filter((line) => /\S\s+\S/.test(line))
		.sort((a, b) => b.length - a.length)
		.flatMap((line) => FORMATS.map((format) => [format(line), format(mask.command(line))] as const))
		.reduce((result, [shown, hidden]) => result.replaceAll(shown, () => hidden), text);
	return mask.quoted(new ValueFinder(values, kept).replace(withCommands, () => MASK));
}

function enteredTexts({ inputs, cluster }: Pick<Recording, 'inputs' | 'cluster'>): string[] {
	const keys = new Map<string, string>();
	const texts = withWholeFiles(inputs, cluster).flatMap((input) => {
		if (input.type === 'key') keys.set(input.machine, (keys.get(input.machine) ?? '') + input.data);
		if (input.type === 'run') return [input.command, ...(input.typed ?? [])];
		if (input.type === 'file') return [input.path, input.text];
		return input.type === 'browse' ? stringsIn(input) : [];
	});
	return [...texts, ...keys.values()];
}
