import { notADuration, parseDuration } from '../core/lesson/parse/duration.ts';
import { nearMiss } from '../core/lesson/script/near-miss.ts';
import {
	ignoredComment,
	readScript,
	AMBIGUOUS_DIRECTIVES,
	type ScriptLine,
	type Statement
} from '../core/lesson/script/read-script.ts';
import {
	classicShape,
	DEFAULT_NETWORK,
	MANAGERS_MAX,
	numberedMachines,
	WORKERS_MAX,
	type ClusterShape
} from '../core/world/cluster-shape.ts';
import { DAY_MS, MAX_RECORDING_MS } from '../core/world/recording.ts';
import { UsageError } from './usage-error.ts';

type Parsed =
	| Statement
	| { type: 'cluster'; shape: ClusterShape }
	/** `tty`, `interrupt` and `keys` modify the next command: they give it a TTY, interrupt it, or send it keystrokes. */
	| { type: 'tty' }
	| { type: 'interrupt'; ms: number }
	| { type: 'keys'; ms: number; text: string }
	/** Applies to the rest of the file: skip it for docker clients older than this version. */
	| { type: 'since'; version: string }
	| { type: 'warning'; text: string }
	/** An invalid line. `isCluster` is set if it was meant to define the cluster, so the script can't run at all. */
	| { type: 'problem'; text: string; isCluster?: true };

/**
 * One step of a script file. If `mayBeComment` is true, the line might be an ordinary comment, so its errors are only
 * warnings.
 */
export type ScriptStep = Parsed & { line: number; source: string; mayBeComment: boolean };

/** Parses a script file (see docs/reference/scripts.md), ignoring trailing whitespace. */
export function parseScript(text: string): ScriptStep[] {
	const lines = text.split('\n').map((line) => line.trimEnd());
	const steps = readScript(lines, (i) => i + 1).flatMap((one): ScriptStep[] => {
		const { line, source } = one;
		const hasDiff = one.type === 'change' && one.diff.length > 0;
		const mayBeComment = !hasDiff && AMBIGUOUS_DIRECTIVES.some((name) => source.startsWith(`# ${name}`));
		const step = stepOf(one);
		return step ? [{ ...step, line, source, mayBeComment }] : [];
	});
	// Don't run possible comments such as `# reboot test` before the `# cluster` line, because that would start the
	// default cluster.
	const cluster = steps.findIndex(({ type }) => type === 'cluster');
	return steps.map((step, i) =>
		i < cluster && step.mayBeComment ? { ...step, type: 'problem', text: "there's no cluster yet." } : step
	);
}

/** Converts a line to a step. Returns undefined for a comment such as `# create the service`. */
function stepOf(line: ScriptLine): Parsed | undefined {
	if (line.type === 'setting') return parseSetting(line.name, line.words);
	if (line.type === 'near miss') return { type: 'warning', text: ignoredComment(line.meant) };
	if (line.type === 'wait' && line.ms > MAX_RECORDING_MS)
		return tooLong(line.source.split(/\s+/).findLast(parseDuration)!);
	if (line.type !== 'change' || line.diff.length > 0) return line;
	if (!nearMiss(line.source)) return undefined;
	return {
		type: 'problem',
		text: "the file's lines are missing below it. Begin new ones with `+`, and removed ones with `-`."
	};
}

function tooLong(duration: string): Parsed {
	return {
		type: 'problem',
		text: `\`${duration}\` is too long. The simulation runs for ${MAX_RECORDING_MS / DAY_MS} days at most.`
	};
}

function parseSetting(name: string, words: string): Parsed {
	switch (name) {
		case 'cluster':
			return clusterStep(() => formedShape(words));
		case 'machines':
			return clusterStep(() => looseShape(words.split(/\s+/)));
		case 'classic':
			if (words === 'rc1' || words === '1.2.5') return { type: 'cluster', shape: classicShape(words) };
			return {
				type: 'problem',
				text: '`# classic` needs the version of standalone Swarm: rc1 or 1.2.5',
				isCluster: true
			};
		case 'tty':
			return { type: 'tty' };
		case 'since':
			return { type: 'since', version: words };
		default: {
			const [duration = '', ...rest] = words.split(' ');
			const ms = parseDuration(duration);
			if (ms === undefined) return { type: 'problem', text: notADuration(duration) };
			if (ms > MAX_RECORDING_MS) return tooLong(duration);
			return name === 'keys' ? keys(ms, rest.join(' ')) : { type: 'interrupt', ms };
		}
	}
}

function clusterStep(shape: () => ClusterShape): Parsed {
	try {
		return { type: 'cluster', shape: shape() };
	} catch (error) {
		if (!(error instanceof UsageError)) throw error;
		return { type: 'problem', text: error.message, isCluster: true };
	}
}

/** Parses `# keys`. Special keys use JSON string escapes, such as `\r` and `\u0003`. */
function keys(ms: number, text: string): Parsed {
	try {
		return { type: 'keys', ms, text: JSON.parse(`"${text}"`) as string };
	} catch {
		return {
			type: 'problem',
			text: `can't read the keys \`${text}\`. Write \\r for Enter, \\u0003 for Ctrl-C, \\" for a quote and \\\\ for a backslash.`
		};
	}
}

/**
 * Parses a size such as '3m2w' (three managers, two workers) into a cluster that is already a swarm.
 * @throws UsageError
 */
export function formedShape(text: string): ClusterShape {
	const match = /^(\d+)m(?:(\d+)w)?$/.exec(text);
	const managers = Number(match?.[1]);
	const workers = Number(match?.[2] ?? 0);
	if (!match || managers < 1 || managers > MANAGERS_MAX || workers > WORKERS_MAX)
		throw new UsageError(
			`\`${text}\` isn't a cluster size. Write 3m2w for three managers and two workers; the limits are ${MANAGERS_MAX} managers and ${WORKERS_MAX} workers.`
		);
	return { machines: numberedMachines(managers, workers), formed: true, network: DEFAULT_NETWORK };
}

/** Returns the error message for an unknown machine name. */
export function unknownMachine(name: string, machines: readonly { hostname: string }[]): string {
	return `there's no machine called \`${name}\`. Available machines: ${machines.map(({ hostname }) => hostname).join(', ')}.`;
}

/**
 * Returns a cluster whose machines run Docker, but aren't in a swarm yet.
 * @throws UsageError
 */
export function looseShape(names: readonly string[]): ClusterShape {
	const wrong = names.find((name, i) => !/^[a-z][a-z0-9-]{0,30}$/.test(name) || names.indexOf(name) !== i);
	if (wrong !== undefined || names.length === 0)
		throw new UsageError(
			`machines need different names made of lowercase letters, digits and hyphens, such as node1 and node2. \`${wrong ?? ''}\` doesn't work.`
		);
	const machines = names.map((name, i) => ({
		name,
		role: /^m/.test(name) ? ('manager' as const) : ('worker' as const),
		host: i + 1
	}));
	return { machines, formed: false, network: DEFAULT_NETWORK };
}
