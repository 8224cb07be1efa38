import { notADuration, parseDuration } from '../core/lesson/duration.ts';
import { isIncomplete, withPlainBlanks } from '../core/lesson/shell-lines.ts';
import {
	classicShape,
	DEFAULT_NETWORK,
	MANAGERS_MAX,
	numberedMachines,
	WORKERS_MAX,
	type ClusterShape
} from '../core/world/cluster-shape.ts';
import { DAY_MS, LONGEST_MS, MACHINE_NAME } from '../core/world/recording.ts';
import { UsageError } from './usage-error.ts';
import { nearMiss } from './near-miss.ts';

/** One step of a script. `swarmlab exec` and `swarmlab conformance` run the steps in order. */
export type ScriptStep = { line: number } & (
	| { type: 'cluster'; shape: ClusterShape }
	| { type: 'wait'; ms: number }
	| { type: 'fault'; text: string }
	/** These three apply to the next command: run it on a terminal, interrupt it, type keys. */
	| { type: 'tty' }
	| { type: 'interrupt'; ms: number }
	| { type: 'keys'; ms: number; text: string }
	/** Applies to the rest of the file: skip it for docker clients older than this version. */
	| { type: 'since'; version: string }
	| { type: 'command'; machine: string; command: string }
	| { type: 'warning'; text: string }
	/** `isCluster`: the line should have chosen the machines, so nothing after it makes sense. */
	| { type: 'problem'; text: string; isCluster?: true }
);

const PROMPT = /^(?:root@([a-z][a-z0-9-]*) ?\$? |([a-z][a-z0-9-]*)\$(?: |$))(.*)$/;
const DIRECTIVE = /^#( ?)(cluster|machines|classic|wait|fault|tty|interrupt|keys|since)(?:\s+(.*))?$/;

/**
 * Reads a script. Commands have a prompt (`mgr1$ docker node ls`); an incomplete command continues on the next line.
 * Directives start with #:
 * - `# cluster 3m3w`, `# machines a b c` or `# classic rc1` (the machines of standalone Swarm) choose the cluster;
 * - `# wait 30s` and `# fault stop mgr1` happen between commands;
 * - `# tty`, `# interrupt 5s` and `# keys 1s exit\r` apply to the next command;
 * - `# since 28.2` applies to the rest of the file.
 *
 * Any other line that starts with # is a comment. If it looks like a misspelt directive, there's a warning. Lines can be
 * indented, and blanks at their end don't count.
 */
export function parseScript(text: string): ScriptStep[] {
	const lines = text.split('\n').map((line) => withPlainBlanks(line).trimEnd());
	const steps: ScriptStep[] = [];
	for (let i = 0; i < lines.length; i++) {
		const line = i + 1;
		const indent = /^\s*/.exec(lines[i]!)![0];
		const content = lines[i]!.slice(indent.length);
		if (content === '') continue;
		if (content.startsWith('#')) {
			steps.push(...parseComment(content).map((step) => ({ line, ...step })));
			continue;
		}
		const prompt = PROMPT.exec(content);
		if (!prompt) {
			const shown = content.length > 60 ? `${content.slice(0, 60)}…` : content;
			steps.push({
				line,
				type: 'problem',
				text: `commands need a prompt such as \`mgr1$ \`, and comments start with #. This line has neither: ${shown}`
			});
			continue;
		}
		let command = prompt[3]!;
		while (isIncomplete(command) && i + 1 < lines.length) command += `\n${continuation(lines[++i]!, indent)}`;
		steps.push({ line, type: 'command', machine: prompt[1] ?? prompt[2]!, command });
	}
	return steps;
}

/** A line that continues a command, without the command's indentation and the prompt `> `. */
function continuation(line: string, indent: string): string {
	return (line.startsWith(indent) ? line.slice(indent.length) : line).replace(/^> /, '');
}

type Parsed = ScriptStep extends infer S ? (S extends { line: number } ? Omit<S, 'line'> : never) : never;

/** A line that starts with #. @returns no steps for a comment */
function parseComment(text: string): Parsed[] {
	const directive = DIRECTIVE.exec(text);
	if (!directive) {
		const meant = nearMiss(text);
		return meant === undefined
			? []
			: [{ type: 'warning', text: `this line is ignored because it's a comment. Did you mean \`${meant}\`?` }];
	}
	const [, space, name, words = ''] = directive;
	const step = parseDirective(name!, words.trim());
	return space === ' '
		? [step]
		: [{ type: 'warning', text: `write a space after the #: \`# ${text.slice(1)}\`` }, step];
}

function parseDirective(name: string, words: string): Parsed {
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
		case 'fault':
			return { type: 'fault', text: words };
		case 'tty':
			return { type: 'tty' };
		case 'since':
			return { type: 'since', version: words };
		default: {
			const [duration = '', ...rest] = words.split(' ');
			const ms = parseDuration(duration);
			if (ms === undefined) return { type: 'problem', text: notADuration(duration) };
			if (ms > LONGEST_MS)
				return {
					type: 'problem',
					text: `\`${duration}\` is too long. The simulation runs for ${LONGEST_MS / DAY_MS} days at most.`
				};
			if (name === 'keys') return keys(ms, rest.join(' '));
			return { type: name as 'wait' | 'interrupt', ms };
		}
	}
}

function clusterStep(shape: () => ClusterShape): Parsed {
	try {
		return { type: 'cluster', shape: shape() };
	} catch (error) {
		return { type: 'problem', text: (error as UsageError).message, isCluster: true };
	}
}

/** Special keys are written as in a JSON string: `\r`, `\u0003`. */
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

/** '3m2w' → a swarm that is already formed. @throws UsageError */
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

/** What to say when a script names a machine that isn't there. */
export function unknownMachine(name: string, machines: readonly { hostname: string }[]): string {
	return `there's no machine called \`${name}\`. Available machines: ${machines.map(({ hostname }) => hostname).join(', ')}.`;
}

/** Machines that run Docker but aren't in a swarm yet. @throws UsageError */
export function looseShape(names: readonly string[]): ClusterShape {
	const wrong = names.find((name, i) => !MACHINE_NAME.test(name) || names.indexOf(name) !== i);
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
