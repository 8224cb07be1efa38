import { Budget } from '../../../sim/limits/budget.ts';
import { FileError } from '../../../sim/fs/files.ts';
import type { Connection } from '../../../sim/net/connection.ts';
import { Deferred, ProcGroup, self, waitFor, type Process } from '../../../sim/process.ts';
import type { Scope } from '../../../sim/scope.ts';
import { Pipe, readAll, type WriteEnd } from '../../../sim/stream.ts';
import type { MachineApi } from '../../../sim/sys.ts';
import { connectToSocket } from '../../../sim/fs/unix-socket.ts';
import { withinLimits } from '../../../sim/limits/within-limits.ts';
import { PacedWriter, OpenFile, type Descriptors } from '../../../shell/process/descriptors.ts';
import { Interpreter, loginEnvironment } from '../../../shell/interpreter/interpreter.ts';
import { processesOf } from '../../../shell/process/processes.ts';
import { runSession } from '../../../shell/shell.ts';
import { Tty } from '../../../shell/terminal/tty.ts';
import { BANNER, Channel, GREETING, type Size } from './channel.ts';
import { collect, store } from './transfer.ts';

const HOME = '/root';
/** Maximum number of concurrent SSH sessions per machine. It stops scripts that log in recursively. */
const SESSIONS_MAX = 100;
const sessions = new WeakMap<Scope, number>();

/** Serves one connection to a machine's sshd. */
export function* serveSsh(machine: MachineApi, connection: Connection): Process<number> {
	const proc = yield* self();
	const count = (change: number): void => void sessions.set(proc.scope, (sessions.get(proc.scope) ?? 0) + change);
	if ((sessions.get(proc.scope) ?? 0) >= SESSIONS_MAX) {
		machine.sim.notes.show(`Swarmlab's machines take ${SESSIONS_MAX} SSH sessions at once, and close further ones.`);
		return 0;
	}
	count(1);
	proc.onExit(() => count(-1));
	return yield* withinLimits(handleConnection(machine, new Channel(connection)), function* () {});
}

function* handleConnection(machine: MachineApi, channel: Channel): Process<number> {
	yield* channel.connection.write(BANNER);
	if ((yield* channel.line()) !== GREETING) {
		yield* channel.connection.write('Invalid SSH identification string.\r\n');
		return 0;
	}
	const login = yield* channel.receive();
	const isWelcome = login?.type === 'login' && login.user === 'root' && login.hasKey;
	yield* channel.send({ type: isWelcome ? 'welcome' : 'denied' });
	for (let request; isWelcome && (request = yield* channel.receive());) {
		if (request.type === 'run') return yield* run(machine, channel, request.command, request.size);
		if (request.type === 'docker') return yield* relayToDocker(machine, channel);
		if (request.type === 'get')
			yield* channel.send({ type: 'files', ...collect(machine.files, HOME, request.path, request.isRecursive, true) });
		if (request.type === 'put')
			yield* channel.send({
				type: 'files',
				items: [],
				problems: store(machine.files, HOME, request.path, request.items, request.keepsTimes)
			});
	}
	return 0;
}

/** The standard streams of an SSH session. */
interface Streams {
	descriptors(): Descriptors;
	tty?: Tty;
	input(text: string | undefined): void;
	/** Waits until all output has been sent. */
	flush(): Process<void>;
}

