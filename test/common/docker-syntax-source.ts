import type { Flag, FlagType } from '../../src/core/docker/command.ts';
import { COMMAND_TREE } from '../../src/core/docker/commands/tree.ts';

const NUMBER_TYPES: readonly FlagType[] = ['bytes', 'decimal', 'duration', 'float', 'int', 'uint', 'uint16', 'uint32'];

const flagText = ({ name, short = '', type }: Flag): string =>
	`${name},${short},${type === 'bool' ? type : NUMBER_TYPES.includes(type) ? 'number' : 'text'}`;

/** Returns the text of src/core/redaction/docker-syntax.json, with one line for each command. */
export function dockerSyntaxSource(): string {
	const groups = JSON.stringify(COMMAND_TREE.groups.map(({ path }) => path));
	const commands = COMMAND_TREE.commands.map(({ path, also = [], aliases = [], interspersed = true, flags }) =>
		JSON.stringify({
			paths: [...new Set([path, ...also, ...aliases])],
			interspersed,
			flags: flags.map(flagText).join(' ')
		})
	);
	return `{"groups":${groups},"commands":[\n${commands.join(',\n')}\n]}\n`;
}
