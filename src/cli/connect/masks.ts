import type { Explanation } from '../../core/lesson/explain/explain-goal.ts';
import type { Observation } from '../../core/lesson/explain/observation.ts';
import { encodeMessage, type FromServer } from '../../common/connect-protocol.ts';
import { isSameCommand } from '../../core/lesson/script/same-command.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import type { ClusterSummary } from '../../core/trace-events.ts';
import type { ClusterView } from '../../core/view/cluster.ts';
import { redactLine } from '../../core/redaction/commands.ts';
import { COMMANDS } from '../../core/redaction/docker-syntax.ts';
import { redactMessage } from '../../core/redaction/messages.ts';
import { namesIn } from '../../core/redaction/names.ts';
import { Redactor, type KeepList } from '../../core/redaction/redactor.ts';

const HIDDEN = '•••';
/**
 * Placeholders that the browser receives instead of secrets. When it sends a placeholder as terminal input, the server
 * substitutes the real value.
 */
const MASKS = {
	workerToken: `SWMTKN-1-${HIDDEN}-worker`,
	managerToken: `SWMTKN-1-${HIDDEN}-manager`,
	unlockKey: `SWMKEY-1-${HIDDEN}`
} as const satisfies Partial<Record<keyof ClusterSummary, string>>;
const SECRETS = Object.keys(MASKS) as (keyof typeof MASKS)[];
/** Splits a command into words, separating a lesson's literal text from substituted values. */
const SEPARATORS = /[\s:/=\\'"()]+/;

/** Redacts free text in messages to the browser. The server's state stays unredacted, because lesson goals read it. */
export class Masks {
	/**
	 * Names of all objects seen so far. Deleted objects stay in the set, because commands and errors can still mention
	 * them.
	 */
	private readonly names = new Set<string>();
	private readonly redactor: Redactor;

	constructor(
		private readonly view: ClusterView,
		keep: KeepList
	) {
		this.redactor = new Redactor({ mask: HIDDEN, keep, names: this.names });
	}

	/**
	 * Serialises a message as one line of redacted JSON.
	 * @param lesson the lesson that's currently open
	 */
	line(message: FromServer, lesson: Lesson | undefined): string {
		if (message.type !== 'frame' || message.events.length > 0)
			for (const name of namesIn(this.view)) this.names.add(name);
		return encodeMessage(message, (field, text, holder) => {
			switch (field) {
				case 'line':
					return this.asInLesson(text, lesson) ?? redactLine(text, this.redactor);
				case 'detail':
					return holder['what'] === 'rolled back' ? redactMessage(text, this.redactor) : text;
				case 'err':
				case 'message':
				case 'updateMessage':
					return redactMessage(text, this.redactor.within(this.serviceOf(holder)));
				default:
					return text !== '' && Object.hasOwn(MASKS, field) ? MASKS[field as keyof typeof MASKS] : text;
			}
		});
	}

	/** Replaces the placeholders in terminal input with the real secrets. */
	unmasked(text: string): string {
		const swarm = this.view.bestStore()?.swarm;
		if (!text.includes(HIDDEN)) return text;
		return SECRETS.reduce((typed, name) => (swarm?.[name] ? typed.replaceAll(MASKS[name], swarm[name]) : typed), text);
	}

	private serviceOf({ serviceId }: Readonly<Record<string, unknown>>): string {
		return this.view.bestStore()?.services.get(String(serviceId))?.name ?? '';
	}

	/**
	 * Returns `line` with minimal redaction if it's one of the lesson's commands, or undefined otherwise. The browser
	 * already has these commands, and needs to recognise them to mark them as run.
	 */
	private asInLesson(line: string, lesson: Lesson | undefined): string | undefined {
		const texts = (lesson?.steps ?? []).flatMap(({ blocks, solutions }) => [
			...blocks.flatMap((block) => (block.type === 'command' ? block.command.text : [])),
			...solutions.flatMap(({ actions }) => actions.flatMap((action) => (action.type === 'command' ? action.text : [])))
		]);
		// A command with a placeholder also matches one that the lesson writes out.
		const text = texts.includes(line) ? line : texts.find((one) => isSameCommand(line, one));
		if (text === undefined) return undefined;
		const shown = line.replace(/\S+/g, (word) => (text.includes(word) ? word : this.redactor.maskSwarmKeys(word)));
		const own = new Set(['', HIDDEN, ...text.split(SEPARATORS)]);
		return shown.split(SEPARATORS).every((word) => own.has(word) || this.names.has(word)) ? shown : undefined;
	}
}

/** The observations that quote a service's settings or a node's labels, which may be secret on a real swarm. */
const QUOTING: readonly Observation['kind'][] = ['variable', 'setting', 'settings', 'item', 'label', 'labels'];

/** Returns what the browser may get of an observation. An error can repeat any word that was typed, as can a program's name. */
function harmless(found: Observation | undefined): Observation | undefined {
	if (found?.kind !== 'failed') return found && QUOTING.includes(found.kind) ? undefined : found;
	const { program = '', code } = found;
	const isDockers = program.startsWith('docker ') && COMMANDS.has(program.slice('docker '.length));
	return { kind: 'failed', code, ...(isDockers && { program }) };
}

export function withoutValues({ falsePart: part, ...explanation }: Explanation): Explanation {
	const [found, falsePart] = [harmless(explanation.found), harmless(part)];
	if (explanation.found && !found) return {};
	return { ...explanation, ...(found && { found }), ...(falsePart && { falsePart }) };
}
