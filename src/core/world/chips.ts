// The words that a phone offers for building a command by tapping. They come from the shell's completion, the cluster's
// view, the user's own commands and those on the screen. No request is sent, so asking leaves no trace, and no solution
// is known here.
import { dockerChoices, finished, numbers, type Surroundings } from '../docker/complete-by-touch.ts';
import { dockerCommands } from '../docker/lazy.ts';
import { actualWords, complete, splitCommand } from '../shell/line-editor/completion.ts';
import type { Process } from '../sim/process.ts';
import type { ClusterView } from '../view/cluster.ts';
import type { Machine } from './machine.ts';
import type { World } from './world.ts';

export interface ChipRequest {
	machine: string;
	/** The command line up to the cursor. */
	line: string;
	/** The command lines that the user has run on any machine, oldest first. */
	earlier: readonly string[];
	/** The command lines and single options that the user can read in a lesson's step. Their words are offered first. */
	shown?: readonly string[];
}

export interface Chip {
	label: string;
	/** The command line after a tap. */
	line: string;
}

const MAX_CHIPS = 120;
/** Words that the shell would take as they are. Others would need their quotes back. */
const PLAIN = /^(?:(?:[\w@%+=:,./-]|!=)+|\|) ?$/;
const FIRST_WORDS = ['docker service', 'docker node', 'docker', 'curl', 'fault'];
const OTHER_PROGRAMS = ['ufw', 'systemctl', 'ls', 'cat', 'cd', 'ping', 'ssh', 'clear'];
const FILTERS = ['grep', 'head', 'tail', 'sort', 'wc'];
const UFW_VERBS = ['status', 'allow', 'deny', 'delete', 'enable', 'disable'];
/** SSH, and the ports that a swarm's nodes use among each other. */
const NODE_PORTS = [22, 2377, 4789, 7946];

/** Returns the chips for a line, likeliest first. The process only yields to wait for lazy modules. */
export function* chipsFor(world: World, request: ChipRequest): Process<Chip[]> {
	const { machine: name, line, earlier, shown = [] } = request;
	const machine = world.machine(name);
	const { shell } = machine;
	if (!shell || !machine.isOn) return [];
	const { words, word, start, isRedirect } = splitCommand(line);
	const actual = actualWords(shell, words);
	const commandsIn = (text: string): string[][] =>
		splitCommand(`${text};`).earlier.map((one) => actualWords(shell, one));
	const history = earlier.toReversed().flatMap(commandsIn);
	const inStep = shown.flatMap(commandsIn);
	const used = history.filter(([program]) => program === actual[0]);
	const byTab = function* (): Process<string[]> {
		const { candidates } = yield* complete(shell, line, line.length);
		return candidates.map((one) => (/[/=-]$/.test(one) ? one : `${one} `));
	};

	let choices: string[];
	if (isRedirect) choices = yield* byTab();
	else if (actual.length === 0) {
		const usual = line.slice(0, start).trimEnd().endsWith('|')
			? FILTERS
			: [...FIRST_WORDS, ...[...inStep, ...history].flatMap(([one]) => one ?? []), ...OTHER_PROGRAMS];
		const exists = (words: string): boolean => words === 'cd' || machine.programNames().includes(words.split(' ')[0]!);
		choices = [...finished(usual.filter(exists)), ...(word === '' ? [] : yield* byTab())];
	} else if (actual[0] === 'docker' && machine.program('docker')) {
		// Tab would ask the engine for names, so docker's completion gets them from the view instead.
		const around = { ...surroundingsOf(world.view, machine), earlier: used, shown: inStep };
		const own = yield* dockerChoices(yield* dockerCommands(machine.clientEra), around, actual, word);
		choices = [...own.filter((one) => PLAIN.test(one)), ...(yield* filesFor(machine, actual, word))];
	} else {
		const own = networkChoices(world.view, actual, word);
		const hasOwn = own.length > 0 || machine.program(actual[0]!)?.complete !== undefined;
		const again = hasOwn && actual[0] !== 'curl' ? [] : finished(used.flatMap((one) => one.slice(1)));
		const rest = own.length > 0 ? [] : yield* byTab();
		choices = [...[...own, ...again].filter((one) => PLAIN.test(one)), ...rest, ...(actual.length > 1 ? ['| '] : [])];
	}

	// A label leaves out what's finished already, such as the `node.role==` before `worker`.
	const stem = /^.*[=,:/]/.exec(word)?.[0].length ?? 0;
	return [...new Set(choices)]
		.filter((choice) => choice.startsWith(word) && choice !== word)
		.slice(0, MAX_CHIPS)
		.map((choice) => ({ label: choice.slice(stem).trim() || choice.trim(), line: line.slice(0, start) + choice }));
}

