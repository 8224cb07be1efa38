import type { Connection } from '../../sim/net/connection.ts';
import { park, Signal, sleep, WaitQueue, type Process } from '../../sim/process.ts';
import { serveHttp, type HttpRequest, type HttpResponse } from '../../formats/http/server.ts';

/** From the last reply to the end of the process. The reply leaves the container's network in this time. */
const EXIT_MS = 20;

/** Counts the requests that a web server is working on, so that it can finish them before it ends. */
export class OpenRequests {
	private count = 0;
	private readonly answered = new WaitQueue();

	get isIdle(): boolean {
		return this.count === 0;
	}

	/** For a server that has its own way with connections. */
	*during<Result>(work: Process<Result>): Process<Result> {
		this.count++;
		try {
			return yield* work;
		} finally {
			this.count--;
			this.answered.notifyAll();
		}
	}

	/** As `serveHttp`. */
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

	*finish(): Process<void> {
		while (this.count > 0) yield* despiteSignals(park(this.answered));
		yield* despiteSignals(sleep(EXIT_MS));
	}
}

/** A signal only ends the waiting. */
export function* despiteSignals(waiting: Process<unknown>): Process<void> {
	try {
		yield* waiting;
	} catch (error) {
		if (!(error instanceof Signal)) throw error;
	}
}
