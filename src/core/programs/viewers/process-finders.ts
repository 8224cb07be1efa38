// The options that pgrep and pkill share.
import type { Options } from '../../formats/getopt.ts';
import { regexIfValid } from '../../formats/regex/regex.ts';
import type { Process, SignalName } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';
import { parseSignal, signalProcess } from '../../shell/process/processes.ts';
import { absolute } from '../common/input.ts';
import { Failure, gnuProgram, parseOptions, plainProgram, type Cli } from '../common/options.ts';
import { processTable, type ProcessRow } from './process-table.ts';

const PROCPS = {
	long: { full: 'f', exact: 'x', newest: 'n', oldest: 'o', count: 'c', euid: 'u', parent: 'P', pidfile: 'F' },
	unsimulated: 'g G i s t U v w ignore-case inverse help',
	usageCode: 2
};

export const pgrep = gnuProgram(
	{
		...PROCPS,
		name: 'pgrep',
		short: 'fxnocu:P:F:lad:',
		long: { ...PROCPS.long, 'list-name': 'l', 'list-full': 'a', delimiter: 'd' },
		help: 'Usage: pgrep [options] <pattern>'
	},
	function* (sys, options) {
		const found = yield* matching(sys, 'pgrep', options);
		const lines = found.map(({ pid, name, command }) =>
			options.last('al') ? `${pid} ${options.has('a') ? command : name}` : pid
		);
		if (options.has('c')) yield* sys.stdout.write(`${found.length}\n`);
		else if (found.length > 0) yield* sys.stdout.write(`${lines.join(options.value('d') ?? '\n')}\n`);
		return found.length > 0 ? 0 : 1;
	}
);

export const pkill = plainProgram('pkill', function* (sys) {
	const long = { ...PROCPS.long, signal: 's', echo: 'e' };
	const { signal, options } = withSignal(sys, {
		...PROCPS,
		name: 'pkill',
		short: 'fxnocu:P:F:e',
		long,
		valued: 's',
		help: ''
	});
	const found = yield* matching(sys, 'pkill', options);
	for (const row of found) {
		signalProcess(sys.machine, row, signal);
		if (options.has('e')) yield* sys.stdout.write(`${row.name} killed (pid ${row.pid})\n`);
	}
	if (options.has('c')) yield* sys.stdout.write(`${found.length}\n`);
	return found.length > 0 ? 0 : 1;
});

export const pidof = gnuProgram(
	{ name: 'pidof', short: 'sqx', unsimulated: 'c d n o z', help: 'pidof usage: [options] <program-name>' },
	function* (sys, options) {
		const newestFirst = (yield* processTable(sys.machine)).reverse();
		const found = options.operands.flatMap((name) =>
			named(newestFirst, name).slice(0, options.has('s') ? 1 : undefined)
		);
		if (found.length > 0 && !options.has('q')) yield* sys.stdout.write(`${found.map(({ pid }) => pid).join(' ')}\n`);
		return found.length > 0 ? 0 : 1;
	}
);

export const killall = plainProgram('killall', function* (sys) {
	const { signal, options } = withSignal(sys, {
		name: 'killall',
		short: 's:qe',
		long: { signal: 's', quiet: 'q', exact: 'e' },
		unsimulated: 'g i I l o r u v w y wait verbose help',
		help: ''
	});
	if (options.operands.length === 0) {
		yield* sys.stderr.write('Usage: killall [OPTION]... [--] NAME...\n');
		return 1;
	}
	let code = 0;
	for (const name of options.operands) {
		const found = named(yield* processTable(sys.machine), name);
		for (const row of found) signalProcess(sys.machine, row, signal);
		if (found.length > 0) continue;
		if (!options.has('q')) yield* sys.stderr.write(`${name}: no process found\n`);
		code = 1;
	}
	return code;
});

/** Parses the options and the signal, which can be written as `-HUP`, `-1` or `--signal HUP`. */
function withSignal(sys: Sys, cli: Cli): { signal: SignalName | 0; options: Options } {
	const args = sys.argv.slice(1);
	const at = args.findIndex((word) => word.startsWith('-') && parseSignal(word.slice(1)) !== undefined);
	const options = parseOptions(
		cli,
		args.filter((_, i) => i !== at)
	);
	const text = options.value('s') ?? args[at]?.slice(1) ?? 'TERM';
	const signal = parseSignal(text);
	if (signal === undefined) throw new Failure(`Unknown signal "${text}".`, cli.usageCode ?? 1);
	return { signal, options };
}

/** Returns the processes whose program name or path is `name`. */
function named(rows: readonly ProcessRow[], name: string): ProcessRow[] {
	return rows.filter((row) => row.name === name.slice(0, 15) || row.command.split(' ')[0] === name);
}

/** Returns the processes that match the criteria of pgrep or pkill, excluding the command itself. */
function* matching(sys: Sys, program: string, options: Options): Process<ProcessRow[]> {
	const [text, extra] = options.operands;
	const hint = `\nTry \`${program} --help' for more information.`;
	if (extra !== undefined) throw new Failure(`only one pattern can be provided${hint}`, 2);
	if (text === undefined && !options.last('uPFno')) throw new Failure(`no matching criteria specified${hint}`, 2);
	const pattern = regexIfValid(options.has('x') ? `^(${text ?? '.*'})$` : (text ?? ''));
	if (!pattern) throw new Failure('regex error: Invalid regular expression', 2);
	const pidFile = options.value('F');
	const only = pidFile === undefined ? undefined : Number(sys.machine.files.read(absolute(sys, pidFile)));
	const allows = (letter: string, ...own: unknown[]): boolean =>
		options
			.value(letter)
			?.split(',')
			.some((one) => own.map(String).includes(one)) ?? true;
	const found = (yield* processTable(sys.machine)).filter(
		({ pid, parent, user, uid, name, command }) =>
			!command.replace(/^(sudo )?(\S*\/)?/, '').startsWith(program) &&
			pattern.test(options.has('f') ? command : name) &&
			allows('u', user, uid) &&
			allows('P', parent) &&
			pid === (only ?? pid)
	);
	if (!options.last('no')) return found;
	found.sort((a, b) => a.startedMs - b.startedMs);
	return options.has('n') ? found.slice(-1) : found.slice(0, 1);
}
