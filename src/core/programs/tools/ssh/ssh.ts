import { Deferred, self, sleep, type Proc, type Process } from '../../../sim/process.ts';
import type { Program, Sys } from '../../../sim/sys.ts';
import { Tty } from '../../../shell/terminal/tty.ts';
import { parseOptions, plainProgram, type Cli } from '../../common/options.ts';
import type { Options } from '../../../formats/getopt.ts';
import type { Channel, Size } from './channel.ts';
import { logIn, SshError, targetOf } from './client.ts';

const USAGE =
	'usage: ssh [-nqTt] [-i identity_file] [-l login_name] [-o option] [-p port] destination [command [argument ...]]';
const CLI: Cli = {
	name: 'ssh',
	short: 'nqTtV4AaCxi:l:o:p:F:',
	unsimulated: '6 B b c D E e f G g I J K k L M m N O Q R S s v W w X Y y',
	usageCode: 255,
	stopsAtOperand: true,
	wholeUsage: USAGE,
	help: USAGE
};
/**
 * Keepalive interval, as with ServerAliveInterval=15. Without keepalives, a session would hang forever if the server
 * lost power.
 */
const ALIVE_MS = 15_000;
const ALIVE_COUNT = 3;

/** Imitates `ssh` of OpenSSH 9.2. */
export const ssh: Program = plainProgram('ssh', function* (sys) {
	const options = parseOptions(CLI, sys.argv.slice(1));
	const [destination, ...rest] = options.operands;
	if (destination === undefined) {
		yield* sys.stderr.write(
			options.has('V') ? 'OpenSSH_9.2p1 Debian-2+deb12u6, OpenSSL 3.0.16 11 Feb 2025\n' : `${USAGE}\n`
		);
		return options.has('V') ? 0 : 255;
	}
	// Options can also follow the destination.
	const later = parseOptions(CLI, rest);
	options.given.push(...later.given);
	try {
		const target = targetOf(sys, destination, options, options.value('p'));
		const channel = yield* logIn(sys, { ...target, user: options.value('l') ?? target.user });
		return yield* new Session(sys, options, channel, target.host).run(later.operands.join(' '));
	} catch (error) {
		if (!(error instanceof SshError)) throw error;
		if (!options.has('q')) yield* sys.stderr.write(`${error.message}\n`);
		return 255;
	}
});

class Session {
	/** Resolves to the remote command's exit code, or to an error message if the session ends early. */
	private readonly outcome = new Deferred<number | string>();
	private unanswered = 0;

	constructor(
		private readonly sys: Sys,
		private readonly options: Options,
		private readonly channel: Channel,
		private readonly host: string
	) {}

	/**
	 * Runs the remote command and returns its exit code.
	 * @throws SshError if the connection ends first.
	 */
	*run(command: string): Process<number> {
		const { sys, options, channel } = this;
		const terminal = options.has('n') ? undefined : sys.terminal(0);
		const wantsTerminal = !options.has('T') && (command === '' || options.has('t'));
		const hasTerminal = wantsTerminal && (terminal !== undefined || options.values('t').length > 1);
		if (wantsTerminal && !hasTerminal && !options.has('q'))
			yield* sys.stderr.write('Pseudo-terminal will not be allocated because stdin is not a terminal.\n');
		const size = (): Size => ({ columns: terminal?.columns ?? 80, rows: terminal?.rows ?? 24 });
		yield* channel.send({ type: 'run', command, ...(hasTerminal && { size: size() }) });
		const { scope } = yield* self();
		const helpers: Proc[] = [];
		const start = (body: Process<unknown>, onExit?: (code: number) => void): void => {
			const whole = function* (): Process {
				yield* body;
				return 0;
			};
			helpers.push(scope.spawn(whole(), { name: 'ssh', ...(onExit && { onExit }) }));
		};
		const restore = hasTerminal ? terminal?.setRaw() : undefined;
		const stopResizing =
			hasTerminal && terminal instanceof Tty
				? terminal.onResize(() => start(channel.send({ type: 'resize', size: size() })))
				: undefined;
		let outcome: number | string;
		try {
			start(this.sendInput(restore !== undefined));
			start(this.keepAlive());
			// End the session if the receiver exits, for example from SIGPIPE when stdout is closed.
			start(this.receiveOutput(), (code) => this.outcome.resolve(code));
			outcome = yield* this.outcome.wait();
		} finally {
			for (const helper of helpers) helper.kill('SIGKILL');
			stopResizing?.();
			restore?.();
			channel.connection.close();
		}
		if (typeof outcome === 'string') throw new SshError(outcome);
		if (hasTerminal && !options.has('q')) yield* sys.stderr.write(`Connection to ${this.host} closed.\n`);
		return outcome;
	}

	/** Forwards stdin to the server. If `hasEscape` is true, typing `~.` at the start of a line disconnects. */
	private *sendInput(hasEscape: boolean): Process<void> {
		let recent = '\r';
		for (let text; !this.options.has('n') && (text = yield* this.sys.stdin.read()) !== undefined;) {
			recent = recent.slice(-2) + text;
			if (hasEscape && /[\r\n]~\./.test(recent)) return this.outcome.resolve(`Connection to ${this.host} closed.`);
			yield* this.channel.send({ type: 'stdin', text });
		}
		yield* this.channel.send({ type: 'eof' });
	}

	private *keepAlive(): Process<void> {
		for (yield* sleep(ALIVE_MS); this.unanswered++ < ALIVE_COUNT; yield* sleep(ALIVE_MS))
			yield* this.channel.send({ type: 'alive' });
		this.outcome.resolve(`Timeout, server ${this.host} not responding.`);
	}

	private *receiveOutput(): Process<void> {
		for (let message; (message = yield* this.channel.receive());) {
			this.unanswered = 0;
			if (message.type === 'exit') return this.outcome.resolve(message.code);
			if (message.type === 'stdout' || message.type === 'stderr') yield* this.sys[message.type].write(message.text);
		}
		this.outcome.resolve(`Connection to ${this.host} closed by remote host.`);
	}
}
