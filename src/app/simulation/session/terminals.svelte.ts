import type { LessonCommand } from '../../../core/lesson/lesson-types.ts';
import type { CommandView } from '../../../core/view/cluster.ts';
import { isForOtherRole, textToInsert, tokenFor, type Token, type Tokens } from '../../xterm/tokens.ts';
import type { EditedLine } from '../../xterm/edited-line.ts';
import { mayNeedRepair } from '../../xterm/pasted-prompt.ts';
import { Screens, type ScreenListener, type ScreenAppearance } from '../../xterm/screens.ts';
import { closeColumn, nextColumn, showIn, split, type Columns } from './columns.ts';
import type { Facts } from './facts.svelte.ts';
import { Outputs } from './outputs.ts';
import type { PaneName } from './pane-names.ts';
import type { Preview } from './preview.ts';
import { programName } from '../../../common/program-name.ts';

/** Ctrl+E followed by Ctrl+U, which clears the whole command line. */
export const CLEAR_LINE = '\x05\x15';

/** Callbacks for terminal events. */
export interface TerminalsListener extends Pick<
	ScreenListener,
	'input' | 'resized' | 'drawn' | 'mentions' | 'over' | 'picked'
> {
	/** Called when a terminal is selected. */
	shown(): void;
	/** Returns the commands that the current lesson step shows. */
	stepCommands(): readonly LessonCommand[];
}

/** The state of a session's terminals: which are visible, and their input and output. */
export class Terminals {
	readonly screens: Screens;
	readonly outputs = new Outputs();
	/** The terminals that are shown side by side. Commands go to the active one. */
	columns = $state.raw<Columns>({ machines: [], active: '' });
	/** The pane that is shown instead of the terminals, if any. */
	pane = $state<PaneName | undefined>();
	/**
	 * True if the editor was selected more recently than a terminal. It then takes some of their height, or covers
	 * them if there's no space for both.
	 */
	isBehindEditor = $state(false);
	/** The machines whose terminals have received output while hidden. */
	unread = $state.raw<ReadonlySet<string>>(new Set());
	/**
	 * The current command, if it may contain a copied prompt or punctuation that the shell doesn't understand. Cleared when
	 * the next command is typed.
	 */
	punctuationWarning = $state.raw<{ machine: string; text: string } | undefined>();
	/** The result of the last copy from a terminal. `lines` is undefined if the browser denied clipboard access. */
	copied = $state.raw<{ lines: number | undefined } | undefined>();
	/** The last token that each terminal has printed, for pasting on another machine. */
	tokens = $state.raw<Tokens>({});
	/** Called before the line at the prompt is replaced. */
	onReplace: (() => void) | undefined;
	/** The text field that takes the terminal's input on phones. */
	field: HTMLElement | undefined;
	/** The commands that buttons have typed, such as the diagram's. The phone's history leaves them out. */
	readonly fromButtons = new Set<string>();
	/** Called with new output that completes a line. */
	onLines: ((machine: string, text: string) => void) | undefined;
	/** Returns true if the user can add a machine, and with it a terminal. Only a sandbox on the full page allows that. */
	offersMachines = (): boolean => false;
	/** The line being edited at each machine's prompt. */
	private lines = $state.raw<Readonly<Record<string, EditedLine | undefined>>>({});
	private machines = $state.raw<readonly string[]>([]);
	/** Machines where a program waits for input. */
	private read = $state.raw<readonly string[]>([]);
	private readonly hasPrinted = new Set<string>();
	/** The last paste, until the line is submitted or replaced. */
	private pasted = '';

	constructor(
		private readonly facts: Pick<Facts, 'cluster'>,
		private readonly listener: TerminalsListener,
		options: ScreenAppearance
	) {
		this.screens = new Screens(
			{
				...listener,
				pasted: (machine, text) => this.checkPaste(machine, text),
				lineChanged: (machine, line) => this.setLine(machine, line),
				copied: (lines) => (this.copied = { lines }),
				token: (machine, token) => this.setToken(machine, token),
				insertToken: (machine) => this.insertToken(machine),
				offersMachines: () => this.offersMachines()
			},
			options
		);
	}

	/** Machine whose terminal is active. */
	get shown(): string {
		return this.columns.active;
	}

	/**
	 * Sets up the terminals for `machines`.
	 * @param wanted the columns to restore, ignoring unknown machines. By default, the first machine is shown.
	 */
	open(machines: readonly string[], wanted: Columns | undefined): void {
		this.machines = machines;
		const there = wanted?.machines.filter((name) => machines.includes(name)) ?? [];
		this.columns =
			wanted && there.includes(wanted.active)
				? { machines: there, active: wanted.active }
				: { machines: [machines[0]!], active: machines[0]! };
		this.unread = new Set();
	}

	show(machine: string): void {
		if (!this.machines.includes(machine)) return;
		this.pane = undefined;
		this.isBehindEditor = false;
		this.columns = showIn(this.columns, machine);
		if (this.unread.has(machine)) this.unread = new Set([...this.unread].filter((name) => name !== machine));
		this.listener.shown();
	}

	/** Moves the focus to where the learner types a machine's commands. */
	focus(machine: string): void {
		if (this.field) this.field.focus();
		else this.screens.focus(machine);
	}

	showPane(pane: PaneName): void {
		this.pane = pane;
		this.isBehindEditor = false;
	}

