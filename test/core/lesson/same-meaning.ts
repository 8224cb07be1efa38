import { parseDockerCommand } from '../../../src/core/docker/lazy.ts';
import type { GivenFlag } from '../../../src/core/docker/parsed-command.ts';
import type { EraId } from '../../../src/core/era/era.ts';
import { eraOf } from '../../../src/core/era/eras.ts';
import { dockerWords } from '../../../src/core/lesson/snapshot/programs.ts';
import { PLACEHOLDER } from '../../../src/core/lesson/script/placeholders.ts';
import { simpleCommands } from '../../../src/core/lesson/script/simple-commands.ts';

/** Replaces placeholders in a lesson's command during comparison, and matches any value. */
const ANY = 'PLACEHOLDER';

/**
 * Returns true if a typed command line runs the same programs as `card`, a command shown in a lesson. Docker commands may
 * be spelled differently, and a placeholder in `card` matches any value. It needs the docker client's code, so only call
 * it after the line has run.
 */
export function meansTheSame(typed: string, card: string, era: EraId): boolean {
	if (typed === card) return true;
	const [given, wanted] = [meaningOf(typed, era), meaningOf(card.replace(PLACEHOLDER, ANY), era)];
	return given.length === wanted.length && wanted.every((word, i) => fits(given[i]!, word));
}

function fits(word: string, wanted: string): boolean {
	const [start = '', ...others] = wanted.split(ANY);
	return others.length === 0 ? word === wanted : word.startsWith(start) && word.endsWith(others.at(-1)!);
}

/** Splits a command line into words in a canonical spelling. Text between commands, such as `> file`, counts as one word. */
function meaningOf(line: string, era: EraId): string[] {
	let from = 0;
	const textUpTo = (pos: number): string => line.slice(from, pos).replace(/\s+/g, '');
	const meaning = simpleCommands(line).flatMap((command) => {
		const before = textUpTo(command[0]!.pos);
		from = command.at(-1)!.end;
		const argv = command.map(({ value }) => value).slice(command[0]!.value === 'sudo' ? 1 : 0);
		const words = dockerWords(argv);
		const parsed = words && parseDockerCommand(eraOf(era), words);
		if (!parsed || parsed.hasFlagError || parsed.isHelp) return [before, ...argv];
		const { paths, globalFlags, pluginFlags, flags, args } = parsed;
		return [before, 'docker', ...sorted(globalFlags), ...sorted(pluginFlags), paths[0]!, ...sorted(flags), ...args];
	});
	return [...meaning, textUpTo(line.length)];
}

const sorted = (flags: readonly GivenFlag[]): string[] =>
	[...flags]
		.sort((a, b) => (a.names[0]! < b.names[0]! ? -1 : 1))
		.flatMap(({ names, values }) => values.map((value) => `${names[0]!}=${value}`));
