import { callOf, type Source, type SourceListener } from '../../simulation/worker-client/source.ts';
import type { CallName, Status, ToWorker } from '../../simulation/worker/protocol.ts';
import type { MachineInfo } from '../../../common/machine-info.ts';
import type { Recording } from '../../../core/world/recording.ts';
import type { Link } from './link.svelte.ts';
import type { FromServer } from '../../../common/connect-protocol.ts';

export const statusAt = (now: number): Status => ({ now, playing: true, speed: 1, waiting: false, read: [] });

/** Nobody can stop real time or undo anything, and the page turns to steps by itself. */
const IGNORED: readonly CallName[] = ['play', 'pause', 'setSpeed', 'setAttended', 'stepEvent', 'enterStep', 'lastAct'];

/** A real swarm, in the place of a simulated world. */
export class RealSource implements Source {
	private readonly listeners = new Set<SourceListener>();

	constructor(
		private readonly link: Link,
		private readonly machines: MachineInfo[],
		private readonly begun: Recording
	) {}

	hear(message: Extract<FromServer, { type: 'frame' | 'output' }>): void {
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
		// Nothing is stored of a real swarm, so this is only how it began.
		if (name === 'recording') return this.begun;
		if (IGNORED.includes(name)) return undefined;
		throw new Error(`only a simulation can answer the call "${name}"`);
	});

	send(message: ToWorker): void {
		this.link.send(message);
	}

	close(): void {}
}
