import type { AndOr, ParsedScript, PipelineNode } from 'unbash';

export type LineCommands = ReadonlyMap<PipelineNode | AndOr, string>;

/**
 * Returns the commands on a line that are joined by `;`, `&&` or `||`, with their source text. Returns undefined if
 * there is only one command.
 */
export function commandsOfLine({ commands }: ParsedScript, source: string): LineCommands | undefined {
	const nodes = commands.flatMap(({ command }) => (command.type === 'AndOr' ? command.commands : [command]));
	return nodes.length > 1 ? new Map(nodes.map((node) => [node, source.slice(node.pos, node.end)])) : undefined;
}
