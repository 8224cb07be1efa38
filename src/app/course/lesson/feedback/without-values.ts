import type { Lesson } from '../../../../core/lesson/lesson-types.ts';
import { withWholeFiles } from '../../../../core/world/file-inputs.ts';
import type { Recording } from '../../../../core/world/recording.ts';
import { MASK, Mask } from '../../../cluster/pictures/mask/mask.ts';
import type { Sources } from '../../../cluster/pictures/mask/sources.ts';
import { ValueFinder } from '../../../cluster/pictures/mask/value-finder.ts';

/** Matches what separates values in commands, files and addresses. */
const SEPARATOR = /[\s\p{Cc}"'=:,;/&?()[\]{}]+/u;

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
	// A message can shorten a long command in the middle of a value.
	const beginnings = text
		.split(SEPARATOR)
		.flatMap((word) => /^(.+)…/.exec(word)?.[1] ?? [])
		.filter((start) => [...entered].some((word) => word.startsWith(start)));
	const values = [...entered, ...beginnings].filter((word) => !isKnown(word)).map((value) => ({ value, label: '' }));
	const kept = new Set(text.match(/[\p{L}\p{N}]+/gu)?.filter(isKnown));
	// Whole commands come first, because only the shell's syntax says where their values begin and end.
	const withCommands = sources.commands
		.filter((line) => /\S\s+\S/.test(line))
		.sort((a, b) => b.length - a.length)
		.reduce((result, line) => result.replaceAll(line, () => mask.command(line)), text);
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

const stringsIn = (data: unknown): string[] =>
	typeof data === 'string' ? [data] : typeof data === 'object' && data ? Object.values(data).flatMap(stringsIn) : [];
