import type { ReplicasViewModel } from '../../../../core/view/replicas/replicas.ts';
import type { Recording } from '../../../../core/world/recording.ts';
import { sandboxRecording } from '../../../tools/sandbox/start-shape.ts';

/** The machine that loses power. Keep this name in sync with the demo's captions. */
const VICTIM = 'wrk2';
export const FAULT = `power off ${VICTIM}`;

/**
 * The demo's initial state: three machines running six nginx replicas. The service is created after the swarm has had
 * time to form.
 */
export const INITIAL_RECORDING: Recording = {
	...sandboxRecording({ managers: 1, workers: 2, formed: true, era: '29', seed: 7 }),
	inputs: [
		{ t: 20_000, type: 'run', machine: 'mgr1', command: 'docker service create --name web --replicas 6 nginx', n: 1 }
	],
	end: 60_000
};

/** Virtual time of the fault. */
export const FAULT_AT = INITIAL_RECORDING.end + 4000;

export type Scene = 'healthy' | 'unnoticed' | 'replacing' | 'healed';

/**
 * Returns the demo's current scene. It's derived from the cluster state, so that the caption always matches the
 * diagram.
 */
export function sceneOf({ columns, services }: ReplicasViewModel): Scene {
	const victim = columns.find(({ mark }) => mark.machine === VICTIM)?.mark;
	if (victim?.condition !== 'off') return 'healthy';
	if (victim.state !== 'down') return 'unnoticed';
	return services.every(({ running, wanted }) => running === wanted) ? 'healed' : 'replacing';
}
