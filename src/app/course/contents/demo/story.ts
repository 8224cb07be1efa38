import type { ReplicasViewModel } from '../../../../core/view/replicas/replicas.ts';
import type { Recording } from '../../../../core/world/recording.ts';
import { sandboxRecording } from '../../../tools/sandbox/start-shape.ts';

/** The machine that loses its power. The texts name it, too. */
const VICTIM = 'wrk2';
export const FAULT = `power off ${VICTIM}`;

/** Three machines that are running six replicas of a web server. Forming the swarm takes the first seconds. */
export const BEGINNING: Recording = {
	...sandboxRecording({ managers: 1, workers: 2, formed: true, era: '29', seed: 7 }),
	inputs: [
		{ t: 20_000, type: 'run', machine: 'mgr1', command: 'docker service create --name web --replicas 6 nginx', n: 1 }
	],
	end: 60_000
};

/** Virtual time of the fault. */
export const FAULT_AT = BEGINNING.end + 4000;

export type Scene = 'healthy' | 'unnoticed' | 'replacing' | 'healed';

/** How far the story has got. It's read from the cluster, so the words never run ahead of the picture. */
export function sceneOf({ columns, services }: ReplicasViewModel): Scene {
	const victim = columns.find(({ mark }) => mark.machine === VICTIM)?.mark;
	if (victim?.condition !== 'off') return 'healthy';
	if (victim.state !== 'down') return 'unnoticed';
	return services.every(({ running, wanted }) => running === wanted) ? 'healed' : 'replacing';
}
