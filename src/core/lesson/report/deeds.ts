// Turns a test's actions into deeds. Commands are read from the programs that they really ran.
import type { TimedResult } from '../run/test-goal.ts';
import { parseCommand, parseProgram } from '../script/parse-command.ts';
import type { ProgramFacts } from '../snapshot/programs.ts';
import { singleFaults } from '../../view/text/faults.ts';
import type { Deed, TimedDeed } from './test-report.ts';

const CLIENTS = ['curl', 'wget', 'nc'];
const FAULTS: Readonly<Record<string, 'split' | 'repair' | 'killTasks'>> = {
	partition: 'split',
	repair: 'repair',
	'kill task': 'killTasks'
};
/** The deeds that a program's name tells. They're about its operands. */
const CHANGES: Readonly<Record<string, 'deploy' | 'removeStack' | 'remove' | 'rollBack'>> = {
	'docker stack deploy': 'deploy',
	'docker stack rm': 'removeStack',
	'docker service rm': 'remove',
	'docker service rollback': 'rollBack'
};

/** Returns the name of the shell script that a line runs, if there is one. */
export function scriptIn(line: string): string | undefined {
	const paths = parseCommand(line).map(({ name, args }) => (['sh', 'bash', 'ssh'].includes(name) ? args.at(-1) : name));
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
	const changes = ran.flatMap((program) => (program.code === 0 && changeBy(program)) || []);
	if (changes.length > 0) return changes;
	if (ran.length > 0 && ran.every(({ name }) => name === 'visitors')) return [];
	return [{ kind: ran.some(({ name }) => CLIENTS.includes(name)) ? 'request' : 'command', names: [action.node] }];
}

function faultDeed([first = '', second, machine]: readonly string[], leader = 'leader'): Deed {
	if (first === 'power' && machine)
		return { kind: second === 'off' ? 'powerOff' : 'powerOn', names: [machine === 'leader' ? leader : machine] };
	if (first === 'stop' && second) return { kind: 'stopDocker', names: [second === 'leader' ? leader : second] };
	return { kind: FAULTS[first] ?? FAULTS[`${first} ${second}`] ?? 'fault', names: [] };
}

function changeBy(program: ProgramFacts): Deed | undefined {
	const { name, args, operands, options } = parseProgram(program);
	const names = [...operands];
	switch (name) {
		case 'docker service create':
			return { kind: 'create', names: [] };
		case 'docker service scale': {
			const [replicas, other] = new Set(names.map((word) => Number(word.split('=')[1])));
			const scaled = names.map((word) => word.split('=')[0]!);
			return { names: scaled, ...(other === undefined ? { kind: 'scale', replicas: replicas! } : { kind: 'update' }) };
		}
		case 'docker service update': {
			const image = options['--image']?.[0]?.replace(/^.*\//, '');
			return image ? { kind: 'release', names, image } : { kind: options['--force'] ? 'replace' : 'update', names };
		}
		case 'docker node update': {
			const [to] = options['--availability'] ?? [];
			return to === 'drain' || to === 'active' ? { kind: to === 'drain' ? to : 'activate', names } : undefined;
		}
		case 'docker swarm unlock':
			return { kind: 'unlock', names: [program.machine] };
		case 'docker kill':
			return { kind: 'killTasks', names: [] };
		case 'systemctl':
		case 'service':
			if (!args.includes('restart') || !args.includes('docker')) return undefined;
			return { kind: 'restartDocker', names: [program.machine] };
		case 'fault':
			return faultDeed(args);
		default:
			return CHANGES[name] && { kind: CHANGES[name], names };
	}
}

/** Keeps only what a running test shows as its activity: power, deploys, updates and requests. */
function veiled(deed: Deed): Deed {
	const { kind, names } = deed;
	if (['release', 'scale', 'rollBack', 'replace'].includes(kind)) return { kind: 'update', names };
	if (kind === 'unlock') return { kind: 'command', names };
	if (kind === 'script') return { kind, names: [] };
	return ['split', 'killTasks', 'stopDocker'].includes(kind) ? { kind: 'fault', names: [] } : deed;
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
