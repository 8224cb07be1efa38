import type { DiagramName, LessonCommand } from '../../../../core/lesson/lesson-types.ts';
import type { ClusterView } from '../../../../core/view/cluster.ts';
import type { Recording } from '../../../../core/world/recording.ts';
import { sandboxRecording } from '../../../tools/sandbox/start-shape.ts';

/** The machine whose terminal is shown. It has to outlive the first leader. */
export const TERMINAL_MACHINE = 'mgr2';
/** Keep this name and the numbers of replicas in sync with the tour's captions. */
const FIRST_LEADER = 'mgr1';
const REPLICAS = 6;

const setup = (t: number, n: number, command: string): Recording['inputs'][number] => ({
	t,
	type: 'run',
	machine: FIRST_LEADER,
	command,
	n
});

/** The tour's start: three managers, a service with two replicas, and a request, so that each diagram has a subject. */
export const INITIAL_RECORDING: Recording = {
	...sandboxRecording({ managers: 3, workers: 0, formed: true, era: '29', seed: 7 }),
	inputs: [
		setup(20_000, 1, 'docker service create --name web --replicas 2 -p 8080:80 nginx'),
		setup(50_000, 2, 'curl 10.0.0.3:8080'),
		{ t: 58_000, type: 'key', machine: TERMINAL_MACHINE, data: 'docker service ls\r' }
	],
	end: 60_000
};

/** Returns true if all the replicas are running on machines that have power. */
export function isScaled(cluster: ClusterView): boolean {
	const store = cluster.bestStore();
	const lost = cluster.machines.get(FIRST_LEADER);
	const running = [...(store?.tasks.values() ?? [])].filter(
		({ state, nodeId }) => state === 'running' && (lost?.power !== 'off' || nodeId !== lost.nodeId)
	);
	return running.length === REPLICAS;
}

export interface Scene {
	/** The key of the scene's captions. */
	name: 'scale' | 'request' | 'leader';
	diagram: DiagramName;
	command: LessonCommand;
	/** Returns true once the caption about the scene's result is true. */
	isDone(cluster: ClusterView): boolean;
}

const command = (text: string): LessonCommand => ({ node: TERMINAL_MACHINE, text });

export const SCENES: readonly Scene[] = [
	{ name: 'scale', diagram: 'replicas', command: command(`docker service scale -d web=${REPLICAS}`), isDone: isScaled },
	{
		name: 'request',
		diagram: 'ingress',
		command: command('curl -s 10.0.0.3:8080 | grep title'),
		isDone: ({ commands }) => commands.at(-1)?.code === 0
	},
	{
		name: 'leader',
		diagram: 'raft',
		command: command(`fault power off ${FIRST_LEADER}`),
		isDone: (cluster) => ![undefined, FIRST_LEADER].includes(cluster.leader()?.machine)
	}
];
