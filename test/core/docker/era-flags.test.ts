// Tests that each client version has exactly the flags of the real one. era-flags.txt lists each command's flags, taken
// from the help screens of the clients 1.12.0-rc1, 1.12.3 and 19.03.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Command } from '../../../src/core/docker/command.ts';
import { treeOf } from '../../../src/core/docker/commands/base-tree.ts';
import { COMMAND_TREE } from '../../../src/core/docker/commands/tree.ts';
import { oldTree } from '../../../src/core/docker/v1.12/tree.ts';
import type { EraId } from '../../../src/core/era/era.ts';
import { isInEra } from '../../../src/core/era/rows.ts';

const SECTIONS = readFileSync(new URL('era-flags.txt', import.meta.url), 'utf8')
	.split(/^== /m)
	.slice(1);

/** Commands that aren't compared, because Swarmlab doesn't simulate them or their Kubernetes options. */
const LEFT_OUT = /^((image )?build$|builder |context (create|export|update)$|deploy$|engine |plugin |trust )/;

const rowOf = (era: EraId, path: string): Command | undefined => {
	if (era !== '19.03')
		return oldTree(era, COMMAND_TREE.commands).commands.find((row) => row.path === path && isInEra(era, row));
	return treeOf(COMMAND_TREE.commands, era).commands.find((one) => one.path === path || one.also?.includes(path));
};

test.each(SECTIONS.map((text): [EraId, string[]] => [text.split('\n')[0] as EraId, text.trim().split('\n').slice(1)]))(
	'client %s has the same flags as the real one',
	(era, lines) => {
		const different: string[] = [];
		let count = 0;
		for (const line of lines) {
			const [path = '', real = ''] = line.split(/: ?/);
			if (LEFT_OUT.test(path)) continue;
			count++;
			const ours = (rowOf(era, path)?.flags ?? [])
				.filter((flag) => isInEra(era, flag) && !flag.hidden && flag.name !== 'help')
				.map(({ name, short }) => (short ? `${name}/${short}` : name))
				.sort();
			if (!rowOf(era, path)) different.push(`${path}: no such command`);
			else if (ours.join(' ') !== real) different.push(`${path}: ${real}\n  ours: ${ours.join(' ')}`);
		}
		console.log(`${era}: ${count - different.length} of ${count} commands have the flags of their time`);
		expect(count).toBeGreaterThan(60);
		expect(different.join('\n')).toBe('');
	}
);
