import type { ApiStream } from '../../api/wire/http.ts';
import type { EventMessage } from '../../api/wire/system.ts';
import { sleep, type Process } from '../../sim/process.ts';
import { SwarmError } from '../error.ts';

/** The subset of an engine that `monitorEvents` uses. */
export interface EventSource {
	readonly isHealthy: boolean;
	/**
	 * Opens the /events stream. A refused connection doesn't count as an engine failure. Source:
	 * cluster/event_monitor.go.
	 */
	openEvents(): Process<ApiStream | undefined>;
	/** Returns the delay before reconnecting to an unreachable engine. */
	reconnectMs(): number;
	handleEvent(message: EventMessage): Process<void>;
}

/** Reads an engine's event stream, and reconnects until the engine becomes unhealthy. */
export function* monitorEvents(engine: EventSource): Process {
	for (;;) {
		let stream: ApiStream | undefined;
		try {
			stream = yield* engine.openEvents();
			if (stream) yield* readEvents(stream, engine);
		} catch (error) {
			if (!(error instanceof SwarmError)) throw error;
		} finally {
			stream?.close();
		}
		if (!engine.isHealthy) return 0;
		// Wait before retrying if the connection failed. If the stream simply ended, reconnect immediately.
		if (!stream) yield* sleep(engine.reconnectMs());
		if (!engine.isHealthy) return 0;
	}
}

function* readEvents(stream: ApiStream, engine: EventSource): Process<void> {
	let rest = '';
	for (;;) {
		const chunk = yield* stream.read();
		if (!chunk) return;
		rest += chunk.text;
		const lines = rest.split('\n');
		rest = lines.pop()!;
		for (const line of lines) if (line.trim() !== '') yield* engine.handleEvent(JSON.parse(line) as EventMessage);
	}
}
