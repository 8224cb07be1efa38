import { requireMemory } from '../../../sim/limits/limits.ts';

/** The size of a YAML value with all aliases expanded. */
export interface ExpandedSize {
	readonly nodes: number;
	readonly characters: number;
}

/** Tracks a document's expanded size to detect excessive aliasing. The limits come from gopkg.in/yaml.v3, decode.go. */
export class AliasCounter {
	/** Starts at 1, because the document itself counts as a node. */
	private nodes = 1;
	private characters = 0;
	private fromAliases = 0;

	get extent(): ExpandedSize {
		return { nodes: this.nodes, characters: this.characters };
	}

	since(before: ExpandedSize): ExpandedSize {
		return { nodes: this.nodes - before.nodes, characters: this.characters - before.characters };
	}

	addNode(characters: number): void {
		this.nodes++;
		this.characters += characters;
	}

	/** Adds an alias's expanded size. Returns false if Docker's parser would reject the document. @throws LimitError */
	addAlias({ nodes, characters }: ExpandedSize): boolean {
		this.nodes += nodes;
		this.fromAliases += nodes;
		this.characters += characters;
		if (this.fromAliases > 100 && this.nodes > 1000 && this.fromAliases / this.nodes > allowedAliasRatio(this.nodes))
			return false;
		requireMemory(this.characters);
		return true;
	}
}

/**
 * Returns the fraction of nodes that may come from aliases. It falls linearly from 99% at 400,000 nodes to 10% at
 * 4,000,000.
 */
function allowedAliasRatio(nodes: number): number {
	const way = Math.min(1, Math.max(0, (nodes - 400_000) / 3_600_000));
	return 0.99 - 0.89 * way;
}
