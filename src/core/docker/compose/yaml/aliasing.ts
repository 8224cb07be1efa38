import { requireMemory } from '../../../sim/limits/limits.ts';

/** How many nodes and characters a value has once its aliases are written out. */
export interface Extent {
	readonly nodes: number;
	readonly characters: number;
}

/** Counts what aliases add to a document, without writing them out. Source of the figures: gopkg.in/yaml.v3, decode.go. */
export class Aliasing {
	/** The document is the first. */
	private nodes = 1;
	private characters = 0;
	private fromAliases = 0;

	get extent(): Extent {
		return { nodes: this.nodes, characters: this.characters };
	}

	since(before: Extent): Extent {
		return { nodes: this.nodes - before.nodes, characters: this.characters - before.characters };
	}

	addNode(characters: number): void {
		this.nodes++;
		this.characters += characters;
	}

	/** @returns false if Docker's parser would give up. @throws LimitError */
	addAlias({ nodes, characters }: Extent): boolean {
		this.nodes += nodes;
		this.fromAliases += nodes;
		this.characters += characters;
		if (this.fromAliases > 100 && this.nodes > 1000 && this.fromAliases / this.nodes > allowedShare(this.nodes))
			return false;
		requireMemory(this.characters);
		return true;
	}
}

/** 99% of a document of up to 400,000 nodes, falling to 10% at 4,000,000. */
function allowedShare(nodes: number): number {
	const way = Math.min(1, Math.max(0, (nodes - 400_000) / 3_600_000));
	return 0.99 - 0.89 * way;
}
