// Extends Tab's completions, so that a whole docker command can be tapped together. A finished word ends in a space.
import type { Process } from '../sim/process.ts';
import type { Command, CompletionKind, Flag } from './command.ts';
import { commandOf, completeFrom, flagExpectingValue, withoutGlobalFlags } from './complete.ts';
import type { CommandTree } from './help.ts';

/** What exists in the cluster, and what the user has run. */
export interface Surroundings {
	names: Readonly<Record<CompletionKind, readonly string[]>>;
	services: readonly ServiceFacts[];
	/** The nodes' labels, as `key=value`. */
	nodeLabels: readonly string[];
	/** The machine's own addresses. */
	addresses: readonly string[];
	managerAddresses: readonly string[];
	/** The words of earlier docker commands, newest first. */
	earlier: readonly (readonly string[])[];
	/** The words of each command that a lesson's step shows. An option in the step's prose counts as a one-word command. */
	shown: readonly (readonly string[])[];
}

interface ServiceFacts {
	name: string;
	constraints: readonly string[];
	ports: readonly { published: number; target: number }[];
	env: readonly string[];
	labels: readonly string[];
	mounts: readonly string[];
}

/** The words that come before the alphabetical rest, because only the first few fit on a phone. */
// prettier-ignore
const COMMON = [
	'service', 'node', 'swarm', 'stack', 'network', 'ls', 'ps', 'create', 'update', 'scale', 'rm',
	'--name', '--replicas', '--publish', '--constraint', '--constraint-add', '--constraint-rm', '--image', '--publish-add',
	'--publish-rm', '--mode', '--network', '--reserve-memory', '--limit-memory', '--replicas-max-per-node', '--detach',
	'--force', '--env', '--env-add', '--mount', '--network-add', '--availability', '--role', '--label-add', '--token'
];
const OPTIONS_BEFORE_IMAGE = 5;
const REPEATABLE: readonly Flag['type'][] = ['list', 'port', 'mount', 'network', 'secret', 'config', 'filter', 'pref'];
/** Names and images to start with in an empty cluster. */
const STARTERS = { name: ['web', 'app', 'db'], image: ['nginx', 'httpd', 'redis', 'alpine'] };
const USUAL_PORTS = [{ published: 8080, target: 80 }];

/** A command line, as far as it has been typed. */
interface Parts {
	command: Command;
	/** The words up to the command's name. */
	head: string[];
	options: { flag: Flag; value: string }[];
	/** The options as they were written, such as `-p`, by their long form. */
	spellings: [long: string, written: string][];
	args: string[];
	/** The flag whose value comes next. */
	open: Flag | undefined;
}

/**
 * Returns what can stand in place of `word`, likeliest first. The caller drops those that don't begin with it.
 * @param words the preceding words, starting with the program name
 */
export function* dockerChoices(
	tree: CommandTree,
	around: Surroundings,
	words: readonly string[],
	word: string
): Process<string[]> {
	function* byTab(before: readonly string[], begun = ''): Process<string[]> {
		const names = function* (kind: CompletionKind): Process<string[]> {
			return [...around.names[kind]];
		};
		const found = yield* completeFrom(tree, names, before, begun);
		return found.sort((a, b) => rankOf(a) - rankOf(b)).map((one) => (one.endsWith('=') ? one : `${one} `));
	}
	const parts = partsOf(tree, words);
	if (!parts) {
		const next = around.shown.flatMap((line) => (words.every((one, i) => one === line[i]) && line[words.length]) || []);
		return [...withFirst(finished(next), yield* byTab(words, word)), '--help '];
	}
	const { command, head, options, args, open } = parts;
	const earlier = around.earlier.flatMap((line) => partsOf(tree, line) ?? []);
	if (open) {
		const taken = finished(options.flatMap(({ flag, value }) => (flag.name === open.name ? value : [])));
		const values = [...(yield* byTab(words)), ...valuesOf(open, parts, around, earlier, word)];
		return values.filter((value) => !taken.includes(value));
	}
	const names = [...argumentsOf(parts, around, earlier, word), ...(yield* byTab([...head, ...args]))];
	// The words after an image or a container are the container's own command.
	if (command.interspersed === false && args.length > 0) return names;
	const spent = options.flatMap(({ flag }) => (REPEATABLE.includes(flag.type) ? [] : `--${flag.name} `));
	const unspent = (yield* byTab(head, '-')).filter((flag) => !spent.includes(flag));
	const shown = around.shown.flatMap(
		(line) => partsOf(tree, line[0]?.startsWith('-') ? [...head, ...line] : line) ?? []
	);
	const flags = asWritten(unspent, spellingsIn(shown, command), spellingsIn(earlier, command));
	const pipe = args.length >= command.args.min ? ['| '] : [];
	if (args.length >= (command.args.max ?? Infinity)) return [...flags, ...pipe];
	// No option can follow an image, so the images wait until the most common options have been offered.
	return [...(command.completes === 'image' ? flags.slice(0, OPTIONS_BEFORE_IMAGE) : []), ...names, ...flags, ...pipe];
}

