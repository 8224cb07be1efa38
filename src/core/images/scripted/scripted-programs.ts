import type { Connection } from '../../sim/net/connection.ts';
import { self, Signal, sleep, type Process } from '../../sim/process.ts';
import { entryOf } from '../../sim/table.ts';
import { escapeHtml } from '../../formats/html.ts';
import { httpDate, type HttpRequest, type HttpResponse } from '../../formats/http/server.ts';
import { untilDoneOrSignal, OpenRequests } from '../common/open-requests.ts';
import { ListenError, type ContainerSys } from '../../engine/runtime/program.ts';
import type { ScriptedCall, ScriptedFile, ScriptedImage, ScriptedReply } from './scripted-image.ts';
import { fillPlaceholders, readInputs, type Values } from './inputs.ts';

const MB = 1024 * 1024;
const MINUTE_MS = 60_000;
/** The minimum interval between increases in a program's simulated memory use. */
const GROWTH_MS = 1000;

/** Runs the program of an image defined in images.yaml. */
export function runScripted(image: ScriptedImage, sys: ContainerSys): Process<number> {
	return new ScriptedProgram(image, sys).run();
}

class ScriptedProgram {
	private readonly values: Values;
	private memoryMb = 0;
	private readonly requests = new OpenRequests();
	private closePort: (() => void) | undefined;
	private isClosing = false;

	constructor(
		private readonly image: ScriptedImage,
		private readonly sys: ContainerSys
	) {
		this.values = new Map([
			['container', sys.hostname],
			['version', image.tags[0] ?? 'latest'],
			['path', '']
		]);
	}

	*run(): Process<number> {
		const { image, sys } = this;
		const failure = yield* this.start();
		if (failure !== undefined) return failure;
		try {
			if (image.ends) {
				yield* sleep(image.ends.afterMs);
				if (image.ends.says) yield* sys.stderr.write(`${fillPlaceholders(image.ends.says, this.values)}\n`);
				return image.ends.code;
			}
			yield* sys.signal();
		} catch (error) {
			if (!(error instanceof Signal) || !image.stopping) throw error;
		}
		if (image.stopping) yield* this.stop(image.stopping);
		return image.stops;
	}

	/** Reads the startup inputs and starts listening. Returns an exit code on failure, or undefined on success. */
	private *start(): Process<number | undefined> {
		const { image, sys, values } = this;
		yield* this.allocateMemory();
		const unknown = image.needs?.names.find((name) => sys.machine.net.find(name) === undefined);
		if (image.needs && unknown !== undefined) {
			yield* sys.stderr.write(`${fillPlaceholders(image.needs.says, new Map(values).set('name', unknown))}\n`);
			return image.needs.code;
		}
		const missing = yield* readInputs(sys, [...(image.settings ?? []), ...this.inputsAt('start')], values);
		if (missing) return missing.code;
		const atOnce = image.port > 0 && image.startsMs > 0 ? Math.max(0, image.log.length - 1) : image.log.length;
		yield* this.print(image.log.slice(0, atOnce));
		if (image.startsMs > 0) yield* sleep(image.startsMs);
		try {
			if (image.port > 0) this.closePort = sys.listen(image.port, (connection) => this.serve(connection));
		} catch (error) {
			if (!(error instanceof ListenError)) throw error;
			yield* sys.stderr.write(`port ${image.port}: ${error.text}\n`);
			return 1;
		}
		yield* this.print(image.log.slice(atOnce));
		return undefined;
	}

	/** Shuts down gracefully. Further signals don't shorten the shutdown. */
	private *stop({ says, takesMs, finishesRequests }: NonNullable<ScriptedImage['stopping']>): Process<void> {
		const { sim } = this.sys.machine;
		if (says !== '') yield* this.print([says]);
		const until = sim.now + takesMs;
		while (sim.now < until) yield* untilDoneOrSignal(sleep(until - sim.now));
		if (!finishesRequests) return;
		this.isClosing = true;
		this.closePort?.();
		yield* this.requests.drain();
	}

	private *allocateMemory(): Process<void> {
		const { memory } = this.image;
		if (!memory) return;
		this.grow(memory.startMb);
		if (memory.minuteMb === 0) return;
		const everyMs = Math.max(GROWTH_MS, Math.round(MINUTE_MS / memory.minuteMb));
		(yield* self()).scope.every(everyMs, () => this.grow((memory.minuteMb * everyMs) / MINUTE_MS));
	}

	private grow(mb: number): void {
		this.memoryMb += mb;
		this.sys.useMemory(Math.round(this.memoryMb * MB));
	}

	private inputsAt(when: 'start' | 'request'): (ScriptedFile | ScriptedCall)[] {
		const { files = [], calls = [] } = this.image;
		return [...files, ...calls].filter((input) => input.when === when);
	}

	private *print(lines: readonly string[], values = this.values): Process<void> {
		for (const line of lines) yield* this.sys.stdout.write(`${fillPlaceholders(line, values)}\n`);
	}

	private serve(connection: Connection): Process<number> {
		const { access } = this.image;
		/** The placeholder values for the current request. */
		let values = new Map(this.values);
		return this.requests.serve(
			connection,
			(request) => {
				values = new Map(this.values).set('path', request.target);
				return this.respond(request, values);
			},
			({ method, target }, { status }) => {
				values.set('path', target).set('client', connection.remote).set('method', method).set('status', String(status));
				return this.print(access === '' ? [] : [access], values);
			}
		);
	}

	private *respond({ target }: HttpRequest, values: Values): Process<HttpResponse> {
		const { image, sys } = this;
		if (image.memory?.requestMb) this.grow(image.memory.requestMb);
		const key = entryOf(image.replies, target) ? target : '*';
		const own = entryOf(image.replies, key);
		if (!own) return this.response(404, 'text/plain', `no ${target} here\n`);
		const inputs = this.inputsAt('request').filter(({ paths }) => paths?.includes(key) ?? true);
		const reply = (yield* readInputs(sys, inputs, values))?.fails ?? own;
		if (reply.takesMs) yield* sleep(reply.takesMs);
		return this.response(reply.status, reply.type, this.bodyOf(reply, values));
	}

	/**
	 * Fills in a response body. In HTML, settings and errors are escaped, while file contents and call responses are
	 * inserted as markup.
	 */
	private bodyOf({ type, body }: ScriptedReply, values: Values): string {
		if (!type.includes('html')) return fillPlaceholders(body, values);
		const shown = new Map(values);
		for (const name of ['error', ...(this.image.settings ?? []).map((setting) => setting.name)])
			if (values.has(name)) shown.set(name, escapeHtml(values.get(name)!));
		return fillPlaceholders(body, shown);
	}

	private response(status: number, type: string, body: string): HttpResponse {
		const headers: [string, string][] = [
			['Date', httpDate(this.sys.machine.sim.wallMs)],
			['Content-Type', type]
		];
		return { status, headers: this.isClosing ? [...headers, ['Connection', 'close']] : headers, body };
	}
}
