import { TEST_MARKS } from '../run/test-marks.ts';
import type { ClusterView } from '../../view/cluster.ts';
import { isSameLocation, withWholeFiles } from '../../world/file-inputs.ts';
import type { Recording } from '../../world/recording.ts';
import type { World } from '../../world/world.ts';
import { changeOf, type Edit } from '../files/describe-edit.ts';
import { trackEditor } from '../files/track-editor.ts';
import { shortPath } from '../files/file-names.ts';
import { commentText } from '../../formats/shell-quote.ts';
import { splitCommandValues, withObjectNames, type CommandPart } from './real-values.ts';
import { changesShell, isTypedCommand } from './typed-commands.ts';
import { swarmStateOf, type SwarmState } from './swarm-state.ts';
import { recordFailure, type Failure } from './strict/failures.ts';
import { screenText } from './screen-text.ts';

/** A user action in the session log, with its result. */
export type Entry = CommandEntry | FaultEntry | FileEntry | StepEntry;

export interface CommandEntry {
	type: 'command';
	machine: string;
	line: string;
	/** The command line, split into literal text and values that differ on real machines. */
	parts: CommandPart[];
	at: number;
	/** The command's output as plain text, without colours. */
	output: string;
	/** The exit code, or undefined if the command was still running when the session ended. */
	code: number | undefined;
	/** The command's duration in virtual ms. */
	ms: number;
	/** Keystrokes typed while the command was running. */
	typed: string;
	before: SwarmState;
	failures: Failure[];
	/** The commands of the line that changed the shell itself, such as `cd` and `export`. */
	shellChanges: CommandPart[][];
}

export interface FaultEntry {
	type: 'fault';
	text: string;
	/** The machine that `leader` in the fault's text referred to. */
	leader: string;
	at: number;
	before: SwarmState;
}

/** A file that the user saved, or that existed at the start of the session. */
export interface FileEntry {
	type: 'file';
	edit: Edit;
	/** The file's content, split into literal text and values that differ on real machines. */
	parts: CommandPart[];
	executable?: true;
	at: number;
	before: SwarmState;
}

/** The learner went to a step of the lesson. */
export interface StepEntry {
	type: 'step';
	step: string;
	at: number;
}

/** A terminal event: output, a background command, a resize or a keystroke. */
export type ScreenEvent =
	| { type: 'output'; at: number; machine: string; text: string }
	/** A command that ran in the background, outside the terminal, with its output. */
	| { type: 'beside'; at: number; machine: string; line: string; text: string }
	| { type: 'size'; at: number; machine: string; columns: number; rows: number }
	/** The user typed into the terminal. */
	| { type: 'key'; at: number; machine: string };

export interface SessionLog {
	recording: Recording;
	entries: Entry[];
	screens: ScreenEvent[];
	/** The swarm's join tokens and unlock keys. `from` is the index of the first log entry at which the value existed. */
	secrets: { kind: 'worker' | 'manager' | 'unlock'; value: string; from: number }[];
	/** The cluster's state at the start and at the end of the session. */
	before: SwarmState;
	after: SwarmState;
	/** The virtual time, in ms, at which the session starts. */
	start: number;
}

/**
 * Replays a recording and logs its commands, faults, file edits and output.
 * @param create creates the world to replay in
 */
