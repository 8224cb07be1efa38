import { fillCommand } from '../../core/lesson/script/placeholders.ts';
import type { Play } from '../../core/lesson/run/player.ts';
import { keysOf } from '../../core/shell/terminal/keys.ts';
import type { ClusterView, CommandView } from '../../core/view/cluster.ts';
import { diagnoseHang } from '../../core/view/diagnosis/hangs.ts';
import { fullPath } from '../../core/world/file-inputs.ts';
import type { BlockProgress, PostAction, PostCommand, PostFile } from '../post-types.ts';
import { isSettled, SETTLING_MS } from './settled.ts';
import type { PlayedAction, PostTerminals } from './terminals.ts';

/** The polling interval for running commands, in virtual ms. Also the time that a program gets to react to a key. */
const POLL_MS = 1000;
/**
 * How long a command may stay in each waiting state before playback moves on. `input` is long because ssh and `docker
 * run -it` read input while still working, and `attached` because the container may still exit.
 */
const STATE_TIMEOUT_MS = { input: 30_000, attached: 30_000, endless: 3000, stuck: 30_000 };
const COMMAND_TIMEOUT_MS = 300_000;
/** How long Docker gets to reconnect to the swarm after its machine has booted. */
const RECONNECT_MS = 5000;
/** Commands that run longer than this are fast-forwarded. */
const WATCHED_MS = 15_000;
/**
 * Keys to try, in order, to quit a program: Ctrl+C, Ctrl+D, the quit keys of less, nano, vi and telnet, and Docker's
 * detach keys.
 */