/** Offers files where docker reads one: for a stack, a build, a secret or a config. */
function* filesFor({ shell }: Machine, words: readonly string[], word: string): Process<string[]> {
	const takesFile = / (deploy( .*)? (-c|--compose-file)|build( .*)?|(secret|config) create \S+|--(env-)?file)$/;
	if (!takesFile.test(words.join(' '))) return [];
	const redirect = `< ${word}`;
	const { candidates } = yield* complete(shell!, redirect, redirect.length);
	return candidates.map((one) => (one.endsWith('/') ? one : `${one} `));
}

/** Offers the cluster's machines and ports to the programs that take them. */
function networkChoices(view: ClusterView, [program, ...args]: readonly string[], word: string): string[] {
	const machines = [...view.machines.values()];
	const names = machines.map(({ name }) => name);
	const published = machines.flatMap(({ ports, containers }) => [
		...ports.map(({ port }) => port),
		...[...containers.values()].flatMap(({ ports = [] }) => ports)
	]);
	if (program === 'ping' || program === 'ssh') return finished(names);
	if (program === 'curl') {
		const host = /^.*:(?=\d*$)/.exec(word)?.[0];
		if (host) return [...finished(published.map((port) => host + port)), ...numbers(word)];
		return [...[...names, '127.0.0.1'].map((name) => `${name}:`), '-s '];
	}
	if (program !== 'ufw') return [];
	if (args.length === 0) return finished(UFW_VERBS);
	if (args.at(-1) === 'delete') return finished(['allow', 'deny']);
	if (args.at(-1) === 'status') return finished(['numbered', 'verbose']);
	if (args.at(-1) !== 'allow' && args.at(-1) !== 'deny') return [];
	if (word === '') return [...NODE_PORTS, ...published].sort((a, b) => a - b).map((port) => `${port}/`);
	const [port] = word.split('/');
	return [`${port}/tcp `, `${port}/udp `, ...(word.includes('/') ? [] : numbers(word))];
}

function surroundingsOf(view: ClusterView, { hostname }: Machine): Omit<Surroundings, 'earlier' | 'shown'> {
	const store = view.bestStore();
	const own = view.machines.get(hostname)!;
	const nodes = [...(store?.nodes.values() ?? [])];
	const services = [...(store?.services.values() ?? [])];
	const containers = [...own.containers.values()];
	const hasTwin = (name: string): boolean => nodes.filter((node) => node.hostname === name).length > 1;
	return {
		names: {
			// Docker refuses a name that two nodes share, so those are offered by their IDs, too.
			node: nodes.flatMap(({ id, hostname: name }) => (hasTwin(name) ? [name, id] : name || id)),
			service: services.map(({ name }) => name),
			container: containers.map(({ name }) => name),
			network: [...(store?.networks.values() ?? [])].map(({ name }) => name),
			image: [...services, ...containers].map(({ image }) => image.split('@')[0]!.replace(/:latest$/, '')),
			secret: [...(store?.secrets.values() ?? [])],
			config: [...(store?.configs.values() ?? [])],
			volume: [...own.volumes.keys()].filter((name) => !name.startsWith('/'))
		},
		services: services.map(({ name, ports, settings }) => ({
			name,
			ports,
			constraints: settings?.value.constraints ?? [],
			env: Object.keys(settings?.value.env ?? {}),
			labels: Object.keys(settings?.value.labels ?? {}),
			mounts: settings?.value.mounts.map(({ target }) => target) ?? []
		})),
		nodeLabels: nodes.flatMap(({ labels }) => Object.entries(labels?.value ?? {}).map((pair) => pair.join('='))),
		addresses: [own.address, ...(own.publicAddress ? [own.publicAddress] : [])],
		managerAddresses: [...view.machines.values()].filter(({ manager }) => manager).map(({ address }) => address)
	};
}
