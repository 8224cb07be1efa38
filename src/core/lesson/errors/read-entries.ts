import { LANGUAGES, SOURCE_LANGUAGE, type Language } from '../../locale/languages.ts';
import type { ClusterShape } from '../../world/cluster-shape.ts';
import { CLUSTER_KEYS, clusterShape } from '../parse/cluster-yaml.ts';
import type { Action, LessonCommand } from '../lesson-types.ts';
import { Mistakes } from '../parse/mistakes.ts';
import { isMap } from '../yaml/read-yaml.ts';
import { ScriptFences } from '../script/script-fences.ts';
import { YamlBlock } from '../yaml/yaml-block.ts';
import type { ErrorEntry, ErrorExample, ErrorTopic } from './entry.ts';
import { tokenizeMessage } from './tokenize.ts';

const EXAMPLE_KEYS = ['cluster', 'setup', 'probe', 'fix', 'retry', 'works'];
const KEYS = ['id', 'messages', 'priority', 'source', 'first', ...EXAMPLE_KEYS, ...LANGUAGES];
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
	for (const { topic, file, text } of files) {
		let linesBefore = 0;
		for (const part of text.split(/^--- *\n/m)) {
			if (part.trim())
				entries.push(new EntryBlock(part, linesBefore, KEYS, new Mistakes(file)).entry(topic, language, entries));
			linesBefore += part.split('\n').length;
		}
	}
	return entries;
}

class EntryBlock extends YamlBlock {
	entry(topic: ErrorTopic, language: Language, earlier: readonly ErrorEntry[]): ErrorEntry {
		const id = this.need('id', "the entry's anchor, such as `no-leader`");
		if (!/^[a-z][a-z\d-]*$/.test(id)) this.fail('id', 'an ID consists of lowercase letters, digits and hyphens.');
		if (earlier.some((other) => other.id === id)) this.fail('id', `another entry has the ID \`${id}\`.`);
		const source = this.need('source', 'the address of a public report');
		if (!/^https:\/\/[^\s/]+\/\S*$/.test(source))
			this.fail('source', '`source` must be an address that begins with https://.');
		const priority = this.get('priority') ?? 0;
		if (priority !== 0 && priority !== -1 && priority !== -2) this.fail('priority', '`priority` must be 0, -1 or -2.');
		return {
			id,
			topic,
			messages: this.messages(),
			priority,
			source,
			first: this.command('first'),
			...(EXAMPLE_KEYS.some((key) => this.get(key) !== undefined) && { example: this.example() }),
			text: this.texts(this.get(language) === undefined ? SOURCE_LANGUAGE : language)
		};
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

	private example(): ErrorExample {
		const probe = this.command('probe');
		const hasRetry = this.get('retry') !== undefined;
		const fix = this.actions('fix');
		if (fix.length === 0 && !hasRetry) this.fail('probe', 'an example needs `fix`, `retry` or both.');
		if (fix.some(({ type }) => type !== 'command' && type !== 'wait'))
			this.fail('fix', 'readers repeat the fix, so it can only have commands, `# wait` and `# until`.');
		return {
			start: { version: 1, seed: 1, era: '29', cluster: this.cluster(), lesson: '', inputs: [], end: 0 },
			setup: this.actions('setup'),
			probe,
			fix,
			retry: hasRetry ? this.command('retry') : probe,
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
		if (this.get(key) === undefined) return [];
		const lines = this.need(key, 'lines such as `mgr1$ docker node ls`').trim().split('\n');
		const first = this.node(key).textLine;
		const fences = new ScriptFences(new Set(this.cluster().machines.map(({ name }) => name)), this.mistakes);
		return fences.actions(lines, (i) => first + i).map(({ action }) => action);
	}

	private command(key: string): LessonCommand {
		const [action, ...more] = this.actions(key);
		if (action?.type !== 'command' || more.length > 0)
			this.fail(key, `\`${key}\` must be one command, such as \`mgr1$ docker node ls\`.`);
		return { node: action.node, text: action.text };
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