export function sessionLog(recording: Recording, create: (beginning: Recording) => World): SessionLog {
	// Start without inputs and apply them manually below, because only the caller of `world.run` receives a command's
	// output.
	const world = create({ ...recording, inputs: [], end: 0 });
	const { sim, view } = world;
	const log: SessionLog = {
		recording,
		entries: [],
		screens: [],
		secrets: [],
		before: swarmStateOf(view),
		after: swarmStateOf(view),
		start: sim.now
	};
	const raw = new Map<CommandEntry, string>();
	/** Commands that are running in terminals, by command ID. */
	const running = new Map<number, CommandEntry>();
	/**
	 * Command lines that are running in the background. Each line gets one log entry, even if it has several commands.
	 */
	const background: CommandEntry[] = [];

	const begin = (machine: string, line: string): CommandEntry => {
		recordSecrets(log, view);
		return {
			type: 'command',
			machine,
			line,
			parts: splitCommandValues(line, machine, view, recording.cluster),
			at: sim.now,
			output: '',
			code: undefined,
			ms: 0,
			typed: '',
			before: swarmStateOf(view),
			failures: [],
			shellChanges: []
		};
	};
	const saved = (edit: Edit): FileEntry => {
		recordSecrets(log, view);
		const parts = splitCommandValues(edit.text, edit.machine, view, recording.cluster);
		return { type: 'file', edit, parts, at: sim.now, before: swarmStateOf(view) };
	};
	for (const { executable, ...file } of recording.cluster.files ?? [])
		log.entries.push({ ...saved({ ...file, before: undefined }), ...(executable && { executable }) });
	/** Callbacks that collect the file edit when an editor such as `nano` exits, by command ID. */
	const editors = new Map<number, ReturnType<typeof trackEditor>>();
	/** Files that were saved in the page's editor. */
	const inEditor = new Set<Entry>();
	const inTerminal = (machine: string): CommandEntry | undefined =>
		[...running.values()].findLast((entry) => entry.machine === machine);

	const withNames = (text: string): string => withObjectNames(text, view, recording.cluster);
	/** Interactive shells that are running one of a line's commands. */
	const busy = new Set<object>();
	sim.observer = {
		listening() {},
		started: () => () => {},
		interpreting(shell, node) {
			const entries = [...running.values(), ...background];
			const isTyped = isTypedCommand(shell, node) && !busy.has(shell);
			if (isTyped) busy.add(shell);
			return (code) => {
				for (const { failures } of entries) recordFailure(failures, shell, node, code, withNames);
				if (!isTyped) return;
				busy.delete(shell);
				const text = shell.source.slice(node.pos, node.end);
				if (code !== 0 || !changesShell(node.type, text)) return;
				const entry = entries.findLast(({ machine }) => world.machine(machine) === shell.machine);
				entry?.shellChanges.push(splitCommandValues(text, entry.machine, view, recording.cluster));
			};
		}
	};

	for (const { name } of recording.cluster.machines)
		world.terminal(name).onOutput((text) => {
			log.screens.push({ type: 'output', at: sim.now, machine: name, text });
			const entry = inTerminal(name);
			if (entry) raw.set(entry, (raw.get(entry) ?? '') + text);
		});
	sim.trace.listen((event) => {
		if (event.type === 'fault') {
			recordSecrets(log, view);
			log.entries.push({
				type: 'fault',
				text: event.text,
				leader: event.leader ?? '',
				at: sim.now,
				before: swarmStateOf(view)
			});
		} else if (event.type === 'command') {
			const isBackground = background.some(({ machine, line }) => machine === event.where && line.includes(event.line));
			if (isBackground || isFault(event.line)) return;
			const entry = begin(event.where, event.line);
			running.set(event.id, entry);
			editors.set(event.id, trackEditor(world, event.where, event.line));
			log.entries.push(entry);
		} else if (event.type === 'command.end') {
			const entry = running.get(event.id);
			if (!entry) return;
			entry.code = event.code;
			entry.ms = event.ms;
			running.delete(event.id);
			editors.get(event.id)?.((edit) => {
				if (edit) log.entries[log.entries.indexOf(entry)] = { ...saved(edit), before: entry.before };
				else log.entries.splice(log.entries.indexOf(entry), 1);
			});
		}
	});

	for (const input of withWholeFiles(recording.inputs, recording.cluster)) {
		sim.runUntil(input.t);
		switch (input.type) {
			case 'key': {
				const entry = inTerminal(input.machine);
				if (entry) entry.typed += input.data;
				log.screens.push({ type: 'key', at: input.t, machine: input.machine });
				world.terminal(input.machine).input(input.data);
				break;
			}
			case 'size':
				log.screens.push({ ...input, at: input.t });
				world.terminal(input.machine).resize(input.columns, input.rows);
				break;
			case 'fault':
				world.fault(input.text);
				break;
			case 'run': {
				const { machine, command, typed = [] } = input;
				if (isFault(command)) {
					world.run(machine, command, () => {});
					break;
				}
				const entry = begin(machine, command);
				entry.typed = typed.map((line) => (line === '^C' ? '\x03' : `${line}\r`)).join('');
				log.entries.push(entry);
				background.push(entry);
				world.run(
					machine,
					command,
					({ code, stdout, stderr }) => {
						entry.code = code;
						entry.ms = sim.now - entry.at;
						const text = lastProgress(stdout + stderr);
						entry.output = screenText(text);
						background.splice(background.indexOf(entry), 1);
						log.screens.push({ type: 'beside', at: sim.now, machine, line: command, text });
					},
					typed
				);
				break;
			}
			case 'browse': {
				const { url, method, body, connection } = input;
				world.browse({ url, method, body, ...(connection && { connection }) }, () => {});
				break;
			}
			case 'file': {
				const { machine, path, text } = input;
				const before = world.readFile(machine, path);
				world.writeFile(machine, path, text, (refusal) => {
					if (refusal) return;
					// Merge consecutive saves of the same file, because the editor autosaves about once a second.
					const last = log.entries.at(-1);
					const earlier =
						last?.type === 'file' && inEditor.has(last) && isSameLocation(last.edit, input) ? last : undefined;
					if (earlier) log.entries.pop();
					const entry = saved({ machine, path, text, before: earlier ? earlier.edit.before : before });
					inEditor.add(entry);
					log.entries.push(entry);
				});
				break;
			}
			case 'step':
				if (!Object.values<string>(TEST_MARKS).includes(input.step))
					log.entries.push({ type: 'step', step: input.step, at: input.t });
				world.enterStep(input.step);
				break;
			case 'puzzle':
				world.plan(input);
				break;
			default:
				input satisfies never;
		}
	}
	sim.runUntil(recording.end);
	for (const entry of log.entries) if (entry.type === 'file' && inEditor.has(entry)) showSaved(log.screens, entry);
	for (const [entry, text] of raw) entry.output = screenText(text);
	recordSecrets(log, view);
	log.after = swarmStateOf(view);
	return log;
}

