import { LexError, parse, ParseError, runAst, validate, ValidationError, type Value } from '@gabrielbryk/jq-ts';
import { FileError } from '../../sim/fs/files.ts';
import { LimitError, LIMITS, requireMemory } from '../../sim/limits/limits.ts';
import { spend, work, type Process } from '../../sim/process.ts';
import { readAll } from '../../sim/stream.ts';
import type { Program, Sys } from '../../sim/sys.ts';
import { LineReader, openInput, wholeLinesOf } from '../common/input.ts';
import { Failure, parseOptions, plainProgram, type Cli } from '../common/options.ts';
import type { Options } from '../../formats/getopt.ts';
import { applyCorrections, TOO_LARGE, type Filter } from './corrections.ts';
import { JsonError, JsonReader, formatJson } from './json.ts';

const HINT =
	'Use jq --help for help with command-line options,\nor see the jq manpage, or online docs  at https://stedolan.github.io/jq';
const CLI: Cli = {
	name: 'jq',
	short: 'rjcnseSRCMfV',
	long: {
		'raw-output': 'r',
		'join-output': 'j',
		'compact-output': 'c',
		'null-input': 'n',
		slurp: 's',
		'exit-status': 'e',
		'sort-keys': 'S',
		'raw-input': 'R',
		'color-output': 'C',
		'monochrome-output': 'M',
		'from-file': 'f',
		version: 'V',
		tab: 't',
		indent: 'i',
		unbuffered: 'u'
	},
	valued: 'i',
	unsimulated: 'a L ascii-output seq stream args jsonargs',
	usageCode: 2,
	wholeUsage: HINT,
	help: 'Usage:\tjq [options] <jq filter> [file...]'
};
/** Functions of jq 1.6 that the library doesn't have. */
const UNSIMULATED =
	/^(input(_\w+)?|stderr|debug|halt(_error)?|format|builtins|JOIN|recurse_down|scalars_or_empty|modulemeta|get_\w+|[lt]?gamma(_r)?|erfc?|[jy][01n]|pow10|(ld|fr)exp|modf|significand|scalb(ln)?|rint|next\w+|nearbyint|logb|fma|drem|remainder)$/;
/** Matches errors specific to the jq-ts library, which real jq words differently or doesn't raise. */
const LIBRARY_ERRORS =
	/^\w+(\(\w*\)|\/\d)? (expects|(key|input|update|init|prefix|suffix|separator) .*must)|path expression|^Cannot (convert|take|slice)|^Max depth/;
/** CPU steps charged for each evaluation step of the library (see sim/limits/budget.ts). */
const STEP = 1;

/** Imitates jq 1.6. */
export const jq: Program = plainProgram('jq', function* (sys) {
	const variables: Record<string, Value> = {};
	const options = parseOptions(CLI, yield* takeVariables(sys, variables));
	if (options.has('V')) {
		yield* sys.stdout.write('jq-1.6\n');
		return 0;
	}
	const [given, ...paths] = options.operands;
	if (given === undefined && sys.terminal(0) && sys.terminal(1)) {
		yield* sys.stderr.write(`${CLI.help}\n`);
		return 2;
	}
	const source = options.has('f') ? yield* readAll(openInput(sys, given ?? '-')) : (given ?? '.');
	const filter = compile(source.trim() === '' ? '.' : source, variables, options.has('n'));
	const run = new Run(sys, options, filter, { ...variables, ENV: Object.fromEntries(sys.env) });
	return yield* run.all(paths, !options.has('n') || /\binputs\b/.test(source));
});

/** Parses the options that take two values, such as `--arg`, into `variables`. Returns the remaining arguments. */
function* takeVariables(sys: Sys, variables: Record<string, Value>): Process<string[]> {
	const rest: string[] = [];
	const words = sys.argv.slice(1);
	for (let word = words.shift(); word !== undefined; word = words.shift()) {
		if (!/^--(arg|argjson|rawfile|slurpfile)$/.test(word)) {
			rest.push(word);
			continue;
		}
		const [name, given] = words.splice(0, 2);
		if (name === undefined || given === undefined)
			throw new Failure(`${word} takes two parameters (e.g. ${word} varname value)\n${HINT}`, 2);
		const text = word.endsWith('file') ? yield* readAll(openInput(sys, given)) : given;
		if (word === '--arg' || word === '--rawfile') {
			variables[name] = text;
			continue;
		}
		const values = valuesIn(text);
		if (!values || (word === '--argjson' && values.length !== 1))
			throw new Failure(`invalid JSON text passed to ${word}\n${HINT}`, 2);
		variables[name] = word === '--argjson' ? values[0]! : values;
	}
	return rest;
}

function valuesIn(text: string): Value[] | undefined {
	const reader = new JsonReader();
	try {
		const values = wholeLinesOf(text).flatMap((line) => [...reader.feed(line)]);
		reader.end();
		return values;
	} catch (error) {
		if (error instanceof JsonError) return undefined;
		throw error;
	}
}

/**
 * Parses, rewrites and validates a filter.
 * @throws Failure if it doesn't compile.
 */
