import type { Process } from '../../sim/process.ts';
import type { Program, Sys } from '../../sim/sys.ts';
import { FileError } from '../../sim/fs/files.ts';
import { Signal } from '../../sim/process.ts';
import { readAll } from '../../sim/stream.ts';
import { openInput } from '../common/input.ts';
import { Failure } from '../common/options.ts';
import { getopt } from '../../formats/getopt.ts';
import { parseAwk } from './parse.ts';
import { AwkRun, nameOf } from './run.ts';
import { AWK_USAGE } from './usage.ts';

const VERSION = `mawk 1.3.4 20200120
Copyright 2008-2019,2020, Thomas E. Dickey
Copyright 1991-1996,2014, Michael D. Brennan
`;

interface CommandLine {
	readonly separator: string | undefined;
	readonly assignments: string[];
	readonly files: string[];
	readonly operands: string[];
}

/** Imitates mawk 1.3.4, the default awk of Debian 12. */
export const awk: Program = { name: 'awk', run: (sys) => runAwk(sys) };
export const mawk: Program = { name: 'mawk', run: (sys) => runAwk(sys) };

function* runAwk(sys: Sys): Process<number> {
	try {
		const args = sys.argv.slice(1);
		if (/^(?:-W *v(?:ersion)?|--version)$/.test(args.join(' '))) {
			yield* sys.stdout.write(VERSION);
			return 0;
		}
		if (args.length === 0) {
			yield* sys.stderr.write(`${AWK_USAGE}\n`);
			return 0;
		}
		const { separator, assignments, files, operands } = parseArguments(args);
		let source = '';
		for (const file of files) source += `${yield* programFile(sys, file)}\n`;
		if (files.length === 0) {
			const own = operands.shift();
			if (own === undefined) {
				yield* sys.stderr.write(`${AWK_USAGE}\n`);
				return 2;
			}
			source = own;
		}
		const run = new AwkRun(sys, parseAwk(source), operands);
		if (separator !== undefined) run.assignText(`FS=${separator}`);
		for (const assignment of assignments) run.assignText(assignment);
		return yield* run.run();
	} catch (error) {
		if (error instanceof Signal || !(error instanceof Failure)) throw error;
		yield* sys.stderr.write(`${error.message.replace(/^|\n(?=line \d)/g, (before) => `${before}${nameOf(sys)}: `)}\n`);
		return error.code;
	}
}

function parseArguments(args: readonly string[]): CommandLine {
	const line: CommandLine & { separator: string | undefined } = {
		separator: undefined,
		assignments: [],
		files: [],
		operands: []
	};
	const { given, operands, errors: mistakes } = getopt(args, { short: 'F:f:v:', stopsAtOperand: true });
	const [mistake] = mistakes;
	if (mistake)
		throw new Failure(
			mistake.kind === 'unknown' ? `not an option: ${mistake.word}` : `option ${mistake.option} lacks argument`,
			2
		);
	line.operands.push(...operands);
	for (const { letter, value } of given) {
		if (letter === 'F') line.separator = value;
		else if (letter === 'f') line.files.push(value);
		else if (/^[A-Za-z_]\w*=/.test(value)) line.assignments.push(value);
		else throw new Failure(`improper assignment: -v ${value}`, 2);
	}
	return line;
}

function* programFile(sys: Sys, path: string): Process<string> {
	try {
		return yield* readAll(openInput(sys, path));
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		throw new Failure(`cannot open ${path} (${error.text})`, 2);
	}
}
