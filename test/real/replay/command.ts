import { existsSync, writeFileSync } from 'node:fs';
import { parseOptions, type OptionRow } from '../../../src/cli/arguments.ts';
import { UsageError } from '../../../src/cli/usage-error.ts';
import { compare } from './compare.ts';
import { play, type Playback, type Scenario } from './play.ts';
import { reasonFor } from './reasons.ts';
import { RECORDINGS } from './recording-files.ts';
import { compareSequences, provenByOthers, recordedCases, sequenceTable } from './sequences.ts';
import { scenariosIn } from './scenarios.ts';
import { measureAll, timingTable } from './timings.ts';

export const REPLAY_OPTIONS: readonly OptionRow[] = [
	{ name: 'only', value: 'TEXT', text: 'only scenarios with TEXT in their file name or title' },
	{ name: 'seeds', value: 'N', text: 'for each difference, count how many of N other seeds give the recorded output' },
	{ name: 'write', value: 'FILE', text: 'write the differences to FILE' },
	{ name: 'show', value: 'N', text: 'print the recorded and the simulated output of command number N' },
	{ name: 'json', text: 'print the results as JSON' }
];

interface ScenarioResult {
	name: string;
	file: string;
	commands: number;
	equalCommands: number;
	lines: number;
	equalLines: number;
	uncompared: number;
	unasked: readonly string[];
	leftOut: ReadonlyMap<string, number>;
	sequences?: ReturnType<typeof compareSequences>;
	/** True if fewer commands were compared than expected. */
	tooFew: boolean;
	differences: { command: string; difference: string }[];
}

/** Repeats the recorded scenarios and compares every output with the recorded one. */
export function replayAll(directory: string, only = ''): ScenarioResult[] {
	return scenariosOf(directory, only).map((scenario) => replayOne(directory, scenario));
}

function scenariosOf(directory: string, only: string): Scenario[] {
	return scenariosIn(directory).filter(({ file, name }) => `${file} ${name}`.includes(only));
}

function replayOne(directory: string, scenario: Scenario): ScenarioResult {
	const playback = play(directory, scenario);
	const { played, uncompared, unasked, leftOut } = playback;
	const compared = played.map((one) => ({ ...compare(one), line: one.line }));
	const sum = (values: number[]): number => values.reduce((total, value) => total + value, 0);
	return {
		name: scenario.name,
		file: scenario.file,
		commands: compared.length,
		equalCommands: compared.filter(({ difference }) => difference === '').length,
		lines: sum(compared.map(({ lines }) => lines)),
		equalLines: sum(compared.map(({ equal }) => equal)),
		uncompared,
		unasked,
		leftOut,
		...(scenario.watched ? { sequences: sequencesOf(directory, scenario, playback) } : {}),
		tooFew: compared.length < scenario.atLeast,
		differences: compared
			.filter(({ difference }) => difference !== '')
			.map(({ line, difference }) => ({
				command: `${scenario.file} ${line.seq} ${line.node}$ ${line.cmd!}`,
				difference
			}))
	};
}

/** Compares the tasks' state sequences. Cases that differ are retried with the scenario's other seeds. */
function sequencesOf(directory: string, scenario: Scenario, playback: Playback): ReturnType<typeof compareSequences> {
	const { file, from, to, otherSeeds = [] } = scenario;
	const cases = recordedCases(directory, file, from, to);
	const own = compareSequences(cases, playback.tasks, playback.startMs);
	const others = new Map<number, typeof own>();
	for (const seed of own.differences.length > 0 ? otherSeeds : []) {
		const { tasks, startMs } = play(directory, { ...scenario, seed, isUnwatched: true });
		others.set(seed, compareSequences(cases, tasks, startMs));
	}
	return provenByOthers(own, others);
}

/**
 * Replays the scenarios with other seeds, to find out whether differences from the real swarm are due to chance.
 * @returns for each differing output, how many of the other seeds reproduce the real output
 */
function chances(directory: string, only: string, seeds: number): string[] {
	const rows: string[] = [];
	let met = 0;
	let never = 0;
	for (const scenario of scenariosOf(directory, only)) {
		const usual = replayOne(directory, scenario);
		const differing = [...sequenceDifferences(usual.file, usual.sequences), ...usual.differences];
		if (differing.length === 0) continue;
		const equal = new Map(differing.map(({ command }) => [command, 0]));
		for (let seed = 1; seed <= seeds; seed++) {
			const other = replayOne(directory, { ...scenario, otherSeeds: [], seed: (scenario.seed ?? 1) + seed });
			const still = new Set(
				[...sequenceDifferences(other.file, other.sequences), ...other.differences].map(({ command }) => command)
			);
			for (const [command, count] of equal) if (!still.has(command)) equal.set(command, count + 1);
		}
		for (const { command, difference } of differing) {
			const count = equal.get(command)!;
			if (count > 0) met++;
			else never++;
			rows.push(`${count} of ${seeds}\t${command}\t${reasonFor(command, difference) ?? 'no reason'}`);
		}
	}
	return [...rows, `${met} of ${met + never} differences disappear with at least one of ${seeds} other seeds`];
}

