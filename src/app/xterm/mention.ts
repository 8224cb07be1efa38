/** A cluster object that can be highlighted in a diagram. */
export type ClusterObject =
	{ kind: 'machine'; machine: string } | { kind: 'service'; service: string } | { kind: 'task'; task: string };

export interface Mention {
	/** The start offset in the text. `to` is the exclusive end. */
	from: number;
	to: number;
	thing: ClusterObject;
}
