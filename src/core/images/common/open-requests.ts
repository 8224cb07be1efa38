import type { Connection } from '../../sim/net/connection.ts';
import { park, Signal, sleep, WaitQueue, type Process } from '../../sim/process.ts';
import { serveHttp, type HttpRequest, type HttpResponse } from '../../formats/http/server.ts';

/**
 * Delay between a server's last response and its exit, in ms, so that the response has time to leave the container's
 * network.
 */
const EXIT_MS = 20;

/** Counts a web server's in-flight requests, so that it can finish them before it exits. */
export class OpenRequests {
	private count = 0;
	private readonly answered = new WaitQueue();

	get isIdle(): boolean {
		return this.count === 0;
	}

	/** Counts `work` as an in-flight request while it runs. Used by servers that don't call `serve`. */
	*track<Result>(work: Process<Result>): Process<Result> {
		this.count++;
		try {
			return yield* work;
		} finally {
			this.count--;
			this.answered.notifyAll();
		}
	}

	/** Serves a connection with `serveHttp`, and counts each request as in flight until it has been logged. */
	*serve(
		connection: Connection,
		respond: (request: HttpRequest) => Process<HttpResponse>,
		log: (request: HttpRequest, response: HttpResponse) => Process<void>
	): Process<number> {
		let isOpen = false;
		const setOpen = (is: boolean): void => {
			this.count += Number(is) - Number(isOpen);
			isOpen = is;
			this.answered.notifyAll();
		};
		try {
			return yield* serveHttp(
				connection,
				(request) => {
					setOpen(true);
					return respond(request);
				},
				function* (request, response) {
					yield* log(request, response);
					setOpen(false);
				}
			);
		} finally {
			setOpen(false);
		}
	}

	*drain(): Process<void> {
		while (this.count > 0) yield* untilDoneOrSignal(park(this.answered));
		yield* untilDoneOrSignal(sleep(EXIT_MS));
	}
}

/** Runs `waiting`. If a signal interrupts it, returns early instead of throwing. */
export function* untilDoneOrSignal(waiting: Process<unknown>): Process<void> {
	try {
		yield* waiting;
	} catch (error) {
		if (!(error instanceof Signal)) throw error;
	}
}
