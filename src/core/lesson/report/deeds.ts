// Turns a test's actions into deeds. Commands are read from the programs that they really ran.
import type { TimedResult } from '../run/test-goal.ts';
import { programsIn } from '../script/command-effects.ts';
import type { ProgramFacts } from '../snapshot/programs.ts';
import { singleFaults } from '../../view/text/faults.ts';
import type { Deed, TimedDeed } from './test-report.ts';

type Program = Pick<ProgramFacts, 'name' | 'args'>;

const CLIENTS = ['curl', 'wget', 'nc'];
const FAULTS: Readonly<Record<string, 'split' | 'repair' | 'killTasks'>> = {
	partition: 'split',
	repair: 'repair',
	'kill task': 'killTasks'
};

/** Returns the name of the shell script that a line runs, if there is one. */
export function scriptIn(line: string): string | undefined {
	const paths = programsIn(line).map(({ name, args }) => (['sh', 'bash', 'ssh'].includes(name) ? args.at(-1) : name));
	return paths.find((path) => path?.endsWith('.sh'))?.replace(/^.*\//, '');
}

/** @param isSecret true in an incident, where the exact deed could point at the cause */
export function deedsOf(played: readonly TimedResult[], isSecret: boolean): TimedDeed[] {
	const deeds = played.flatMap((one) =>
		deedsOfAction(one).map((deed) => ({ ...(isSecret ? veiled(deed) : deed), from: one.from, to: one.to }))
	);
	return withReboots(joined(deeds));
}

function deedsOfAction({ action, result, leader, programs: ran }: TimedResult): Deed[] {
	if (action.type === 'wait') return [{ kind: 'wait', names: [] }];
	if (action.type === 'fault')
		return result.code === 0 ? singleFaults(action.text).map((text) => faultDeed(text.split(/\s+/), leader)) : [];
	if (action.type !== 'command') return [];
	const script = scriptIn(action.text);
	if (script) return [{ kind: 'script', names: [script] }];
	const changes = ran.flatMap((program) => (program.code === 0 && changeBy(program, program.machine)) || []);
	if (changes.length > 0) return changes;
	if (ran.length > 0 && ran.every(({ name }) => name === 'visitors')) return [];
	return [{ kind: ran.some(({ name }) => CLIENTS.includes(name)) ? 'request' : 'command', names: [action.node] }];
}

function faultDeed([first = '', second, machine]: readonly string[], leader = 'leader'): Deed {
	if (first === 'power' && machine)
		return { kind: second === 'off' ? 'powerOff' : 'powerOn', names: [machine === 'leader' ? leader : machine] };
	return { kind: FAULTS[first] ?? FAULTS[`${first} ${second}`] ?? 'fault', names: [] };
}

function changeBy({ name, args }: Program, machine: string): Deed | undefined {
	const words = args.flatMap((word) => /^(--[\w-]+)=(.*)$/.exec(word)?.slice(1) ?? word);
	const valueOf = (option: string): string | undefined =>
		words.includes(option) ? words[words.indexOf(option) + 1] : undefined;
	const operands = args.filter((word) => !word.startsWith('-'));
	const names = args.slice(-1);
	switch (name) {
		case 'docker stack deploy':
			return { kind: 'deploy', names };
		case 'docker stack rm':
			return { kind: 'removeStack', names: operands };
		case 'docker service create':
			return { kind: 'create', names: [] };
		case 'docker service rm':
			return { kind: 'remove', names: operands };
		case 'docker service rollback':
			return { kind: 'rollBack', names };
		case 'docker service scale': {
			const pairs = operands.map((word) => word.split('='));
			const [replicas, other] = new Set(pairs.map(([, count]) => Number(count)));
			const scaled = pairs.map(([service]) => service!);
			return other === undefined
				? { kind: 'scale', names: scaled, replicas: replicas! }
				: { kind: 'update', names: scaled };
		}
		case 'docker service update': {
			const image = valueOf('--image')?.replace(/^.*\//, '');
			return image
				? { kind: 'release', names, image }
				: { kind: words.includes('--force') ? 'replace' : 'update', names };
		}
		case 'docker node update': {
			const availability = valueOf('--availability');
			if (availability !== 'drain' && availability !== 'active') return undefined;
			return { kind: availability === 'drain' ? 'drain' : 'activate', names };
		}
		case 'systemctl':
		case 'service':
			return args.includes('restart') && args.includes('docker')
				? { kind: 'restartDocker', names: [machine] }
				: undefined;
		case 'fault':
			return faultDeed(args);
		default:
			return undefined;
	}
}

/** Keeps only what a running test shows as its activity: power, deploys, updates and requests. */
function veiled(deed: Deed): Deed {
	switch (deed.kind) {
		case 'release':
		case 'scale':
		case 'rollBack':
		case 'replace':
			return { kind: 'update', names: deed.names };
		case 'script':
			return { kind: 'script', names: [] };
		case 'split':
		case 'killTasks':
			return { kind: 'fault', names: [] };
		default:
			return deed;
	}
}

/** Joins neighbours that only differ in their names, such as the power cuts of three machines at once. */
function joined(deeds: readonly TimedDeed[]): TimedDeed[] {
	const all: TimedDeed[] = [];
	for (const deed of deeds) {
		const last = all.at(-1);
		if (last?.kind !== deed.kind || deed.kind === 'release' || deed.kind === 'scale') all.push(deed);
		else
			all[all.length - 1] = { ...last, names: [...new Set([...last.names, ...deed.names])], to: deed.to } as TimedDeed;
	}
	return all;
}

/** Longest time without power, in virtual ms, that still counts as a reboot. */
const REBOOT_MS = 10_000;

function withReboots(deeds: readonly TimedDeed[]): TimedDeed[] {
	const all = [...deeds];
	for (let i = 0; i + 2 < all.length; i++) {
		const [off, wait, on] = all.slice(i, i + 3) as [TimedDeed, TimedDeed, TimedDeed];
		const isCycle = off.kind === 'powerOff' && wait.kind === 'wait' && on.kind === 'powerOn';
		if (isCycle && off.names.join() === on.names.join() && on.from - off.to <= REBOOT_MS)
			all.splice(i, 3, { kind: 'reboot', names: off.names, from: off.from, to: on.to });
	}
	return all;
}
