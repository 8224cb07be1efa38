import { LANGUAGES, SOURCE_LANGUAGE, type Language } from '../../locale/languages.ts';
import type { ClusterShape } from '../../world/cluster-shape.ts';
import { CLUSTER_KEYS, clusterShape } from '../parse/cluster-yaml.ts';
import type { Action, LessonCommand } from '../lesson-types.ts';
import { Mistakes } from '../parse/mistakes.ts';
import { isMap } from '../yaml/read-yaml.ts';
import { changesNothing } from '../script/command-effects.ts';
import { ScriptFences } from '../script/script-fences.ts';
import { YamlBlock } from '../yaml/yaml-block.ts';
import type { YamlNode } from '../yaml/yaml-node.ts';
import type { ErrorCase, ErrorEntry, ErrorExample, ErrorTopic } from './entry.ts';
import { readCase, type Link } from './read-case.ts';
import { isRoutine } from './routine.ts';
import { tokenizeMessage } from './tokenize.ts';
import { uncopyableIn } from './uncopyable.ts';

const EXAMPLE_KEYS = ['cluster', 'setup', 'probe', 'fix', 'retry', 'works'];
const KEYS = ['id', 'messages', 'priority', 'source', 'first', 'cases', ...EXAMPLE_KEYS, ...LANGUAGES];
const TEXT_KEYS = ['title', 'causes', 'first', 'fix'];

/**
 * Parses the files in lessons/errors, whose entries are separated by `---`. Untranslated entries fall back to English.
 * @throws LessonError if an entry is invalid
 */
export function parseErrorEntries(
	files: readonly { topic: ErrorTopic; file: string; text: string }[],
	language: Language
): ErrorEntry[] {
	const entries: ErrorEntry[] = [];
	const links: Link[] = [];
	for (const { topic, file, text } of files) {
		let linesBefore = 0;
		for (const part of text.split(/^--- *\n/m)) {
			if (part.trim())
				entries.push(
					new EntryBlock(part, linesBefore, KEYS, new Mistakes(file)).entry(topic, language, entries, links)
				);
			linesBefore += part.split('\n').length;
		}
	}
	const ids = entries.map(({ id }) => id);
	for (const { from, to } of links) {
		const { id, text } = entries[ids.indexOf(to.oneOf("an entry's ID", ids))]!;
		from.see = { id, title: text.title };
	}
	return entries;
}

class EntryBlock extends YamlBlock {
	/** @param links receives this entry's links, which can only be resolved once all entries have been read */
	entry(topic: ErrorTopic, wanted: Language, earlier: readonly ErrorEntry[], links: Link[]): ErrorEntry {
		const id = this.need('id', "the entry's anchor, such as `no-leader`");
		if (!/^[a-z][a-z\d-]*$/.test(id)) this.fail('id', 'an ID consists of lowercase letters, digits and hyphens.');
		if (earlier.some((other) => other.id === id)) this.fail('id', `another entry has the ID \`${id}\`.`);
		const source = this.need('source', 'the address of a public report');
		if (!/^https:\/\/[^\s/]+\/\S*$/.test(source))
			this.fail('source', '`source` must be an address that begins with https://.');
		const priority = this.get('priority') ?? 0;
		if (priority !== 0 && priority !== -1 && priority !== -2) this.fail('priority', '`priority` must be 0, -1 or -2.');
		const language = this.get(wanted) === undefined ? SOURCE_LANGUAGE : wanted;
		const cases = this.node('cases').isGiven
			? this.node('cases')
					.list()
					.map((node) => readCase(node, language, (script, isExample) => this.check(script, isExample), links))
			: [];
		const entry = {
			id,
			topic,
			messages: this.messages(),
			priority,
			source,
			first: this.check(this.node('first'), true),
			cases,
			...(EXAMPLE_KEYS.some((key) => this.get(key) !== undefined) && { example: this.example(cases) }),
			text: this.texts(language)
		};
		return { ...entry, uncopyable: uncopyableIn(entry) };
	}

