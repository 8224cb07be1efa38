import type { LifeDetail, TaskSummary } from '../../trace-events.ts';
import { isWanted } from '../task-states.ts';

/** 'started': its container is running, and nothing in it is listening. */
export type LifePhase = 'waiting' | 'pulling' | 'started' | 'listening' | 'stopping';

/** A timer. `to` is earlier than `from + ms` if it was cut short. */
export interface Wait {
	kind: 'delay' | 'monitor' | 'grace' | 'restart' | 'unnoticed' | 'check';
	from: number;
	to: number;
	ms: number;
}

export interface Ending {
	t: number;
	/** 'interrupted': it was stopped, but not by the swarm. 'killed': its grace period ran out. 'dropped': it never started. */
	why: 'stopped' | 'interrupted' | 'killed' | 'exited' | 'unhealthy' | 'memory' | 'power' | 'dropped';
	code: number;
}

/** What has really happened to a task, whether the managers know it or not. */
export interface TaskLife {
	/** As the managers last had it. */
	task: TaskSummary;
	machine: string;
	container: string;
	/** Each lasts until the next one, or the end. */
	phases: { t: number; phase: LifePhase }[];
	ports: number;
	/** When it was in load balancing. `to` is Infinity while it still is. */
	routed: { from: number; to: number }[];
	/** After a power cut: the machines that are still sending it requests. */
	senders: string[];
	/** Of several passed checks in a row, only the first. */
	checks: { t: number; result: Extract<LifeDetail, { what: 'check' }>['result'] }[];
	nextCheck?: Wait;
	waits: Wait[];
	/** What it's going to die of. */
	fate?: Ending['why'];
	/** Of the check that made it unhealthy. */
	output?: string;
	/** Why the scheduler found no node for it, and until when. */
	pending?: { why: string; to: number };
	/** Its node was drained. */
	isEvicted?: true;
	/** Its service was scaled down. */
	isSurplus?: true;
	end?: Ending;
}

const MOST_KEPT = 24;
const SIGKILL_CODE = 137;

/** Adds to a list, of which only the first entry and the latest ones are kept. */
export function append<Item>(list: Item[], item: Item, most = MOST_KEPT): void {
	if (list.push(item) > most) list.splice(1, 1);
}

export const waitOf = (kind: Wait['kind'], from: number, ms: number): Wait => ({ kind, from, to: from + ms, ms });

export const phaseOf = ({ phases }: TaskLife): LifePhase => phases.at(-1)!.phase;

export const hasStarted = (life: TaskLife): boolean => phaseOf(life) !== 'waiting' && phaseOf(life) !== 'pulling';

export function enter(life: TaskLife, phase: LifePhase, t: number): void {
	if (!life.end && phaseOf(life) !== phase && phaseOf(life) !== 'stopping') append(life.phases, { t, phase });
}

/** A container may start after its task's end: its node hasn't heard of that, or somebody has started it by hand. */
export function start(life: TaskLife, t: number): void {
	if (life.end) {
		append(life.phases, { t: life.end.t, phase: 'waiting' });
		life.ports = 0;
		delete life.end;
		delete life.fate;
	}
	enter(life, life.ports > 0 ? 'listening' : 'started', t);
}

export function unroute({ routed }: TaskLife, t: number): void {
	const last = routed.at(-1);
	if (last) last.to = Math.min(last.to, t);
}

export function endLife(life: TaskLife, t: number, why: Ending['why'], code = 0): void {
	if (life.end) return;
	life.end = { t, why, code };
	for (const wait of life.waits) if (wait.kind === 'grace') wait.to = Math.min(wait.to, t);
	if (life.senders.length === 0) unroute(life, t);
}

export function exit(life: TaskLife, t: number, code: number): void {
	// A container can survive the kernel's killing one of its processes.
	const fate = life.fate === 'unhealthy' || code === SIGKILL_CODE ? life.fate : undefined;
	const stop = isWanted(life.task) ? 'interrupted' : 'stopped';
	endLife(life, t, fate ?? (phaseOf(life) === 'stopping' ? stop : 'exited'), code);
}

export function foldDetail(
	life: TaskLife,
	detail: Extract<LifeDetail, { taskId: string } | { container: string }>,
	t: number
): void {
	if (life.end) return;
	switch (detail.what) {
		case 'pulling':
			return enter(life, 'pulling', t);
		case 'pulled':
			return enter(life, 'waiting', t);
		case 'routed':
			if (life.routed.at(-1)?.to !== Infinity) append(life.routed, { from: t, to: Infinity });
			return;
		case 'unrouted':
			return unroute(life, t);
		case 'listening':
			life.ports = detail.ports;
			return enter(life, detail.ports > 0 ? 'listening' : 'started', t);
		case 'next check':
			life.nextCheck = waitOf('check', t, detail.ms);
			return;
		case 'check':
			if (phaseOf(life) === 'stopping') return;
			if (detail.result !== 'passed' || life.checks.at(-1)?.result !== 'passed')
				append(life.checks, { t, result: detail.result });
			return;
		case 'grace':
			if (detail.ms > 0 && phaseOf(life) !== 'stopping') append(life.waits, waitOf('grace', t, detail.ms));
			return enter(life, 'stopping', t);
		case 'grace over':
			if (life.fate !== 'unhealthy') life.fate = 'killed';
			return;
		case 'out of memory':
			life.fate = 'memory';
	}
}
