import { waitFor, type Process } from '../../sim/process.ts';
import type { Program, Sys } from '../../sim/sys.ts';
import { loginEnvironment } from '../../shell/interpreter/interpreter.ts';
import { findCommand, type LookupResult } from '../../shell/interpreter/lookup.ts';
import { ProgramSys, runProgram } from '../../shell/process/program-sys.ts';
import { isName } from '../../shell/interpreter/variables.ts';
import { quoteArguments } from '../../formats/shell-quote.ts';
import { Failure, gnuProgram } from '../common/options.ts';

export const env = gnuProgram(
	{
		name: 'env',
		short: 'iu:0',
		long: { 'ignore-environment': 'i', unset: 'u', null: '0' },
		unsimulated: 'C S v chdir split-string debug',
		usageCode: 125,
		stopsAtOperand: true,
		help: 'Usage: env [OPTION]... [-] [NAME=VALUE]... [COMMAND [ARG]...]'
	},
	function* (sys, options) {
		const environment = new Map(options.has('i') ? [] : sys.env);
		for (const name of options.values('u')) environment.delete(name);
		const isCleared = options.operands[0] === '-';
		if (isCleared) environment.clear();
		const operands = withoutAssignments(options.operands.slice(isCleared ? 1 : 0), environment);
		if (operands.length === 0) {
			for (const [name, value] of environment)
				yield* sys.stdout.write(`${name}=${value}${options.has('0') ? '\0' : '\n'}`);
			return 0;
		}
		const found = findCommand(sys.machine, operands[0]!, sys.cwd, environment.get('PATH') ?? sys.env.get('PATH'));
		if (found.kind === 'failure') {
			throw new Failure(
				`‘${operands[0]}’: ${found.code === 127 ? 'No such file or directory' : found.text}`,
				found.code
			);
		}
		return yield* runWith(sys, found, operands, environment);
	}
);

export const printenv: Program = {
	name: 'printenv',
	*run(sys) {
		const names = sys.argv.slice(1);
		if (names.length === 0) for (const [name, value] of sys.env) yield* sys.stdout.write(`${name}=${value}\n`);
		let code = 0;
		for (const name of names) {
			const value = sys.env.get(name);
			if (value === undefined) code = 1;
			else yield* sys.stdout.write(`${value}\n`);
		}
		return code;
	}
};

/** The environment variables that sudo preserves. Source: sudoers(5), env_reset, with Debian's defaults. */
const PRESERVED_VARIABLES = /^(TERM|LANG|LANGUAGE|LC_\w+|TZ|COLORS|COLORTERM|DISPLAY|HOSTNAME|LS_COLORS|PS1|PS2)$/;

/** Imitates `sudo`. The user is already root, so it only changes the environment. */
export const sudo = gnuProgram(
	{
		name: 'sudo',
		short: 'E?HnSku:is',
		long: {
			'preserve-env': 'E',
			'set-home': 'H',
			'non-interactive': 'n',
			stdin: 'S',
			user: 'u',
			login: 'i',
			shell: 's'
		},
		unsimulated: 'A b B C D e g h K l p P R T U v V group list edit validate version background',
		stopsAtOperand: true,
		help: 'usage: sudo [-EHis] [-u user] [VAR=value] [command [arg ...]]'
	},
	function* (sys, options) {
		if (!['root', '#0'].includes(options.value('u') ?? 'root')) sys.machine.sim.notes.ignored("sudo's option -u");
		const lists = options.values('E');
		const named = lists.flatMap((list) => list.split(','));
		const keepsAll = lists.some((list) => /^[HnS]*$/.test(list));
		const kept = [...sys.env].filter(([name]) => keepsAll || named.includes(name) || PRESERVED_VARIABLES.test(name));
		const environment = new Map([...loginEnvironment(), ...kept]);
		const args = withoutAssignments(options.operands, environment);
		if (args.length === 0 && (options.has('i') || options.has('s'))) args.push('bash');
		if (args.length === 0) {
			yield* sys.stderr.write(
				'usage: sudo -h | -K | -k | -V\nusage: sudo [-ABbEHnPS] [-g group] [-u user] [command [arg ...]]\n'
			);
			return 1;
		}
		environment.set('SUDO_COMMAND', args.join(' ')).set('SUDO_USER', 'root').set('SUDO_UID', '0').set('SUDO_GID', '0');
		const found = findCommand(sys.machine, args[0]!, sys.cwd, sys.env.get('PATH'));
		if (found.kind === 'failure') throw new Failure(`${args[0]}: command not found`, 1);
		return yield* runWith(sys, found, args, environment);
	}
);

/** Adds leading NAME=VALUE arguments to `environment`, and returns the remaining arguments. */
function withoutAssignments(words: readonly string[], environment: Map<string, string>): string[] {
	const end = words.findIndex((word) => !word.includes('='));
	for (const word of end < 0 ? words : words.slice(0, end))
		environment.set(word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1));
	return end < 0 ? [] : words.slice(end);
}

function* runWith(sys: Sys, found: LookupResult, argv: string[], environment: Map<string, string>): Process<number> {
	if (found.kind === 'program' && sys instanceof ProgramSys)
		return yield* runProgram(found.program, new ProgramSys(sys.shell, argv, environment));
	const removed = [...sys.env.keys()].filter((name) => isName(name) && !environment.has(name) && name !== 'PATH');
	const changed = [...environment].filter(([name, value]) => isName(name) && sys.env.get(name) !== value);
	const lines = [
		...removed.map((name) => `unset ${name}`),
		...changed.map((pair) => `export ${quoteArguments([pair.join('=')])}`)
	];
	return yield* waitFor(sys.spawn([...lines, quoteArguments(argv)].join('; '), {}));
}
