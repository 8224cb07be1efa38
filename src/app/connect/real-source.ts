import { callOf, type Source, type SourceListener } from '../simulation/worker-client/source.ts';
import type { CallName, Status, ToWorker } from '../simulation/worker/protocol.ts';
import type { MachineInfo } from '../../common/machine-info.ts';
import type { Recording } from '../../core/world/recording.ts';
import type { ServerConnection } from './server-connection.svelte.ts';
import type { FromServer } from '../../common/connect-protocol.ts';

export const statusAt = (now: number): Status => ({ now, playing: true, speed: 1, waiting: false, read: [] });

/**
 * Calls that do nothing on a real swarm. Real time can't be paused or undone, and the page handles step changes itself.
 */
const IGNORED: readonly CallName[] = [
	'play',
	'pause',
	'setSpeed',
	'setAttended',
	'setSlowMotion',
	'stepEvent',
	'enterStep',
	'lastAction'
];

/** A session source that is backed by a real swarm instead of the simulation. */
export class RealSource implements Source {
	private readonly listeners = new Set<SourceListener>();

	constructor(
		private readonly link: ServerConnection,
		private readonly machines: MachineInfo[],
		private readonly initialRecording: Recording
	) {}

	handleMessage(message: Extract<FromServer, { type: 'frame' | 'output' }>): void {
		for (const listener of this.listeners) {
			if (message.type === 'output') listener.output(message.machine, message.text);
			else listener.frame(statusAt(message.now), message.events, message.lesson, []);
		}
	}

	listen(listener: SourceListener): () => void {
		this.listeners.add(listener);
		return () => this.listeners.delete(listener);
	}

	readonly call = callOf(async (name, [text]) => {
		if (name === 'start') return this.machines;
		if (name === 'fault') return this.link.do({ type: 'fault', text: text as string });
		// Real swarms aren't recorded, so return the initial recording, which has no inputs.
		if (name === 'recording') return this.initialRecording;
		if (name === 'fileChanges') return [];
		if (IGNORED.includes(name)) return undefined;
		throw new Error(`only a simulation can answer the call "${name}"`);
	});

	send(message: ToWorker): void {
		this.link.send(message);
	}

	close(): void {}
}
