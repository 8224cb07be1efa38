/** What can be pointed at: it has a mark in some diagram. */
export type Thing =
	{ kind: 'machine'; machine: string } | { kind: 'service'; service: string } | { kind: 'task'; task: string };

export interface Mention {
	/** Place in the text, `to` not included. */
	from: number;
	to: number;
	thing: Thing;
}
