import { EVENT_ID, getScalarValue, parseEvents, type Event } from 'js-yaml';
import { LIMITS } from '../../../sim/limits/limits.ts';
import { documentIn } from './read.ts';

interface Entry {
	/** Of its key, or where it begins in a list. */
	offset: number;
	node: Node;
}

interface Node {
	/** Of a scalar. */
	text?: string;
	/** By key, or by index in a list. */
	entries: Map<string, Entry>;
}

/** Where the values of a YAML text stand. What comes from an anchor stands where the anchor is. */
export class YamlLines {
	private readonly events: Event[];
	private next = 1;
	private readonly anchors = new Map<string, Node>();
	private readonly root: Node;

	/** @param text one that `readYaml` can read */
	constructor(private readonly text: string) {
		this.events = parseEvents(documentIn(text), { maxDepth: 2 * LIMITS.nesting });
		this.root = this.isAtEnd() ? { entries: new Map() } : this.node();
	}

	/**
	 * The line of a value, from 1. If there's no such value, it's that of the nearest one above it.
	 * @param word picks the entry of that value which has it as its key or in its text
	 */
	lineOf(place: readonly string[], word?: string): number {
		let entry: Entry = { offset: 0, node: this.root };
		for (const key of place) {
			const inner = entry.node.entries.get(key);
			if (!inner) break;
			entry = inner;
		}
		if (word) entry = [...entry.node.entries].find(([key, { node }]) => key === word || has(node, word))?.[1] ?? entry;
		return this.text.slice(0, entry.offset).split('\n').length;
	}

	private isAtEnd(): boolean {
		return (this.events[this.next]?.type ?? EVENT_ID.POP) === EVENT_ID.POP;
	}

	private offset(): number {
		const event = this.events[this.next]!;
		if ('anchorStart' in event && event.anchorStart >= 0) return event.anchorStart;
		return Math.max(0, 'valueStart' in event ? event.valueStart : 'start' in event ? event.start : 0);
	}

	private node(): Node {
		const event = this.events[this.next++]!;
		const node: Node = { entries: new Map() };
		if ('anchorStart' in event && event.anchorStart >= 0) {
			const name = this.text.slice(event.anchorStart, event.anchorEnd);
			if (event.type === EVENT_ID.ALIAS) return this.anchors.get(name) ?? node;
			this.anchors.set(name, node);
		}
		if (event.type === EVENT_ID.SCALAR) return Object.assign(node, { text: getScalarValue(this.text, event) });
		while (!this.isAtEnd()) {
			const offset = this.offset();
			const key = event.type === EVENT_ID.MAPPING ? (this.node().text ?? '') : String(node.entries.size);
			const value = this.node();
			if (key === '<<') merge(node, value);
			else node.entries.set(key, { offset, node: value });
		}
		this.next++;
		return node;
	}
}

/** @param source a mapping, or a list of them */
function merge(target: Node, source: Node): void {
	const sources = source.entries.has('0') ? [...source.entries.values()].map(({ node }) => node) : [source];
	for (const { entries } of sources)
		for (const [key, entry] of entries) if (!target.entries.has(key)) target.entries.set(key, entry);
}

/** Whether a value has the word, by itself or before a colon or an equals sign: `data:/var/lib/mysql`, `source: data`. */
function has(node: Node, word: string): boolean {
	const texts = [node, ...[...node.entries.values()].map((entry) => entry.node)].map(({ text }) => text);
	return texts.some((text) => text === word || text?.split(/[:=]/)[0] === word);
}