const QUIT_KEYS = ['\x03', '\x04', 'q', '\x18', 'n', '\x1b', ':q!\r', '\x1d\r', '\x10\x11'];
/** How often to repeat the quit keys. Programs can be nested, such as a database client in a container over ssh. */
const QUIT_ROUNDS = 4;
const CLEAR_LINE = '\x05\x15';
const EXIT_COMMAND = /^(?:exit|logout)\s*(?:#.*)?$/;
/** Matches apt commands that ask "Do you want to continue? [Y/n]". We press Enter, because posts omit the answer. */
const APT_INSTALL = /^(?:[^\n]*(?:&&|;) *)?(?:sudo +)?apt(?:-get)? +(?:install|upgrade)\b/;
const INTERRUPTED = 130;
const DONE: PlayedAction = { status: 'done', code: 0 };

/**
 * Runs one command or saves one file. A command that doesn't finish is left running until another action needs its
 * terminal. Callers continue with the next action even after a failure.
 * @param onType called just before a command is typed
 */
export function* playAsWritten(
	action: PostAction,
	terminals: PostTerminals,
	onType?: (machine: string) => void
): Play<PlayedAction> {
	const { machine } = action;
	if (!(yield* waitForMachine(machine, terminals))) return { status: 'failed', code: 1, reason: 'off' };
	const wasBusy = runningOn(machine, terminals.cluster) !== undefined;
	if (!(yield* freeTerminal(machine, terminals))) return { status: 'failed', code: 1, reason: 'busy' };
	if (action.type === 'file') return yield* saveFile(action, terminals);
	const leaves = EXIT_COMMAND.test(action.text);
	// Skip `exit`, because `freeTerminal` has already closed the program that it was meant for.
	if (leaves && wasBusy) return DONE;
	yield* waitUntilSettled(terminals);
	onType?.(machine);
	const result = yield* runCommand(action, terminals);
	// Ignore the status of `exit`, which only repeats that of the previous command.
	return leaves ? DONE : result;
}

export function* waitUntilSettled(terminals: PostTerminals): Play {
	yield* waitFor(terminals, () => isSettled(terminals.cluster), SETTLING_MS);
}

export function* switchPower(machine: string, power: 'on' | 'off', terminals: PostTerminals): Play {
	yield* waitUntilSettled(terminals);
	const isSwitched = (): boolean => terminals.cluster.machine(machine).power === power;
	if (isSwitched()) return;
	terminals.show?.(machine);
	yield* terminals.fault(`power ${power} ${machine}`);
	yield* waitFor(terminals, isSwitched, SETTLING_MS);
	if (power === 'on') yield* waitFor(terminals, () => false, RECONNECT_MS);
}

function* waitFor(terminals: PostTerminals, isTrue: () => boolean, ms: number, isIdle = true): Play<boolean> {
	if (!isTrue()) yield* terminals.until(isTrue, ms, isIdle);
	return isTrue();
}

const runningOn = (machine: string, { commands }: ClusterView): CommandView | undefined =>
	commands.findLast((command) => command.machine === machine && command.code === undefined);

/** Waits for a machine to finish rebooting. Returns true if the machine is running. */
function* waitForMachine(machine: string, terminals: PostTerminals): Play<boolean> {
	const { machines } = terminals.cluster;
	if (!machines.has(machine)) return false;
	const isOn = (): boolean => machines.get(machine)?.power === 'on';
	if (!isOn() && (yield* waitFor(terminals, isOn, SETTLING_MS))) yield* waitFor(terminals, () => false, RECONNECT_MS);
	return isOn() && !machines.get(machine)?.paused;
}

/** Quits the program running in a terminal. Returns true if the terminal is back at its shell prompt. */
function* freeTerminal(machine: string, terminals: PostTerminals): Play<boolean> {
	const isFree = (): boolean => !runningOn(machine, terminals.cluster);
	for (let round = 0; round < QUIT_ROUNDS; round++)
		for (const keys of QUIT_KEYS) {
			if (isFree()) return true;
			if (keys !== '\x03' && !terminals.isReadingInput(machine)) break;
			yield* terminals.input(machine, keys);
			yield* waitFor(terminals, isFree, 2 * POLL_MS);
		}
	return yield* waitFor(terminals, isFree, WATCHED_MS);
}

function* cancelLine(machine: string, terminals: PostTerminals): Play {
	yield* terminals.input(machine, '\x03');
	yield* waitFor(terminals, () => false, POLL_MS);
}

function* saveFile({ machine, name, text }: PostFile, terminals: PostTerminals): Play<PlayedAction> {
	const path = fullPath(name, yield* terminals.folderOf(machine));
	const problem = yield* terminals.writeFile(machine, path, fillCommand(text, machine, terminals.cluster));
	return problem === undefined ? DONE : { status: 'failed', code: 1, problem };
}

function* runCommand({ machine, text, typed = [] }: PostCommand, terminals: PostTerminals): Play<PlayedAction> {
	const { cluster } = terminals;
	const before = cluster.commands.length;
	const own = (): CommandView[] => cluster.commands.slice(before).filter((command) => command.machine === machine);
	const hasEnded = (): boolean => own().every(({ code }) => code !== undefined);
	yield* terminals.input(machine, keysToRun(fillCommand(text, machine, cluster)));
	if (text.split('\n').every((line) => /^\s*(?:#|$)/.test(line))) return DONE;
	if (!(yield* waitFor(terminals, () => own().length > 0, POLL_MS, false))) {
		// Cancel the line. Otherwise, after an unclosed quote, the shell would treat the next command as its continuation.
		yield* cancelLine(machine, terminals);
		return { status: 'failed', code: 2, reason: 'syntax' };
	}
	for (const line of typed.length === 0 && APT_INSTALL.test(text) ? [''] : typed) {
		if (!line.startsWith('^'))
			yield* waitFor(terminals, () => hasEnded() || terminals.isReadingInput(machine), SETTLING_MS, false);
		if (yield* waitFor(terminals, hasEnded, 2 * POLL_MS, false)) break;
		yield* terminals.input(machine, keysOf(fillCommand(line, machine, cluster)));
	}
	const reason = yield* waitForEnd(machine, hasEnded, terminals);
	if (reason) return givenUp(reason);
	const code = own().at(-1)?.code ?? 0;
	// Wait briefly for the command's effects, or longer if it shuts the machine down.
	const shutsDown = code === 0 && /\b(?:reboot|shutdown|poweroff|halt)\s*(?:$|-|now|#)/.test(text);
	yield* waitFor(terminals, () => cluster.machine(machine).power === 'off', shutsDown ? WATCHED_MS : POLL_MS / 2);
	return resultOf(code);
}

/** Waits for a command that was typed before a reload. Returns undefined if it never reached the machine. */
export function* awaitTyped(
	{ machine, after }: NonNullable<BlockProgress['typed']>,
	terminals: PostTerminals
): Play<PlayedAction | undefined> {
	const find = (): CommandView | undefined =>
		terminals.cluster.commands.slice(after).find((command) => command.machine === machine);
	if (!(yield* waitFor(terminals, () => find() !== undefined, POLL_MS))) return undefined;
	const hasEnded = (): boolean => find()!.code !== undefined;
	const reason = yield* waitForEnd(machine, hasEnded, terminals);
	return reason ? givenUp(reason) : resultOf(find()!.code!);
}

const resultOf = (code: number): PlayedAction => ({
	status: code === 0 ? 'done' : code === INTERRUPTED ? 'stopped' : 'failed',
	code
});

const givenUp = (reason: NonNullable<PlayedAction['reason']>): PlayedAction => ({
	status: reason === 'stuck' ? 'failed' : 'stopped',
	code: INTERRUPTED,
	reason
});

/**
 * Returns the keystrokes that run a command. Text with newlines or tabs is sent as a paste, so that it doesn't trigger
 * execution or completion.
 */
function keysToRun(text: string): string {
	const line = text.replace(/[^\P{Cc}\n\t]/gu, '').replaceAll('\n', '\r');
	// A trailing backslash needs a second Enter to end the command.
	return `${CLEAR_LINE}${/[\r\t]/.test(line) ? `\x1b[200~${line}\x1b[201~` : line}${line.endsWith('\\') ? '\r\r' : '\r'}`;
}

/** Waits for the running command. Returns undefined if it finishes, or the reason for giving up. */
function* waitForEnd(machine: string, hasEnded: () => boolean, terminals: PostTerminals): Play<PlayedAction['reason']> {
	let last: keyof typeof STATE_TIMEOUT_MS | undefined;
	let since = 0;
	for (let waited = POLL_MS; waited <= COMMAND_TIMEOUT_MS; waited += POLL_MS) {
		if (
			yield* waitFor(
				terminals,
				hasEnded,
				POLL_MS,
				(last !== undefined && waited - since >= STATE_TIMEOUT_MS.endless) || waited > WATCHED_MS
			)
		)
			return undefined;
		const state = stateOf(machine, waited, terminals);
		if (state !== last) [last, since] = [state, waited];
		if (state && waited - since >= STATE_TIMEOUT_MS[state]) return state === 'attached' ? 'endless' : state;
	}
	return 'slow';
}

function stateOf(machine: string, waited: number, terminals: PostTerminals): keyof typeof STATE_TIMEOUT_MS | undefined {
	const { cluster } = terminals;
	const command = runningOn(machine, cluster);
	if (!command) return undefined;
	const hang = diagnoseHang(cluster, command, command.at + waited, false);
	if (hang && 'service' in hang) return 'stuck';
	if (hang?.kind === 'endless') return 'endless';
	if (terminals.isReadingInput(machine)) return 'input';
	return hang?.kind === 'attached' ? 'attached' : undefined;
}
