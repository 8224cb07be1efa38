import type { CommandContext } from '../../context.ts';
import { inBackground } from '../../background.ts';
import type { ApiStream } from '../../../api/wire/http.ts';
import { Signal, type Process, type SignalName } from '../../../sim/process.ts';
import { detachKeys } from '../../../api/wire/detach-keys.ts';
import { DetachDetector } from '../../values/detach-keys.ts';
import { CliError } from '../../errors.ts';
import { isTermination } from '../../interrupts.ts';

/** Thrown when the user types the detach key sequence. If uncaught, it makes the command fail. */
export class DetachedError extends CliError {
	constructor() {
		super('read escape sequence');
	}
}

/**
 * Connects the client's stdin, stdout and stderr to a container until the container's output ends.
 * @param options.interrupted whether Ctrl-C stops the streaming, in Docker 28 and later
 * @param options.onSignal forwards signals to a container that has no TTY
 * @throws DetachedError
 */
export function* attachStreams(
	context: CommandContext,
	stream: ApiStream,
	options: {
		input: boolean;
		tty: boolean;
		onSignal?: (signal: SignalName) => Process<void>;
		interrupted?: 'stops' | 'goes on';
	}
): Process<void> {
	const terminal = options.tty ? context.sys.terminal(0) : undefined;
	const restore = options.input && terminal ? terminal.setRaw() : undefined;
	// A terminal in cooked mode adds an extra carriage return before each newline.
	const isCooked = options.tty && !restore && context.isTerminal;
	let isDetached = false;
	const leave = (): void => {
		isDetached = true;
		stream.close();
	};
	const watch = options.tty ? yield* createDetachDetector(context) : undefined;
	const pump = options.input
		? yield* inBackground('docker stdin', pumpInput(context, stream, watch, leave))
		: undefined;
	try {
		for (;;) {
			try {
				const chunk = yield* stream.read();
				if (isDetached) throw new DetachedError();
				if (!chunk) return;
				const out = chunk.kind === 'stderr' ? context.sys.stderr : context.sys.stdout;
				yield* out.write(isCooked ? chunk.text.replace(/\r\n/g, '\r\r\n') : chunk.text);
			} catch (error) {
				if (!(error instanceof Signal) || error.signal === 'SIGPIPE' || error.signal === 'SIGWINCH') throw error;
				if (options.onSignal) yield* options.onSignal(error.signal);
				else if (options.interrupted === undefined) throw error;
				if (!isTermination(error) || (options.onSignal && !context.era.capabilities.cancels)) continue;
				context.interrupts.handle(error);
				if (options.interrupted === 'stops') return;
			}
		}
	} finally {
		pump?.stop();
		restore?.();
		stream.close();
	}
}

function* createDetachDetector(context: CommandContext): Process<DetachDetector> {
	const { flags, config } = context;
	const keys = detachKeys(flags.string('detach-keys') || config.string('detachKeys'));
	if (keys !== undefined) return new DetachDetector(keys);
	yield* context.warn('invalid detach escape keys, using default');
	return new DetachDetector(detachKeys('')!);
}

function* pumpInput(
	context: CommandContext,
	stream: ApiStream,
	watch: DetachDetector | undefined,
	leave: () => void
): Process<void> {
	for (;;) {
		const text = yield* context.sys.stdin.read();
		if (text === undefined) {
			stream.closeWrite();
			return;
		}
		const passed = watch ? watch.pass(text) : text;
		if (passed === undefined) return leave();
		if (passed !== '') yield* stream.write(passed);
	}
}

/** Copies a stream to stdout and stderr until it ends. */
export function* copyOutput(context: CommandContext, stream: ApiStream): Process<void> {
	yield* attachStreams(context, stream, { input: false, tty: false });
}

/** Throws a CliError if the detach keys are invalid. Older clients skip this check and use the default keys. */
export function checkDetachKeys({ flags, config, era }: CommandContext): void {
	const text = flags.string('detach-keys') || config.string('detachKeys');
	if (!era.capabilities.checksValues || detachKeys(text) !== undefined) return;
	const unknown = text.split(',').find((name) => name === '' || detachKeys(name) === undefined)!;
	throw new CliError(`invalid detach keys (${text}): Unknown character: '${unknown}'`);
}
