// Finds the IDs and placeholders in a post's commands. `play/things.ts` matches them with the cluster at the click.
import { escapeRegExp } from '../core/formats/regex/escape.ts';
import { NODE_ROW } from './machine-facts.ts';
import { lineStart, POST_LIMITS } from './post-limits.ts';
import type { Reference, ThingKind } from './post-types.ts';

/** The commands whose operands are things in the cluster. */
const OPERANDS: readonly [RegExp, ThingKind[]][] = [
	[/^inspect /, ['container', 'task', 'node', 'service', 'network']],
	[
		/^(?:container )?(?:attach|commit|cp|diff|exec|inspect|kill|logs|(?:un)?pause|port|(?:re)?start|rm|stats|stop|top) /,
		['container']
	],
	[/^node (?:demote|inspect|promote|ps|remove|rm|update) /, ['node']],
	[/^service logs /, ['service', 'task']],
	[/^service (?:inspect|ps|remove|rm|rollback|scale|update) /, ['service']],
	[/^stack (?:ps|rm|services) /, ['stack']],
	[/^network (?:inspect|rm) /, ['network']],
	[/^secret (?:inspect|rm) /, ['secret']],
	[/^config (?:inspect|rm) /, ['config']]
];
/** Matches the options of those commands that take the next word as their value. */
const TAKES_VALUE =
	/^(?:-[enuw]|--(?!no-|with-)[a-z]+-[a-z-]+|--(?:args|availability|env|filter|format|hostname|image|replicas|role|signal|since|tail|time|type|until|user|workdir))$/;
const WORD = /(?:<[^\s<>][^<>]*>|\[[^[\]]*\]|\{[^{}]*\}|"[^"]*"|'[^']*'|[^\s;&|<>()`])+|\S/g;
const NODE_CONSTRAINT = /node\.(?:id|hostname) ?[=!]= ?(<[^<>]+>|[\w-]+)/g;

const THING = '(?:container|task|node|worker|manager|service|network|secret|config|stack|host)';
const PLACEHOLDERS: readonly RegExp[] = [
	/^<\p{L}[^<>]*>$/u,
	/^[[{]?(?:容器|任务|节点|服务|网络|主机)/,
	new RegExp(`^[[{](?:${THING}|id\\b|name\\b)`, 'i'),
	new RegExp(`^(?:your[_-]?)?(?:${THING}[_-]?){1,2}(?:id|name)(?:[_-]here|[_-]?\\d)?$`, 'i'),
	new RegExp(`^(?:id|name)[_-]of[_-](?:your[_-]|the[_-])?${THING}(?:[_-]here)?$`, 'i'),
	/^(?:CONTAINER|NODE|SERVICE|ID)$/
];
/** Matches the name of a task's container, capturing the service and the slot or node. Posts may shorten its ID. */
export const TASK_NAME = /^([\w-]+)\.(\d+|[a-z\d]{25})\.(?:[a-z\d…][a-z\d.…]*|<[^<>]+>)$/;
const WHOLE_ID = /^(?:[a-z\d]{12}|[a-z\d]{25}|[a-f\d]{64})$/;
/** Matches an ID that can be told from a name even if the post's output doesn't have it. */
const CERTAIN_ID = /^(?:(?=[a-f]*\d)(?=\d*[a-f])[a-f\d]{4,64}|\d{4,12}|[a-z\d]{25}|(?=.*\d[a-z])[a-z\d]{12})$/;
const SHORT_ID = 12;
const SHORTEST_PREFIX = 2;

export const isThingPlaceholder = (word: string): boolean => PLACEHOLDERS.some((pattern) => pattern.test(word));

/** The words that stand beside each ID in a post's output, by every prefix of the ID. */
export type ShownIds = ReadonlyMap<string, string[]>;

/** Indexes the IDs that begin a line. If an ID has a line to itself, the command that printed it describes it. */
export function shownIds(text: string, commands: readonly { summary: string; output: string }[]): ShownIds {
	const printed = commands.flatMap(({ summary, output }) =>
		/ (?:create|run) /.test(summary) ? `${lineStart(output).trim().split('\n')[0]} ${summary.replaceAll('=', ' ')}` : []
	);
	const nodes = new Set([...text.matchAll(NODE_ROW)].map(([row]) => row.trim().split(/\s/)[0]));
	const ids = new Map<string, string[]>();
	for (const line of [...text.split('\n').filter((one) => /\S(?: {2}|\t)|\d/.test(one)), ...printed]) {
		const [id = '', ...clues] = line.trim().split(/\s+/);
		if (clues.length === 0 || (!WHOLE_ID.test(id) && !nodes.has(id))) continue;
		for (let length = SHORTEST_PREFIX; length <= SHORT_ID; length++)
			if (!ids.has(id.slice(0, length))) ids.set(id.slice(0, length), clues);
	}
	return ids;
}

/** @param summary a command as `summaryOf` returns it */
export function referencesIn(summary: string, shown: ShownIds = new Map()): Reference[] {
	const found = new Map<string, Reference>();
	const add = (written: string, kinds: ThingKind[]): void => {
		const id = written.replace(/(?:\.{3}|…)[a-z\d]*$/, '');
		const listed = /^[a-z\d]+$/.test(id) ? shown.get(id.slice(0, SHORT_ID)) : undefined;
		const clues = TASK_NAME.test(written) ? [written] : listed;
		if (clues || CERTAIN_ID.test(id) || isThingPlaceholder(written))
			found.set(written, { written, kinds, clues: clues ?? [] });
	};
	const [start = ''] = summary.slice(0, POST_LIMITS.commandStart).split('<<');
	for (const call of start.split(/\bdocker /).slice(1)) {
		const [verb, kinds] = OPERANDS.find(([pattern]) => pattern.test(call)) ?? [];
		if (!verb || !kinds) continue;
		const operands = operandsOf(call.replace(verb, ''));
		// What follows the container in `docker exec` is a command, which may use a task's name as a host name.
		for (const operand of /^(?:container )?(?:exec|commit) /.test(call) ? operands.slice(0, 1) : operands)
			add(operand.replace(/^["']|["']$/g, '').replace(/(?:=|:\/).*/, ''), kinds);
		for (const operand of operands) if (/\.\w{25}$/.test(operand) && !found.has(operand)) add(operand, ['task']);
	}
	for (const [, node] of start.matchAll(NODE_CONSTRAINT)) add(node!, ['node']);
	return [...found.values()];
}

function operandsOf(text: string): string[] {
	const words: string[] = text.match(WORD) ?? [];
	const end = words.findIndex((word) => /^[;&|<>()`]$/.test(word));
	return words
		.slice(0, end < 0 ? undefined : end)
		.filter((word, i) => !word.startsWith('-') && !TAKES_VALUE.test(words[i - 1] ?? ''));
}

/** Replaces a reference wherever it's a whole word. */
export function withValue(command: string, written: string, value: string): string {
	const escaped = escapeRegExp(written).replaceAll(' ', ' +');
	return command.replace(new RegExp(`(?<![\\w./$-])${escaped}(?![\\w.-])`, 'g'), () => value);
}
