import { fillCommand } from '../../core/lesson/script/placeholders.ts';
import type { Play } from '../../core/lesson/run/player.ts';
import { keysOf } from '../../core/shell/terminal/keys.ts';
import type { ClusterView, CommandView } from '../../core/view/cluster.ts';
import { diagnoseHang } from '../../core/view/diagnosis/hangs.ts';
import { fullPath } from '../../core/world/file-inputs.ts';
import type { ActionResult, PostAction, PostCommand, PostFile } from '../post-types.ts';
import { isSettled, SETTLING_MS } from './settled.ts';

/** The terminals that a post is played in: those of the page, or those of a world in Node. All times are virtual. */
export interface PostTerminals {
	readonly cluster: ClusterView;
	/** Returns once the simulation has the keys. */
	input(machine: string, keys: string): Play;
	/** @param isIdle true if there's nothing to watch in the terminal, so that the page can hurry */
	until(isTrue: () => boolean, ms: number, isIdle: boolean): Play<unknown>;
	/** Whether a program other than the machine's own shell is waiting for input. */
	isRead(machine: string): boolean;
	/** The current directory of the terminal's shell. */
	folderOf(machine: string): Play<string>;
	/** @returns why the file can't be saved, if it can't */
	writeFile(machine: string, path: string, text: string): Play<string | undefined>;
}

export interface PlayedAction extends ActionResult {
	/**
	 * Why there's no exit code of the command's own. `off`: the machine isn't running. `busy`: no key frees its terminal. `syntax`: the shell
	 * didn't accept the text. `input`: it's waiting for an answer. `endless`: it runs until it's interrupted. `stuck`: it's waiting for a
	 * service that can't start. `slow`: it has reached the time limit.
	 */
	reason?: 'off' | 'busy' | 'syntax' | 'input' | 'endless' | 'stuck' | 'slow';
	/** Why a file can't be saved. */
	problem?: string;
}

/** The time that a program gets to react to a key, and between two looks at a running command. */
const LOOK_MS = 1000;
/**
 * How long a command has to stay in the same state before the post goes on without it. ssh and `docker run -it` also read
 * input while they're at work, and an attached container may yet end.
 */
