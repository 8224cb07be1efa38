import { shortPath } from '../files/file-names.ts';
import { commentText, shellQuote } from '../../formats/shell-quote.ts';
import { hasPassword } from '../../redaction/setup/has-password.ts';
import { baseName } from '../../redaction/setup/scan.ts';
import { changesNothing } from '../script/command-effects.ts';
import type { CommandPart } from './real-values.ts';
import type { CommandEntry, FaultEntry, FileEntry, SessionLog } from './session-log.ts';
import { singleFaults } from '../../view/text/faults.ts';
import { faultInstructions } from './fault-instructions.ts';
import { functionsFor } from './script-functions.ts';
import type { Failure } from './strict/failures.ts';
import { strictCommand } from './strict/strict-command.ts';
import { conditionsBetween, type Condition, type SwarmState } from './swarm-state.ts';
import type { Titles } from './titles.ts';

const EMPTY_STATE: SwarmState = {
	nodes: {},
	services: {},
	since: {},
	tasks: {},
	images: {},
	updates: {},
	hasLeader: undefined,
	docker: []
};

/**
 * Converts a session to a bash script for real machines. Before each command, the script waits until the swarm reaches
 * the state that it had in the session.
 */
export function shellScriptOf(log: SessionLog, titles: Titles): string {
	return new Script(log, titles).text();
}

class Script {
	private readonly lines: string[] = [];
	private readonly machines: readonly string[];
	/** Maps each simulated token or key to the shell variable that holds the real value. */
	private readonly secrets = new Map<string, string>();
	/** Commands that restore each machine's shell state, such as its directory and variables. */
	private readonly shellState = new Map<string, { parts: CommandPart[]; failures: Failure[] }>();
	/** The text of each file that has been saved so far, by its base name. */
	private readonly files = new Map<string, string>();

	constructor(
		private readonly log: SessionLog,
		private readonly titles: Titles
	) {
		this.machines = log.recording.cluster.machines.map(({ name }) => name);
		const count = { worker: 0, manager: 0, unlock: 0 };
		const used = new Set(
			log.entries.flatMap((entry) =>
				'parts' in entry ? entry.parts.map((part) => (isSecret(part) ? part.value : '')) : []
			)
		);
		for (const { kind, value } of log.secrets) {
			if (!used.has(value)) continue;
			const number = ++count[kind];
			this.secrets.set(value, `${kind === 'unlock' ? 'unlock_key' : `${kind}_token`}${number > 1 ? `_${number}` : ''}`);
		}
	}

	text(): string {
		const { log } = this;
		if (log.recording.cluster.formed) this.formSwarm();
		let { before } = log;
		log.entries.forEach((entry, i) => {
			if (entry.type === 'step') {
				// Wait for the previous step's effects before starting the next step.
				const next = this.nextState(i);
				this.waitFor(before, next);
				before = next;
				this.step(entry.step, i);
				return;
			}
			this.waitFor(before, entry.before);
			({ before } = entry);
			this.saveSecrets(i);
			if (entry.type === 'command') this.command(entry);
			else if (entry.type === 'file') this.save(entry);
			else this.fault(entry);
		});
		this.lines.push('');
		this.waitFor(before, log.after);
		// Give the swarm time to apply the last command.
		this.lines.push('sleep 2');
		return this.head() + this.lines.join('\n').replace(/\n{3,}/g, '\n\n') + '\n';
	}

	/** Returns the cluster's state at the start of the next action after `index`. */
	private nextState(index: number): SwarmState {
		const next = this.log.entries.slice(index + 1).find((entry) => entry.type !== 'step');
		return next?.before ?? this.log.after;
	}

	private step(id: string, index: number): void {
		// Skip steps in which the learner did nothing.
		if ((this.log.entries[index + 1]?.type ?? 'step') === 'step') return;
		const step = this.titles.steps[id];
		this.lines.push(
			'',
			`step ${shellQuote(id)} ${shellQuote(commentText(step?.title ?? ''))}`,
			...(step?.goals ?? []).map((goal) => `# Goal: ${commentText(goal)}`)
		);
	}

	private formSwarm(): void {
		const [first, ...others] = this.log.recording.cluster.machines.filter(({ added }) => !added);
		const address = `$${addressOf(first!.name)}`;
		this.lines.push(
			'',
			'# The session began with a swarm.',
			`run ${first!.name} "docker swarm init --advertise-addr ${address}"`,
			...others.map(({ name, role }) => `run ${name} "docker swarm join --token $(token ${role}) ${address}:2377"`)
		);
		this.waitFor(EMPTY_STATE, { ...this.log.before, docker: [] });
	}