	private messages(): string[] {
		const messages = this.need('messages', "Docker's words, with one wording on each line").trim().split('\n');
		const short = messages.findIndex((message) => tokenizeMessage(message).length < 2);
		if (short >= 0)
			this.mistakes.fail(
				this.node('messages').textLine + short,
				'a message needs at least two words besides its placeholders.'
			);
		return messages;
	}

	private example(cases: readonly ErrorCase[]): ErrorExample {
		const probe = this.command(this.node('probe'));
		const hasRetry = this.get('retry') !== undefined;
		const fix = this.actions('fix');
		if (fix.some(({ type }) => type === 'fault'))
			this.fail('fix', 'readers repeat the fix, so it can only have commands, file changes, `# wait` and `# until`.');
		const drastic = fix.find((action) => action.type === 'command' && !isRoutine(action.text));
		if (drastic?.type === 'command' && !cases.some(({ isExample, lesson }) => isExample && lesson))
			this.fail(
				'fix',
				`\`${drastic.text}\` may delete data, so it needs a case with \`example: true\` and \`lesson\`.`
			);
		if (fix.length === 0 && !hasRetry) this.fail('probe', 'an example needs `fix`, `retry` or both.');
		return {
			start: { version: 1, seed: 1, era: '29', cluster: this.cluster(), lesson: '', inputs: [], end: 0 },
			setup: this.actions('setup'),
			probe,
			fix,
			retry: hasRetry ? this.command(this.node('retry')) : probe,
			works: this.get('works') === undefined ? '' : this.need('works', 'text that the probe prints after the fix')
		};
	}

	private cluster(): ClusterShape {
		const cluster = this.get('cluster') ?? { managers: 1, workers: 0 };
		if (!isMap(cluster)) this.fail('cluster', '`cluster` needs its machines, such as `{ managers: 1, workers: 1 }`.');
		this.node('cluster').checkKeys(CLUSTER_KEYS.filter((key) => key !== 'seed' && key !== 'classic'));
		return clusterShape({ network: '192.168.1.', ...cluster }, (problem) => this.fail('cluster', problem));
	}

	private actions(key: string): Action[] {
		return this.get(key) === undefined ? [] : this.script(this.node(key), true);
	}

	/** @param isExample true if the script runs on the example cluster, and so can only name its machines */
	private script(node: YamlNode, isExample: boolean): Action[] {
		if (typeof node.value !== 'string') node.fail(`\`${node.name}\` needs lines such as \`mgr1$ docker node ls\`.`);
		const machines = isExample ? new Set(this.cluster().machines.map(({ name }) => name)) : undefined;
		return new ScriptFences(machines, this.mistakes)
			.actions(node.value.trim().split('\n'), (i) => node.textLine + i)
			.map(({ action }) => action);
	}

	private command(node: YamlNode, isExample = true): LessonCommand {
		const [action, ...more] = node.isGiven ? this.script(node, isExample) : [];
		if (action?.type !== 'command' || more.length > 0)
			return node.fail(`\`${node.name}\` must be one command, such as \`mgr1$ docker node ls\`.`);
		return { node: action.node, text: action.text };
	}

	/** Reads a command that readers run on their own servers. */
	private check(node: YamlNode, isExample: boolean): LessonCommand {
		const command = this.command(node, isExample);
		if (!changesNothing(command.text))
			node.fail(
				"readers copy this command, so it must be known to change nothing. Changes go into the example's `fix`."
			);
		return command;
	}

	private texts(language: Language): ErrorEntry['text'] {
		const texts = this.get(language);
		if (!isMap(texts)) this.fail(language, `\`${language}\` needs the keys ${TEXT_KEYS.join(', ')}.`);
		const node = this.node(language).checkKeys(TEXT_KEYS);
		const fail = (key: string, what: string): never =>
			node.get(key).fail(`\`${key}\` of \`${language}\` must be ${what}. Put text with a colon in quotes.`);
		const text = (key: string, value = texts[key]): string =>
			typeof value === 'string' && value ? value : fail(key, 'text');
		const { causes } = texts;
		if (!Array.isArray(causes) || causes.length === 0) return fail('causes', 'a list of sentences');
		return {
			title: text('title'),
			causes: causes.map((cause: unknown) => text('causes', cause)),
			first: text('first'),
			fix: text('fix')
		};
	}
}
