// Presses the picture's controls, which only type commands.
import { isOfferedIn } from '../../../core/lesson/puzzle.ts';
import type { Action, Lesson, Step } from '../../../core/lesson/lesson-types.ts';
import type { Rng } from '../../../core/sim/rng.ts';
import type { ClusterView } from '../../../core/view/cluster.ts';
import { commandOf, faultTextOf, typistFor } from '../../../common/move-command.ts';
import type { Move } from '../../../core/view/move.ts';

const machinesIn = (view: ClusterView): string[] =>
	[...view.machines.values()].flatMap(({ name, isOutside }) => (isOutside ? [] : name));

/** Lists the controls that the picture has now. */
function movesIn(view: ClusterView): Move[] {
	const machines = machinesIn(view);
	const services = [...(view.bestStore()?.services.values() ?? [])];
	const ports = services.flatMap((service) => service.ports.map(({ published }) => published));
	const cuts = machines.slice(1).map((_, i): Move => {
		const [upper, lower] = [machines.slice(0, i + 1), machines.slice(i + 1)];
		return { kind: 'split', machines: upper.length <= lower.length ? upper : lower };
	});
	return [
		...machines.map((machine): Move => ({ kind: 'power', machine, turnsOn: view.machine(machine).power === 'off' })),
		...(view.partition.length > 0 ? [{ kind: 'heal' } as const] : cuts),
		...ports.flatMap((port) => machines.map((machine): Move => ({ kind: 'request', machine, port }))),
		...ports.map((port): Move => ({ kind: 'visitors', port, perSecond: view.visitors.has(String(port)) ? 0 : 1 })),
		...services.flatMap(({ name: service, mode, replicas: from }) =>
			mode === 'replicated'
				? [Math.max(0, from - 1), from + 1].map((to): Move => ({ kind: 'scale', service, from, to }))
				: []
		)
	];
}

/** Returns what one press types. Each kind of control is equally likely. */
export function chooseControl(lesson: Lesson, step: Step, view: ClusterView, rng: Rng): Action | undefined {
	const offered = movesIn(view).filter(({ kind }) => isOfferedIn(kind, lesson, step));
	const kinds = [...new Set(offered.map(({ kind }) => kind))];
	if (kinds.length === 0) return undefined;
	const kind = kinds[rng.int(kinds.length)];
	const moves = offered.filter((one) => one.kind === kind);
	const move = moves[rng.int(moves.length)]!;
	const fault = faultTextOf(move);
	if (fault !== undefined) return { type: 'fault', text: fault };
	const node = typistFor(move, view, machinesIn(view));
	return node === undefined ? undefined : { type: 'command', node, text: commandOf(move, view.machine(node).era) };
}