/** Moves those of the `first` words to the front that are among the `choices`. */
const withFirst = (first: readonly string[], choices: readonly string[]): string[] => [
	...new Set([...first.filter((word) => choices.includes(word)), ...choices])
];

const spellingsIn = (lines: readonly Parts[], command: Command): Parts['spellings'] =>
	lines.flatMap((line) => (line.command === command ? line.spellings : []));

/** Puts the step's options first, and spells each as the step or the user has. The long forms of short ones come last. */
function asWritten(flags: readonly string[], shown: Parts['spellings'], earlier: Parts['spellings']): string[] {
	const spellings = new Map([...shown, ...earlier].reverse());
	const first = shown.map(([long]) => long);
	return [...new Set([...withFirst(first, flags).map((long) => spellings.get(long) ?? long), ...flags])];
}

const rankOf = (word: string): number => (COMMON.includes(word) ? COMMON.indexOf(word) : COMMON.length);

export const finished = (words: readonly (string | number)[]): string[] => words.map((word) => `${word} `);

/** Continues the number at the end of `word` with a digit, or ends it with one of the `endings`. */
export function numbers(word: string, endings: readonly string[] = []): string[] {
	return [...(/\d$/.test(word) ? endings : []), ...'0123456789'].map((next) => word + next);
}

function partsOf(tree: CommandTree, words: readonly string[]): Parts | undefined {
	const given = withoutGlobalFlags(tree, words.slice(1));
	const { command, depth } = commandOf(tree, given);
	if (!command) return undefined;
	const parts: Parts = {
		command,
		head: ['docker', ...given.slice(0, depth)],
		options: [],
		spellings: [],
		args: [],
		open: undefined
	};
	for (const word of given.slice(depth)) {
		if (parts.open) {
			parts.options.push({ flag: parts.open, value: word });
			parts.open = undefined;
		} else if (!word.startsWith('-') || (command.interspersed === false && parts.args.length > 0)) {
			parts.args.push(word);
		} else {
			parts.open = flagExpectingValue(command.flags, word);
			const [, name, value = ''] = /^--([^=]+)(?:=(.*))?$/.exec(word) ?? [];
			const letters = /^-[a-z]+$/i.test(word) ? [...word] : [];
			for (const flag of command.flags.filter((one) => one.name === name || letters.includes(one.short ?? ''))) {
				parts.spellings.push([`--${flag.name} `, name ? `--${name} ` : `-${flag.short!} `]);
				if (flag !== parts.open) parts.options.push({ flag, value });
			}
		}
	}
	return parts;
}

/** `--constraint`, `--constraint-add` and `--constraint-rm` take the same values. */
const familyOf = ({ name }: Flag): string => name.replace(/-(add|rm)$/, '');