const PATIENCE_MS = { input: 30_000, attached: 30_000, endless: 3000, stuck: 30_000 };
const LIMIT_MS = 300_000;
/** After this much time, nobody is watching a command any more. */
const WATCHED_MS = 15_000;
/** Ctrl+C, Ctrl+D, and then what ends less, nano (without saving), vi and telnet. The last keys detach from a container. */
const QUIT_KEYS = ['\x03', '\x04', 'q', '\x18', 'n', '\x1b', ':q!\r', '\x1d\r', '\x10\x11'];
/** Sessions can be nested, such as a database's client in a container behind ssh. */
const QUIT_ROUNDS = 4;
const CLEAR_LINE = '\x05\x15';
const LEAVES = /^(?:exit|logout)\s*(?:#.*)?$/;
/** apt asks "Do you want to continue? [Y/n]", and posts take the answer for granted. */
const INSTALLS = /^(?:[^\n]*(?:&&|;) *)?(?:sudo +)?apt(?:-get)? +(?:install|upgrade)\b/;
const INTERRUPTED = 130;
const DONE: PlayedAction = { status: 'done', code: 0 };

/**
 * Plays one action of a block. Callers play the set-up and then the block's own actions, whether or not they fail.
 * A command that doesn't end is left to the reader, until the next action needs its terminal.
 */
export function* playAction(action: PostAction, terminals: PostTerminals): Play<PlayedAction> {
	const { machine } = action;
	if (!(yield* waitForMachine(machine, terminals))) return { status: 'failed', code: 1, reason: 'off' };
	const wasBusy = runningOn(machine, terminals.cluster) !== undefined;
	if (!(yield* freeTerminal(machine, terminals))) return { status: 'failed', code: 1, reason: 'busy' };
	if (action.type === 'file') return yield* saveFile(action, terminals);
	const leaves = LEAVES.test(action.text);
	// The session that `exit` was meant for has just been closed.
	if (leaves && wasBusy) return DONE;
	yield* waitFor(terminals, () => isSettled(terminals.cluster), SETTLING_MS);
	const result = yield* runCommand(action, terminals);
	// `exit` repeats the code of the command before it.
	return leaves ? DONE : result;
}

function* waitFor(terminals: PostTerminals, isTrue: () => boolean, ms: number, isIdle = true): Play<boolean> {
	if (!isTrue()) yield* terminals.until(isTrue, ms, isIdle);
	return isTrue();
}

const runningOn = (machine: string, { commands }: ClusterView): CommandView | undefined =>
	commands.findLast((command) => command.machine === machine && command.code === undefined);

/** Waits for a machine that's rebooting. @returns whether it's running */
function* waitForMachine(machine: string, terminals: PostTerminals): Play<boolean> {
	const { machines } = terminals.cluster;
	if (!machines.has(machine)) return false;
	const isOn = (): boolean => machines.get(machine)?.power === 'on';
	// Docker takes a few seconds more to return to its swarm.
	if (!isOn() && (yield* waitFor(terminals, isOn, SETTLING_MS))) yield* waitFor(terminals, () => false, 5 * LOOK_MS);
	return isOn() && !machines.get(machine)?.paused;
}

/** Ends what's running in a terminal. @returns whether the shell has it back */
function* freeTerminal(machine: string, terminals: PostTerminals): Play<boolean> {
	const isFree = (): boolean => !runningOn(machine, terminals.cluster);
	for (let round = 0; round < QUIT_ROUNDS; round++)
		for (const keys of QUIT_KEYS) {
			if (isFree()) return true;
			if (keys !== '\x03' && !terminals.isRead(machine)) break;
			yield* terminals.input(machine, keys);
			yield* waitFor(terminals, isFree, 2 * LOOK_MS);
		}
	return yield* waitFor(terminals, isFree, WATCHED_MS);
}

function* cancelLine(machine: string, terminals: PostTerminals): Play {
	yield* terminals.input(machine, '\x03');
	yield* waitFor(terminals, () => false, LOOK_MS);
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
	if (!(yield* waitFor(terminals, () => own().length > 0, LOOK_MS, false))) {
		// After an open quote, the shell would take the next command as the rest of this one.
		yield* cancelLine(machine, terminals);
		return { status: 'failed', code: 2, reason: 'syntax' };
	}
	for (const line of typed.length === 0 && INSTALLS.test(text) ? [''] : typed) {
		if (!line.startsWith('^'))
			yield* waitFor(terminals, () => hasEnded() || terminals.isRead(machine), SETTLING_MS, false);
		if (yield* waitFor(terminals, hasEnded, 2 * LOOK_MS, false)) break;
		yield* terminals.input(machine, keysOf(fillCommand(line, machine, cluster)));
	}
	const reason = yield* waitForEnd(machine, hasEnded, terminals);
	if (reason) return { status: reason === 'stuck' ? 'failed' : 'stopped', code: INTERRUPTED, reason };
	const code = own().at(-1)?.code ?? 0;
	// The swarm, or a machine that's shutting down, only reacts after the command has ended.
	const shutsDown = code === 0 && /\b(?:reboot|shutdown|poweroff|halt)\s*(?:$|-|now|#)/.test(text);
	yield* waitFor(terminals, () => cluster.machine(machine).power === 'off', shutsDown ? WATCHED_MS : LOOK_MS / 2);
	return { status: code === 0 ? 'done' : code === INTERRUPTED ? 'stopped' : 'failed', code };
}

/** Line breaks and tabs come as a paste, so that the shell neither runs half of the command nor completes a word. */
function keysToRun(text: string): string {
	const line = text.replace(/[^\P{Cc}\n\t]/gu, '').replaceAll('\n', '\r');
	// After a backslash, the shell asks for one more line.
	return `${CLEAR_LINE}${/[\r\t]/.test(line) ? `\x1b[200~${line}\x1b[201~` : line}${line.endsWith('\\') ? '\r\r' : '\r'}`;
}

/** @returns why the command hasn't ended, if it hasn't */
function* waitForEnd(machine: string, hasEnded: () => boolean, terminals: PostTerminals): Play<PlayedAction['reason']> {
	let last: keyof typeof PATIENCE_MS | undefined;
	let since = 0;
	for (let waited = LOOK_MS; waited <= LIMIT_MS; waited += LOOK_MS) {
		if (
			yield* waitFor(
				terminals,
				hasEnded,
				LOOK_MS,
				(last !== undefined && waited - since >= PATIENCE_MS.endless) || waited > WATCHED_MS
			)
		)
			return undefined;
		const state = stateOf(machine, waited, terminals);
		if (state !== last) [last, since] = [state, waited];
		if (state && waited - since >= PATIENCE_MS[state]) return state === 'attached' ? 'endless' : state;
	}
	return 'slow';
}

function stateOf(machine: string, waited: number, terminals: PostTerminals): keyof typeof PATIENCE_MS | undefined {
	const { cluster } = terminals;
	const command = runningOn(machine, cluster);
	if (!command) return undefined;
	const line = command.line.replaceAll('\\\n', ' ');
	const hang = diagnoseHang(cluster, { ...command, line }, command.at + waited, false);
	if (hang && 'service' in hang) return 'stuck';
	if (hang?.kind === 'endless') return 'endless';
	if (terminals.isRead(machine)) return 'input';
	return hang?.kind === 'attached' ? 'attached' : undefined;
}
