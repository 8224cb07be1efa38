import type { AndOr, ParsedScript, PipelineNode } from 'unbash';

export type LineParts = ReadonlyMap<PipelineNode | AndOr, string>;

/** The commands that `;`, `&&` and `||` join on a line, each with its text. It's undefined for a single command. */
export function partsOfLine({ commands }: ParsedScript, source: string): LineParts | undefined {
	const nodes = commands.flatMap(({ command }) => (command.type === 'AndOr' ? command.commands : [command]));
	return nodes.length > 1 ? new Map(nodes.map((node) => [node, source.slice(node.pos, node.end)])) : undefined;
}