	/**
	 * Emits lines that save new tokens and keys in variables. They're saved right away, because they may be rotated
	 * later.
	 */
	private saveSecrets(index: number): void {
		for (const { kind, value, from } of this.log.secrets) {
			const name = this.secrets.get(value);
			if (name === undefined || from !== index) continue;
			this.lines.push(`${name}=$(${kind === 'unlock' ? 'unlock_key' : `token ${kind}`}) || stop "Can't get ${name}."`);
		}
	}

	private command(entry: CommandEntry): void {
		const { machine, code, typed } = entry;
		const state = this.shellState.get(machine) ?? { parts: [], failures: [] };
		const parts = [...state.parts, ...entry.parts];
		const failures = [...state.failures, ...entry.failures];
		if (entry.shellChanges.length > 0)
			this.shellState.set(machine, {
				parts: [...state.parts, ...entry.shellChanges.flatMap((change) => [...change, '\n'])],
				failures
			});
		// What a look finds depends on timing, and on where the tasks are running.
		const isLook = changesNothing(entry.line);
		// The user interrupted the command with Ctrl-C, so run it with an equivalent timeout.
		if (code === 130 && /^\x03+$/.test(typed) && !/[;&|<>()\n]/.test(entry.line) && state.parts.length === 0) {
			const seconds = Math.min(60, Math.max(1, Math.round(entry.ms / 1000)));
			const timed = [`timeout -s INT ${seconds} `, ...entry.parts, ...(isLook ? [] : [' || [ $? = 124 ]'])];
			this.lines.push(`${isLook ? 'try' : 'run'} ${machine} ${this.quoted(timed)}`);
			return;
		}
		const keys = typed
			.replace(/\x1b\[20[01]~/g, '')
			.split(/[\r\n]/)
			.map(commentText)
			.filter(Boolean);
		if (keys.length > 0 || code === undefined || code === 130) {
			if (keys.length > 0) this.lines.push(`# It reads what you type. In the session: ${keys.join(' ⏎ ')}`);
			this.lines.push(`yourself ${machine} ${this.quoted(parts)}`);
			return;
		}
		if (code !== 0) this.lines.push('# This one is supposed to fail.');
		// If one of several commands failed in the session, the others still have to work.
		const mayFail = isLook || (code !== 0 && !(failures.length > 0 && /[;&|\n]/.test(entry.line)));
		this.lines.push(
			`${mayFail ? 'try' : 'run'} ${machine} ${this.quoted(mayFail ? parts : this.strict(parts, failures))}`
		);
	}

	/** Adds the checks that make a line fail if any of its commands does. */
	private strict(parts: readonly CommandPart[], failures: readonly Failure[]): CommandPart[] {
		const line = parts.map((part, i) => (typeof part === 'string' ? part : `__VALUE_${i}__`)).join('');
		const { text } = strictCommand(line, { failures, findFile: (path) => this.files.get(baseName(path)) });
		return text.split(/__VALUE_(\d+)__/).map((piece, i) => (i % 2 === 0 ? piece : (parts[Number(piece)] ?? '')));
	}

	/**
	 * Emits lines that save a file. Paths under the home folder are made relative, because the real user may not be root.
	 */
	private save({ edit: { machine, path, text }, parts, executable }: FileEntry): void {
		const name = shellQuote(shortPath(path));
		this.files.set(baseName(path), text);
		const isPrivate = hasPassword(path, text);
		if (isPrivate)
			this.lines.push("# This file has a password, so a container can only read it if it runs as the file's owner.");
		// `go=` leaves an earlier `chmod +x` alone.
		const mode = isPrivate ? (executable ? ' 700' : ' go=') : executable ? ' 755' : '';
		this.lines.push(`save_file ${machine} ${name} ${this.quoted(parts)}${mode}`);
	}

	private fault({ text, leader }: FaultEntry): void {
		// The leader comes first, because the script can't look it up once the other machines have taken the quorum along.
		const isLeaders = (one: string): number => Number(/\bleader\b/.test(one));
		for (const one of singleFaults(text).sort((a, b) => isLeaders(b) - isLeaders(a))) {
			const sentence = faultInstructions(one, this.machines, leader);
			this.lines.push(`fault ${shellQuote(sentence)} ${one.trim().split(/\s+/).map(shellQuote).join(' ')}`);
		}
	}

	private waitFor(before: SwarmState, after: SwarmState): void {
		let hasSlept = false;
		for (const condition of conditionsBetween(before, after)) {
			// The condition was already true earlier, so sleep first to avoid reading stale state.
			if (condition.isAgain && !hasSlept) this.lines.push('sleep 2');
			hasSlept ||= condition.isAgain === true;
			// Don't insist on seeing the swarm without a leader, because the election may finish between two polls.
			const isShort = condition.type === 'leader' && !condition.is;
			this.lines.push(`${isShort ? 'wait_a_minute_until' : 'wait_until'} ${conditionCall(condition)}`);
		}
	}

	/** Quotes a command as a single shell word, with expansions for the real swarm's values. */
	private quoted(parts: readonly CommandPart[]): string {
		const resolved = parts.map((part) => (typeof part === 'string' ? { text: part } : this.value(part)));
		if (resolved.every((part) => 'text' in part)) return shellQuote(resolved.map(({ text }) => text).join(''));
		const isPlain = resolved.every((part) => !('text' in part) || !/["\\$`!]/.test(part.text));
		if (isPlain) {
			const inner = resolved.map((part, i) => {
				if ('text' in part) return part.text;
				const next = resolved[i + 1];
				return part.value.startsWith('$(') || !(next && 'text' in next && /^\w/.test(next.text))
					? part.value
					: `\${${part.value.slice(1)}}`;
			});
			return `"${inner.join('')}"`;
		}
		return resolved.map((part) => ('text' in part ? shellQuote(part.text) : `"${part.value}"`)).join('');
	}

	private value(part: Exclude<CommandPart, string>): { text: string } | { value: string } {
		switch (part.type) {
			case 'address':
				return { value: `$${addressOf(part.machine)}` };
			case 'secret': {
				const name = this.secrets.get(part.value);
				return name === undefined ? { text: part.value } : { value: `$${name}` };
			}
			case 'node':
				return { value: `$(node_id ${shellQuote(part.name)} ${part.state})` };
			case 'task':
				return { value: `$(task_id ${shellQuote(part.service)} ${shellQuote(part.task)})` };
			case 'container':
				return { value: `$(container_id ${part.machine} ${shellQuote(part.filter)})` };
			default:
				return part satisfies never;
		}
	}

	private head(): string {
		const { cluster, lesson } = this.log.recording;
		const places = cluster.machines.map(({ name, host, network = cluster.network }) => {
			const [ssh, address] = [`ssh_${variable(name)}`, addressOf(name)];
			const usual = `${network}${host}`;
			return `${ssh}=\${${ssh}:-root@${usual}} ${address}=\${${address}:-${usual}}`;
		});
		return `#!/usr/bin/env bash
# ${commentText(this.titles.title)}
#
# The commands of a Swarmlab ${lesson === '' ? 'session' : `lesson (${commentText(lesson)})`}, for real machines with Docker.
# Only use machines that you can do without. They need the host names ${this.machines.join(', ')}, and
# must not be in a swarm yet. At the end, all of them leave the swarm, unless you set KEEP=1.
# The script stops when a command fails, unless it only looks at something or also failed in the session.
# Passwords may have been replaced by placeholders such as xxxxxxx1. Put real ones there before you run it.

# Your machines: how ssh reaches them, and the addresses that they have for each other.
${places.join('\n')}
machines='${this.machines.join(' ')}'
${functionsFor(`${this.lines.join('\n')}\ncheck_machines\nclean_up`)}
remove_containers() {
	:${this.removals()}
}

check_machines
trap clean_up EXIT
`;
	}

	/** Returns the lines that remove the named containers started with `docker run`. */
	private removals(): string {
		return this.log.entries
			.flatMap((entry) => {
				const name =
					entry.type === 'command' ? /^docker (?:container )?run\b.* --name[= ]([\w.-]+)/.exec(entry.line) : null;
				return name && entry.type === 'command' ? [`\n\ton ${entry.machine} 'docker rm -f ${name[1]!}'`] : [];
			})
			.join('');
	}
}

function isSecret(part: CommandPart): part is Extract<CommandPart, { type: 'secret' }> {
	return typeof part !== 'string' && part.type === 'secret';
}

/** Returns the name of the shell variable that holds a machine's address. */
function addressOf(machine: string): string {
	return `address_${variable(machine)}`;
}

function variable(machine: string): string {
	return machine.replace(/\W/g, '_');
}

function conditionCall(condition: Condition): string {
	switch (condition.type) {
		case 'docker':
			return `docker_runs ${condition.machine}`;
		case 'leader':
			return condition.is ? 'has_leader' : 'has_no_leader';
		case 'node':
			return `node_is ${shellQuote(condition.node)} ${condition.role} ${condition.state} ${condition.availability}`;
		case 'service':
			return `service_has ${shellQuote(condition.service)} ${condition.tasks} ${shellQuote(condition.image)}`;
		case 'update':
			return `update_is ${shellQuote(condition.service)} ${condition.state}`;
		default:
			return condition satisfies never;
	}
}
