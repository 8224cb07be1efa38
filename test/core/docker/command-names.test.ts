// A command line only reads the command that it names, so the names in the tables have to be those of the rows.
import { expect, test } from 'vitest';
import { COMMAND_TREE, commandNamed } from '../../../src/core/docker/commands/tree.ts';
import { LEFT_OUT } from '../../../src/core/docker/commands/left-out.ts';
import { allGroups, groupNamed } from '../../../src/core/docker/v1.12/groups.ts';

test('every simulated command is found by its paths', () => {
	const simulated = COMMAND_TREE.commands.filter((command) => !LEFT_OUT.includes(command));
	expect(simulated.length).toBeGreaterThan(0);
	for (const command of simulated) {
		for (const path of [command.path, ...(command.also ?? [])]) {
			expect(commandNamed(path.split(' ')), path).toBe(command);
			expect(commandNamed([...path.split(' '), 'ls']), path).toBe(command);
		}
	}
});

test.each(['', 'service', 'service nosuch', 'ls', 'prune', 'df', 'toString', '--debug ps'])(
	'"%s" names no command',
	(line) => expect(commandNamed(line.split(' '))).toBe(undefined)
);

test.each(['1.12.0-rc1', '1.12.3'] as const)('the client %s finds each command of a group by its name', (era) => {
	for (const group of allGroups(era)) {
		for (const command of group.commands) {
			const verb = command.path.split(' ')[1];
			expect(groupNamed(group.path, era, verb)?.commands, command.path).toEqual([command]);
		}
		expect(groupNamed(group.path, era, 'nosuch')).toEqual(group);
	}
});
