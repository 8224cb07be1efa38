// The other ways to write a docker command that has run. They're kept out of `ProgramFacts`, so that `args` stays as typed.
import type { GivenFlag, ParsedCommand } from '../../docker/parsed-command.ts';
import { dockerCommand, type ProgramFacts } from './programs.ts';

export interface Spellings {
	/** All names of the command. */
	names: readonly string[];
	/** Every word that its flags have in some spelling, such as `-c`, `--compose-file`, `a.yaml` and `-ca.yaml`. */
	words: readonly string[];
	/** The arguments that the client didn't take as flags or their values. */
	operands: readonly string[];
	flags: readonly GivenFlag[];
	/** The folder that relative paths start in. */
	cwd: string;
}

const spellings = new WeakMap<object, Spellings>();

export const spellingsOf = (program: object): Spellings | undefined => spellings.get(program);

/** Gives a program the name that all spellings of its command share, and remembers those spellings. */
export function applyParsedCommand(program: ProgramFacts, parsed: ParsedCommand, cwd: string): void {
	const typedName = program.name;
	if (parsed.isHelp) {
		if (typedName !== 'docker help')
			Object.assign(program, { name: 'docker help', args: [...parsed.paths[0]!.split(' '), ...parsed.args] });
		return;
	}
	const names = parsed.paths.map((path) => dockerCommand(path.split(' ')).name);
	// `docker run nginx --help` keeps the name `docker help`, although Docker passes that option to the container.
	if (typedName !== 'docker help') program.name = names[0]!;
	spellings.set(program, {
		names: [...new Set([typedName, ...names, ...parsed.paths.map((path) => `docker ${path}`)])],
		words: [...parsed.pluginFlags, ...parsed.flags].flatMap(wordsOf),
		operands: parsed.args,
		flags: parsed.flags,
		cwd
	});
}

function wordsOf({ names, isSwitch, values }: GivenFlag): string[] {
	const joined = values.flatMap((value) => names.map((name) => `${name}=${value}`));
	if (isSwitch) return values[0] === 'true' ? [...names, ...joined] : joined;
	const short = names.filter((name) => !name.startsWith('--'));
	return [...names, ...values, ...joined, ...short.flatMap((name) => values.map((value) => name + value))];
}
