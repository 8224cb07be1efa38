import type { CommandView, SeenEvent } from '../../../core/view/cluster.ts';
import type { Settings } from '../../settings/settings.svelte.ts';
import type { Speech } from '../../ui/dom/speech.svelte.ts';
import { resultOf, type CommandResult } from './command-result.ts';
import type { Session } from './session.svelte.ts';
import { spokenLines } from './spoken-lines.ts';

// All times are real ms.
const POLL_MS = 500;
/** When a running command is first reported, and how often its new lines are after that. */
const REPORT_MS = { first: 2000, again: 5000 };
/** How long the lesson's reactions wait for a command, which may never end. */
const HOLD_MS = { progress: 60_000, other: 10_000 };
/** Matches what bash prints between commands: syntax errors, and the end of a background job. */
const SHELL_MESSAGE = /(?<=^|\x1b\[\?2004l)(?:-?bash: |\[\d+\][+-] )[^\r\n]+/gm;
/** How many commands may have printed a message since the last poll, as after a paste. */
const RECENT_COMMANDS = 20;

/** How much of a command's output has been read out. */
interface Reading {
	age: number;
	/** The age at which the next report is due. */
	dueAt: number;
	holdsUntil: number;
	/** The command's lines as they were at the last report. */
	lines: readonly string[];
	/** True if the last of `lines` is a prompt, so that the rest of that line is the user's typing. */
	endsInPrompt: boolean;
}

/** Gives screen readers the result of each of a session's commands, once. */
export class ResultReader {
	private readonly readings = new Map<CommandView, Reading>();
	/** The terminals with new lines since the last poll, and the shell's messages among them. */
	private readonly messages = new Map<string, string[]>();
	private timer: ReturnType<typeof setTimeout> | undefined;
	private readonly stopWatching: () => void;

	/** @param isMuted returns true while the page runs commands that the learner didn't ask to see */
	constructor(
		private readonly session: Session,
		private readonly settings: Pick<Settings, 't' | 'language'>,
		private readonly speech: Speech,
		private readonly isMuted: () => boolean
	) {
		this.stopWatching = session.facts.watch((events) => events.forEach((event) => this.handle(event)));
		session.terminals.onLines = (machine, text) => {
			if (!this.isListening || session.terminals.running(machine)) return;
			this.messages.set(machine, [...(this.messages.get(machine) ?? []), ...(text.match(SHELL_MESSAGE) ?? [])]);
			// Give the command's events time to arrive.
			this.stopTimer();
			this.update();
		};
	}

	stop(): void {
		this.stopWatching();
		this.session.terminals.onLines = undefined;
		this.stopTimer();
		this.speech.hold(false);
	}

	private get isListening(): boolean {
		const { phase, playback, facts } = this.session;
		return phase === 'live' && !playback.status.replaying && !facts.pastView && !facts.isCopy && !this.isMuted();
	}

	private handle(event: SeenEvent): void {
		if ((event.type !== 'command' && event.type !== 'command.end') || !this.isListening) return;
		const { facts, terminals } = this.session;
		const command = facts.cluster.commands.findLast(({ machine, id }) => machine === event.where && id === event.id);
		if (!command) return;
		const reading = this.readings.get(command) ?? {
			age: 0,
			dueAt: REPORT_MS.first,
			holdsUntil: HOLD_MS.other,
			lines: [],
			endsInPrompt: false
		};
		this.readings.set(command, reading);
		// Output that only the terminal knows waits for the next poll, because it has to be drawn first.
		if (event.type === 'command.end' && terminals.outputs.of(command) !== undefined) this.finish(command, reading);
		else if (event.type === 'command.end') this.stopTimer();
		this.update();
	}

	private stopTimer(): void {
		clearTimeout(this.timer);
		this.timer = undefined;
	}

	private update(): void {
		this.speech.hold([...this.readings.values()].some(({ age, holdsUntil }) => age < holdsUntil));
		if (this.readings.size + this.messages.size > 0) this.timer ??= setTimeout(() => this.poll(), POLL_MS);
	}

	private poll(): void {
		this.stopTimer();
		for (const [command, reading] of this.readings) {
			reading.age += POLL_MS;
			// Undo and restarts replace the cluster.
			if (!this.session.facts.present.cluster.commands.includes(command)) this.readings.delete(command);
			else if (command.code === undefined) this.report(command, reading);
			else this.finish(command, reading);
		}
		for (const [machine, messages] of this.messages) this.readShell(machine, messages);
		this.messages.clear();
		this.update();
	}

	/** Reads the shell's answer to a line that didn't become a command. */
	private readShell(machine: string, messages: readonly string[]): void {
		const { terminals, facts } = this.session;
		const outputs = facts.cluster.commands.slice(-RECENT_COMMANDS).map((command) => terminals.outputs.of(command));
		const unread = messages.filter((message) => !outputs.some((output) => output?.includes(message)));
		const { live } = this.settings.t;
		for (const line of spokenLines(unread, live.shortened)) this.speech.say(line);
		const edited = terminals.lineOf(machine);
		if (edited?.text === '' && !edited.isCommand && !terminals.running(machine)) this.speech.say(live.incomplete);
	}

	/** Reads what a running command has printed. A progress display is only read in its last state. */
	private report(command: CommandView, reading: Reading): void {
		const { terminals, playback } = this.session;
		const { machine } = command;
		const isAsking = terminals.reader(machine) !== undefined;
		if (isAsking || playback.status.waits?.hangs[machine]) reading.holdsUntil = 0;
		if (!isAsking && reading.age < reading.dueAt) return;
		const { lines, isRedrawn, isFullScreen } = this.resultOf(command);
		if (isFullScreen && reading.age < reading.dueAt) return;
		if (isRedrawn && reading.holdsUntil > 0) reading.holdsUntil = HOLD_MS.progress;
		const hasSpoken = (isAsking || !isRedrawn) && this.readNew(machine, lines, reading, isAsking && !isFullScreen);
		if (!hasSpoken && reading.dueAt === REPORT_MS.first) this.speech.say(this.settings.t.live.running(machine));
		reading.dueAt = reading.age + REPORT_MS.again;
	}

	private finish(command: CommandView, reading: Reading): void {
		this.readings.delete(command);
		const { machine, code } = command;
		const { live } = this.settings.t;
		const hasSpoken = this.readNew(machine, this.resultOf(command).lines, reading, false);
		if (code) this.speech.say(live.ended(machine, code));
		else if (!hasSpoken) this.speech.say(live.finished(machine));
	}

	/** Says the lines that are new or have changed. Returns false if there are none. */
	private readNew(machine: string, lines: readonly string[], reading: Reading, endsInPrompt: boolean): boolean {
		const before = reading.lines;
		const prompt = reading.endsInPrompt ? before.length - 1 : -1;
		const unread = lines.filter((line, i) => (i === prompt ? !line.startsWith(before[i]!) : line !== before[i]));
		const spoken = spokenLines(unread, this.settings.t.live.shortened);
		if (spoken.length === 0) return false;
		this.speech.say(`${before.length === 0 ? `${machine}: ` : ''}${spoken.join('\n')}`);
		reading.lines = lines;
		reading.endsInPrompt = endsInPrompt;
		return true;
	}

	private resultOf(command: CommandView): CommandResult {
		const { outputs, screens } = this.session.terminals;
		const { language } = this.settings;
		const known = resultOf(outputs, command, language);
		if (known) return known;
		const text = screens.lastOutput(command.machine);
		return { ...resultOf({ of: () => text }, command, language)!, isRedrawn: text.includes('overall progress:') };
	}
}