/** Formats the recorded and the simulated output of a command, with nothing masked. */
function shown(directory: string, only: string, number: number): string {
	return scenariosOf(directory, only)
		.filter(({ from, to }) => from <= number && number <= to)
		.flatMap((scenario) => {
			const { played, startMs } = play(directory, scenario);
			return played
				.filter(({ line }) => line.seq === number)
				.map(({ line, at, result }) => {
					const late = (at - startMs) / 1000 - line.t;
					const head = `${scenario.file} ${number}, recorded at ${line.t} s, simulated ${late.toFixed(3)} s later: ${line.node}$ ${line.cmd!}`;
					const real = `Recorded output, exit code ${line.exit}:\n${line.stdout}${line.stderr}`;
					return `${head}\n${real}Simulated output, exit code ${result.code}:\n${result.stdout}${result.stderr}`;
				});
		})
		.join('\n');
}

/** Runs `swarmlab replay [DIR]`. Returns 0 if at least 97% of output lines match and every scenario was complete. */
export function replay(argv: readonly string[]): number {
	const options = parseOptions(argv, REPLAY_OPTIONS);
	const directory = options.positionals[0] ?? RECORDINGS;
	if (!existsSync(directory)) throw new UsageError(`can't find the recordings: there's no folder ${directory}`);
	const only = options.text('only', '');
	if (options.has('seeds')) {
		process.stdout.write(`${chances(directory, only, options.count('seeds', 8)).join('\n')}\n`);
		return 0;
	}
	if (options.has('show')) {
		process.stdout.write(shown(directory, only, options.count('show', 1)));
		return 0;
	}
	const results = replayAll(directory, only);
	const timings = measureAll(directory, only);
	const file = options.text('write', '');
	if (file !== '') writeFileSync(file, differencesText(results));
	const { commands, equalCommands, lines, equalLines } = totals(results);
	if (options.has('json'))
		process.stdout.write(`${JSON.stringify({ results, timings, commands, equalCommands, lines, equalLines })}\n`);
	else process.stdout.write(`${[...timingTable(timings), ...figures(results)].join('\n')}\n`);
	const isAlike = lines > 0 && equalLines / lines >= LEAST_EQUAL && !results.some(({ tooFew }) => tooFew);
	if (timings.some(({ isAlike: isLikeRecorded }) => !isLikeRecorded)) return 1;
	return isAlike ? 0 : 1;
}

/** The fraction of output lines that must match the real swarm's. */
const LEAST_EQUAL = 0.97;

export function totals(
	results: readonly ScenarioResult[]
): Record<'commands' | 'equalCommands' | 'lines' | 'equalLines', number> {
	const of = (key: 'commands' | 'equalCommands' | 'lines' | 'equalLines'): number =>
		results.reduce((total, result) => total + result[key], 0);
	return {
		commands: of('commands'),
		equalCommands: of('equalCommands'),
		lines: of('lines'),
		equalLines: of('equalLines')
	};
}

/** Lists the commands whose output differs for an unknown reason. */
export function unexplained(results: readonly ScenarioResult[]): string[] {
	return results.flatMap(({ file, sequences, differences }) =>
		[...sequenceDifferences(file, sequences), ...differences]
			.filter(({ command, difference }) => reasonFor(command, difference) === undefined)
			.map(({ command }) => command)
	);
}

function sequenceDifferences(
	file: string,
	sequences: ScenarioResult['sequences']
): { command: string; difference: string }[] {
	return (sequences?.differences ?? []).map(({ name, difference, otherSeed }) => ({
		command: `${file}, task states, ${name}${otherSeed === undefined ? '' : ` (as recorded with seed ${otherSeed})`}`,
		difference
	}));
}

export function figures(results: readonly ScenarioResult[]): string[] {
	const percent = (part: number, whole: number): string => `${((100 * part) / Math.max(1, whole)).toFixed(1)}%`;
	const rows = results.map((result) => {
		const notCompared = [
			...(result.uncompared > 0 ? [`${result.uncompared} on a terminal`] : []),
			...(result.unasked.length > 0 ? [`${result.unasked.length} that use an ID from an earlier difference`] : []),
			...[...result.leftOut].map(([why, count]) => `${count} left out (${why})`)
		].join(', ');
		return (
			`${result.file}: ${result.name}: ${result.equalLines} of ${result.lines} lines are the same (${percent(result.equalLines, result.lines)}), ` +
			`${result.equalCommands} of ${result.commands} commands.` +
			(notCompared && ` Not compared: ${notCompared}.`)
		);
	});
	const { commands, equalCommands, lines, equalLines } = totals(results);
	return [
		...rows,
		...results.flatMap(({ file, sequences }) => (sequences ? sequenceTable(file, sequences) : [])),
		`In total, ${equalLines} of ${lines} recorded lines are the same (${percent(equalLines, lines)}), and ${equalCommands} of ${commands} commands.`,
		`${unexplained(results).length} of ${commands - equalCommands} differences are unexplained.`
	];
}

/** Generates the text of test/real/replay/differences.txt: every command whose output differs, with the reason. */
export function differencesText(results: readonly ScenarioResult[]): string {
	let text = '';
	for (const { name, file, differences, sequences } of results) {
		text += `# ${name}\n\n`;
		for (const { command, difference } of [...sequenceDifferences(file, sequences), ...differences]) {
			const reason = reasonFor(command, difference);
			const body = /^$/m.test(difference) ? `----\n${difference}\n----\n----` : difference;
			text += `${reason === undefined ? '' : `# ${reason}\n`}${command}\n----\n${body}\n\n`;
		}
	}
	return `${text.trimEnd()}\n`;
}
