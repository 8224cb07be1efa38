import { sandboxRecording } from '../../../tools/sandbox/start-shape.ts';
import type { Recording } from '../../../../core/world/recording.ts';

/** The captions spell this number out. */
export const REPLICAS = 8;
export const CREATE_WEBSITE = `docker service create --name web --replicas ${REPLICAS} -p 80:80 nginx`;

/** Returns the empty swarm that the tour is filmed in, and that the visitor then plays with. */
export const demoSwarm = (): Recording =>
	sandboxRecording({ managers: 3, workers: 1, formed: true, era: '29', seed: 7 });