function compile(source: string, variables: Record<string, Value>, hasInputs: boolean): Filter {
	const undefinedName = (name: string): Failure =>
		new Failure(`error: ${name} is not defined at <top-level>, line 1:\n${source}\njq: 1 compile error`, 3);
	if (!hasInputs && /(?<![\w.$"])inputs\b/.test(source))
		throw new Failure('swarmlab does not simulate inputs without -n', 3);
	try {
		spend(200 + source.length);
		const typed = parse(source);
		const tree = JSON.stringify(typed);
		for (const [, name] of tree.matchAll(/"kind":"Var","name":"(\w+)"/g)) {
			const isBound = tree.includes(`"kind":"VariablePattern","name":"${name}"`);
			if (!isBound && !(name! in variables) && name !== 'ENV' && name !== 'ARGS') throw undefinedName(`$${name}`);
		}
		const filter = applyCorrections(typed);
		validate(filter);
		return filter;
	} catch (error) {
		if (!(error instanceof LexError || error instanceof ParseError || error instanceof ValidationError)) throw error;
		const name = /^Unknown function: (\w+)/.exec(error.message)?.[1];
		if (name !== undefined && UNSIMULATED.test(name)) throw new Failure(`swarmlab does not simulate ${name}`, 3);
		const text = source.slice(error.span.start, error.span.end);
		if (name !== undefined) throw undefinedName(`${name}/${text.includes('(') ? text.split(';').length : 0}`);
		throw new Failure(
			`swarmlab can't read this filter at column ${error.span.start + 1}: ${error.message}\n${source}\njq: 1 compile error`,
			3
		);
	}
}

class Run {
	private code = 0;
	private last: Value | undefined;
	/** The current input position for error messages, such as '<stdin>:3'. */
	private location = '<unknown>';

	constructor(
		private readonly sys: Sys,
		private readonly options: Options,
		private readonly filter: Filter,
		private readonly variables: Record<string, Value>
	) {}

	*all(paths: readonly string[], readsInput: boolean): Process<number> {
		const { sys, options } = this;
		const collected: Value[] = [];
		let isUnreadable = false;
		for (const path of !readsInput ? [] : paths.length > 0 ? paths : ['-']) {
			try {
				yield* this.read(path, options.has('s') || options.has('n') ? collected : undefined);
			} catch (error) {
				if (error instanceof JsonError) {
					yield* sys.stderr.write(`parse error: ${error.message}\n`);
					return 4;
				}
				if (!(error instanceof FileError)) throw error;
				yield* sys.stderr.write(`jq: error: Could not open file ${path}: ${error.text}\n`);
				isUnreadable = true;
			}
		}
		const whole = options.has('R') ? (collected as string[]).join('') : collected;
		this.variables['__inputs'] = options.has('s') ? [whole] : collected;
		if (options.has('n') || options.has('s')) yield* this.apply(options.has('n') ? null : whole);
		if (isUnreadable) return 2;
		if (this.code !== 0 || !options.has('e')) return this.code;
		return this.last === undefined ? 4 : this.last === null || this.last === false ? 1 : 0;
	}

	/**
	 * Reads a file's values and applies the filter to each. If `collected` is given, the values are appended to it
	 * instead.
	 */
	private *read(path: string, collected: Value[] | undefined): Process<void> {
		const { options } = this;
		const lines = new LineReader(openInput(this.sys, path));
		const reader = new JsonReader();
		let [count, size] = [0, 0];
		for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next()) {
			if (collected) requireMemory((size += 8 * line.length));
			this.location = `${path === '-' ? '<stdin>' : path}:${line.endsWith('\n') ? ++count : count}`;
			for (const value of options.has('R') ? [options.has('s') ? line : line.replace(/\n$/, '')] : reader.feed(line)) {
				if (collected) collected.push(value);
				else yield* this.apply(value);
			}
		}
		reader.end();
	}

	private *apply(input: Value): Process<void> {
		const { sys, options } = this;
		const indent = options.has('c')
			? ''
			: options.has('t')
				? '\t'
				: ' '.repeat(Math.min(7, Math.max(0, Number(options.value('i') ?? 2))));
		const hasColours = !options.has('M') && (options.has('C') || sys.terminal(1) !== undefined);
		this.code = 0;
		for (const result of yield* this.evaluate(input)) {
			if (!Array.isArray(result)) {
				const { error } = result as { error: string };
				if (error === TOO_LARGE) throw new LimitError('memory');
				yield* sys.stderr.write(
					`jq: error (at ${this.location}): ${LIBRARY_ERRORS.test(error) ? "swarmlab's jq stops here: " : ''}${error}\n`
				);
				this.code = 5;
				continue;
			}
			const value = (this.last = result[0]!);
			const isRaw = typeof value === 'string' && (options.has('r') || options.has('j'));
			const text = isRaw ? value : formatJson(value, { indent, sortsKeys: options.has('S'), hasColours });
			yield* sys.stdout.write(options.has('j') ? text : `${text}\n`);
		}
	}

	/**
	 * Runs the filter on one input value.
	 * @throws LimitError if it takes too many steps.
	 */
	private *evaluate(input: Value): Process<Value[]> {
		// The library reads its limits at every step, so we pass an object whose `valueOf` counts the steps. This is the
		// only way to measure its work, and to abort with an error that jq's `try` can't catch.
		let steps = 0;
		const meter = {
			valueOf(): number {
				if ((steps += STEP) > LIMITS.steps / 2) throw new LimitError('steps');
				return Infinity;
			}
		} as unknown as number;
		const limits = { maxSteps: meter, maxOutputs: meter, maxDepth: 1000 };
		const results = runAst(this.filter, input, {
			limits,
			vars: this.variables,
			now: this.sys.machine.sim.wallMs / 1000
		});
		yield* work(steps);
		return results;
	}
}