/** Inserts a file's diff into the terminal output, because an asciicast can't show the page's editor. */
function showSaved(screens: ScreenEvent[], { edit, at }: FileEntry): void {
	const text = (changeOf(edit)?.lines.join('\n') ?? edit.text).replace(/[^\P{Cc}\n\t]/gu, '');
	const line = `# saved ${commentText(shortPath(edit.path))}`;
	const later = screens.findIndex((event) => event.at >= at);
	screens.splice(later < 0 ? screens.length : later, 0, { type: 'beside', at, machine: edit.machine, line, text });
}

/**
 * Returns true for `fault` and `undo` commands. They aren't logged as commands, because faults are logged from their
 * trace events.
 */
function isFault(line: string): boolean {
	return /^\s*(fault|undo)(\s|$)/.test(line);
}

/** Keeps only the last progress report. Without a terminal, docker prints each update instead of redrawing. */
function lastProgress(output: string): string {
	return output.replace(/^overall progress:[^]*(?=^overall progress:)/gm, '').replace(/^verify: Waiting .*\n/gm, '');
}

function recordSecrets({ secrets, entries }: SessionLog, view: ClusterView): void {
	const swarm = view.bestStore()?.swarm;
	if (!swarm) return;
	const values = { worker: swarm.workerToken, manager: swarm.managerToken, unlock: swarm.unlockKey } as const;
	for (const kind of ['worker', 'manager', 'unlock'] as const) {
		const value = values[kind];
		if (value !== '' && !secrets.some((one) => one.value === value))
			secrets.push({ kind, value, from: entries.length });
	}
}