function* run(machine: MachineApi, channel: Channel, command: string, size: Size | undefined): Process<number> {
	const { scope } = yield* self();
	const streams = size ? terminalStreams(scope, channel, size) : plainStreams(channel);
	const { tty } = streams;
	const group = new ProcGroup();
	if (tty) tty.foreground = group;
	const from = machine.net.find(channel.connection.remote)?.address ?? channel.connection.remote;
	const environment = loginEnvironment().set('SSH_CONNECTION', `${from} 50000 ${machine.address} 22`);
	const pid = processesOf(machine).reserve();
	const body = function* (): Process {
		(yield* self()).budget = new Budget(machine.sim);
		if (tty && command === '')
			return yield* runSession({ machine, scope, tty, environment, name: '-bash', group, pid });
		const descriptors = streams.descriptors();
		const shell = new Interpreter({
			machine,
			scope,
			descriptors,
			environment,
			group,
			pid,
			name: command === '' ? '-bash' : 'bash'
		});
		if (command !== '') shell.syntaxPrefix = '-c: ';
		return yield* shell.asProcess(function* () {
			return yield* shell.runText(command || (yield* readAll(descriptors.get(0)!.reader!)));
		});
	};
	const about = {
		command: command === '' ? '-bash' : `bash -c ${command}`,
		parentPid: 1,
		terminal: tty ? 'pts/1' : '?',
		group,
		pid
	};
	const { proc } = processesOf(machine).spawn(scope, body(), about);
	const listen = function* (): Process {
		for (let message; (message = yield* channel.receive());) {
			if (message.type === 'stdin' || message.type === 'eof')
				streams.input(message.type === 'stdin' ? message.text : undefined);
			else if (message.type === 'resize') tty?.resize(message.size.columns, message.size.rows);
			else yield* channel.send({ type: 'alive' });
		}
		// The client has disconnected, so send SIGHUP to the session's processes.
		tty?.foreground?.kill('SIGHUP');
		group.kill('SIGHUP');
		return 0;
	};
	const listener = scope.spawn(
		withinLimits(listen(), function* () {}),
		{ name: 'sshd' }
	);
	try {
		const code = yield* waitFor(proc);
		yield* streams.flush();
		yield* channel.send({ type: 'exit', code: proc.signal ? 255 : code });
		return 0;
	} finally {
		listener.kill('SIGKILL');
	}
}

function plainStreams(channel: Channel): Streams {
	const stdin = new Pipe();
	const output = (type: 'stdout' | 'stderr'): WriteEnd =>
		new PacedWriter({ write: (text) => channel.send({ type, text }), close() {} });
	return {
		descriptors: () =>
			new Map([
				[0, new OpenFile({ reader: stdin.reader, onClose: () => stdin.reader.close() })],
				[1, new OpenFile({ writer: output('stdout') })],
				[2, new OpenFile({ writer: output('stderr') })]
			]),
		input: (text) => void (text === undefined ? stdin.writer.close() : stdin.push(text)),
		*flush() {}
	};
}

function terminalStreams(scope: Scope, channel: Channel, size: Size): Streams {
	const screen = new Pipe();
	const tty = new Tty(scope, size, (text) => screen.push(text));
	const send = function* (): Process {
		for (let text; (text = yield* screen.reader.read()) !== undefined;) yield* channel.send({ type: 'stdout', text });
		return 0;
	};
	const sender = scope.spawn(send(), { name: 'sshd', onExit: () => screen.reader.close() });
	return {
		tty,
		descriptors() {
			const file = new OpenFile({ reader: tty.reader, writer: tty.writer, terminal: tty });
			return new Map([0, 1, 2].map((fd) => [fd, fd === 0 ? file : file.retain()]));
		},
		input: (text) => tty.input(text ?? ''),
		*flush() {
			const shown = new Deferred<true>();
			tty.whenShown(() => shown.resolve(true));
			yield* shown.wait();
			screen.writer.close();
			yield* waitFor(sender);
		}
	};
}

/** Relays the connection to the Docker socket, like `docker system dial-stdio`. */
function* relayToDocker(machine: MachineApi, channel: Channel): Process<number> {
	let engine: Connection;
	try {
		engine = yield* connectToSocket(machine.files, '/var/run/docker.sock');
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		return 1;
	}
	yield* channel.send({ type: 'welcome' });
	const pass = function* (from: Connection, to: Connection): Process {
		for (let text; (text = yield* from.read()) !== undefined;) yield* to.write(text);
		to.close();
		return 0;
	};
	const inward = (yield* self()).scope.spawn(pass(channel.connection, engine), { name: 'sshd' });
	try {
		return yield* pass(engine, channel.connection);
	} finally {
		inward.kill('SIGKILL');
	}
}
