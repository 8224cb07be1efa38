import type { ApiStream } from '../../core/api/wire/http.ts';
import { park, WaitQueue, type Process } from '../../core/sim/process.ts';
import type { Sim } from '../../core/sim/sim.ts';
import { Pipe } from '../../core/sim/stream.ts';
import type { ClockDriver } from './node-server.ts';
import { TextReader } from './text-bytes.ts';
import { frame } from './wire-format.ts';

/** A client's connection after the response's headers have been sent. */
export interface ClientConnection {
	/** @returns false if the client can't keep up and we have to wait for it */
	write(bytes: Buffer): boolean;
	end(): void;
	onDrain(listener: () => void): void;
	onInput(listener: (bytes: Buffer) => void): void;
	onInputEnd(listener: () => void): void;
	/** Registers a callback for when the client disconnects before the response has ended. */
	onGone(listener: () => void): void;
}

/** Passes a stream between the engine and a connection, in both directions, until the engine ends it. */
export function* relayStream(stream: ApiStream, client: ClientConnection, pace: ClockDriver, sim: Sim): Process<void> {
	const drained = new WaitQueue();
	const input = new Pipe();
	const reader = new TextReader();
	client.onDrain(() => pace.enter(() => drained.notifyAll()));
	client.onInput((bytes) => pace.enter(() => void input.push(reader.read(bytes))));
	client.onInputEnd(() =>
		pace.enter(() => {
			input.push(reader.end());
			input.writer.close();
		})
	);
	const feeder = sim.root.spawn(feed(stream, input), { name: 'input of a stream' });
	try {
		for (;;) {
			const chunk = yield* stream.read();
			if (!chunk) break;
			const goesOn = client.write(frame(chunk));
			pace.wrote?.();
			if (!goesOn) yield* park(drained);
		}
		client.end();
		pace.wrote?.();
	} finally {
		stream.close();
		if (!feeder.isOver) feeder.kill('SIGKILL');
	}
}

function* feed(stream: ApiStream, input: Pipe): Process {
	for (;;) {
		const text = yield* input.reader.read();
		if (text === undefined) break;
		yield* stream.write(text);
	}
	stream.closeWrite();
	return 0;
}