	/** Opens another terminal beside the active one. */
	split(): void {
		this.columns = split(this.columns, this.machines);
		this.show(this.shown);
	}

	/** True if another terminal column can be opened. */
	get canSplit(): boolean {
		return nextColumn(this.columns, this.machines) !== undefined;
	}

	closeColumn(machine: string): void {
		this.columns = closeColumn(this.columns, machine);
	}

	/** @param isLive false for replayed output, which doesn't mark the terminal as unread */
	write(machine: string, text: string, isLive: boolean): void {
		this.screens.write(machine, text);
		if (isLive && text.includes('\n')) this.onLines?.(machine, text);
		// Don't mark the terminal as unread for its first prompt, or for a prompt that is redrawn after a resize.
		const isFirst = !this.hasPrinted.has(machine);
		this.hasPrinted.add(machine);
		const isKnown = this.columns.machines.includes(machine) || this.unread.has(machine);
		if (isLive && !isFirst && !isKnown && text.includes('\n')) this.unread = new Set([...this.unread, machine]);
	}

	/** Returns the token that another terminal printed most recently, unless the step wants the other role's. */
	offeredToken(machine: string): ReturnType<typeof tokenFor> {
		const found = tokenFor(machine, this.tokens, this.reader(machine) !== undefined);
		if (!found) return undefined;
		const swarm = this.facts.cluster.bestStore()?.swarm;
		return isForOtherRole(found.token, machine, this.listener.stepCommands(), swarm) ? undefined : found;
	}

	/**
	 * Types the token that another terminal printed most recently.
	 * @returns false if there's no suitable token
	 */
	insertToken(machine: string): boolean {
		const token = this.offeredToken(machine);
		if (token) this.screens.type(machine, textToInsert(token, this.screens.line(machine)));
		return token !== undefined;
	}

	/** Returns the line being edited at a machine's prompt, or undefined if no prompt is showing. */
	lineOf(machine: string): EditedLine | undefined {
		return this.lines[machine];
	}

	/** Replaces the line at a machine's prompt with `text`. */
	replaceLine(machine: string, text: string): void {
		this.punctuationWarning = undefined;
		this.pasted = '';
		this.onReplace?.();
		this.screens.type(machine, CLEAR_LINE);
		this.screens.type(machine, text);
	}

	/** Checks a command for punctuation that the shell doesn't understand, and updates the warning. */
	checkPunctuation(machine: string, text: string): void {
		if (mayNeedRepair(text)) this.punctuationWarning = { machine, text };
		else if (text !== '' && this.punctuationWarning?.machine === machine) this.punctuationWarning = undefined;
	}

	/** Returns the command that is running in a machine's terminal, if any. */
	running(machine: string): CommandView | undefined {
		return this.facts.cluster.commands.findLast((command) => command.machine === machine && command.code === undefined);
	}

	/** Returns the name of the program that is reading from a machine's terminal, such as 'docker login', if any. */
	reader(machine: string): string | undefined {
		return this.read.includes(machine) ? this.program(machine) : undefined;
	}

	/** Returns the name of the command that is running on a machine. In a line with several, that's the current one. */
	program(machine: string): string | undefined {
		const command = this.running(machine);
		return command && programName(command.part ?? command.line);
	}

	/**
	 * Updates the list of machines that are waiting for input. This runs on every frame, so it only assigns if the list
	 * has changed.
	 */
	setReaders(machines: readonly string[]): void {
		if (machines.join() !== this.read.join()) this.read = machines;
	}

	/** Returns the output of a machine's last finished command, including control sequences. */
	lastPrinted(machine: string): string | undefined {
		const last = this.facts.cluster.commands.findLast((one) => one.machine === machine && one.code !== undefined);
		return last && this.outputs.of(last);
	}

	preview(): Preview {
		return {
			texts: this.screens.lastRows(),
			hasFocus: Boolean(document.activeElement?.closest('[data-terminal]'))
		};
	}

	reset(): void {
		this.outputs.keepOnly([]);
		this.punctuationWarning = this.copied = undefined;
		this.lines = {};
		this.tokens = {};
		this.read = [];
		this.screens.clear();
		this.hasPrinted.clear();
	}

	/** Checks pasted text, unless it goes into a here-document or into a program such as nano. */
	private checkPaste(machine: string, text: string): void {
		const line = this.lines[machine];
		this.pasted = text.replace(/\r\n?/g, '\n').replace(/\n$/, '');
		// Without a line or a program, the first prompt hasn't been drawn yet.
		if (this.running(machine) ? line : (line?.isCommand ?? true)) this.checkPunctuation(machine, text);
	}

	private setLine(machine: string, line: EditedLine | undefined): void {
		const before = this.lines[machine];
		if (line || before) this.lines = { ...this.lines, [machine]: line };
		if (before?.text && !line?.text) this.pasted = '';
		if (!line?.isCommand || line.text === before?.text) return;
		// xterm.js drops byte order marks from what it shows, but the shell still has them.
		const { pasted } = this;
		this.checkPunctuation(
			machine,
			line.text.replace(pasted.replaceAll('\ufeff', ''), () => pasted)
		);
	}

	private setToken(machine: string, token: Token): void {
		if (this.tokens[machine]?.token === token.token) return;
		const at = Math.max(0, ...Object.values(this.tokens).map((one) => one.at)) + 1;
		this.tokens = { ...this.tokens, [machine]: { ...token, at } };
	}
}