function valuesOf(
	flag: Flag,
	{ command, args }: Parts,
	around: Surroundings,
	earlier: Parts[],
	word: string
): string[] {
	const named = around.services.filter(({ name }) => args.includes(name));
	const services = named.length > 0 ? named : around.services;
	const family = familyOf(flag);
	const used = earlier.flatMap(({ options }) =>
		options.flatMap((one) => (familyOf(one.flag) === family ? one.value : []))
	);
	const ports = services.flatMap((service) => service.ports);
	if (flag.name.endsWith('-rm')) {
		if (family === 'constraint') return finished(services.flatMap(({ constraints }) => constraints));
		if (family === 'publish') return finished(ports.map(({ target }) => target));
		if (family === 'env') return finished(services.flatMap(({ env }) => env));
		if (family === 'mount') return finished(services.flatMap(({ mounts }) => mounts));
		if (family !== 'label') return [];
		if (command.path === 'node update') return finished(around.nodeLabels.map((label) => label.split('=')[0]!));
		return finished(services.flatMap(({ labels }) => labels));
	}
	if (family === 'constraint') return constraints(around, word);
	if (family === 'publish') return publishedPorts(flag, [...used.flatMap(portPair), ...ports, ...USUAL_PORTS], word);
	if (flag.type === 'bytes') return numbers(word, ['M ', 'G ']);
	if (flag.type === 'duration') return numbers(word, ['s ', 'm ', 'h ']);
	if (flag.type === 'decimal' || flag.type === 'float') return numbers(word, word.includes('.') ? [] : ['.']);
	if (/^u?int/.test(flag.type)) return numbers(word);
	if (flag.name.endsWith('-addr')) return finished(around.addresses);
	// A token that was used earlier may be another role's, and the page offers the one that was printed last.
	if (flag.name === 'token') return [];
	if (flag.name !== 'name') return finished(used);
	const taken = around.names[command.path === 'service create' ? 'service' : 'container'];
	return finished([...used, ...STARTERS.name].filter((name) => !taken.includes(name)));
}

/** Offers an attribute with its operator first, and then the values that the nodes have. */
function constraints({ names, nodeLabels }: Surroundings, word: string): string[] {
	const facts = [
		...['manager', 'worker'].map((role) => `node.role=${role}`),
		...names.node.map((name) => `node.hostname=${name}`),
		...nodeLabels.map((label) => `node.labels.${label}`)
	];
	return facts.flatMap((fact) =>
		['==', '!='].map((operator) => {
			const start = fact.slice(0, fact.indexOf('=')) + operator;
			return word.startsWith(start) ? `${fact.replace('=', operator)} ` : start;
		})
	);
}

function portPair(value: string): { published: number; target: number }[] {
	const [, published, target] = /^(\d+):(\d+)$/.exec(value) ?? [];
	return published ? [{ published: Number(published), target: Number(target) }] : [];
}

/** Offers the short form, such as `8080:80`, and the long one where the flag has it. */
function publishedPorts(flag: Flag, known: ServiceFacts['ports'], word: string): string[] {
	const ports = known.filter(({ published }) => published > 0);
	const short = ports.map(({ published, target }) => `${published}:${target} `);
	const modes = flag.type === 'port' ? ['mode=host,', 'mode=ingress,'] : [];
	if (!word.includes('='))
		return [...modes, ...short, ...(/^[\d:]*$/.test(word) ? numbers(word, word.includes(':') ? [] : [':']) : [])];
	const missing = ['published', 'target'].filter((key) => !word.includes(`${key}=`));
	if (/(published|target)=\d*$/.test(word))
		return numbers(
			word,
			missing.map((key) => `,${key}=`)
		);
	const stem = word.slice(0, word.lastIndexOf(',') + 1);
	const pairs = missing.length === 2 ? ports.map((port) => `published=${port.published},target=${port.target} `) : [];
	return [...modes, ...[...pairs, ...missing.map((key) => `${key}=`)].map((rest) => stem + rest)];
}

function argumentsOf({ command, args }: Parts, around: Surroundings, earlier: Parts[], word: string): string[] {
	if (command.path === 'service scale') return word.includes('=') ? numbers(word) : [];
	if (command.path === 'swarm join') return finished(around.managerAddresses.map((address) => `${address}:2377`));
	const used = earlier
		.filter(
			(one) => one.command === command && (command.completes !== 'image' || args.every((arg, i) => one.args[i] === arg))
		)
		.flatMap((one) => one.args[args.length] ?? []);
	if (command.completes === 'image') return finished([...used, ...(args.length === 0 ? STARTERS.image : [])]);
	// Names that were used earlier may be gone, and Tab's completions have those that exist.
	const isName = command.completes !== undefined && (args.length === 0 || command.interspersed !== false);
	return isName ? [] : finished(used);
}
