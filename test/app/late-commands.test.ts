// A page only loads the commands that somebody uses. In Node all are there, so a missing import would only show in a page.
import { expect, test, vi } from 'vitest';
import type { Command } from '../../src/core/docker/command.ts';

const FILES: Record<string, () => Promise<object>> = {
	containerCommands: () => import('../../src/core/docker/commands/container-commands.ts'),
	engineCommands: () => import('../../src/core/docker/commands/engine-commands.ts'),
	imageCommands: () => import('../../src/core/docker/commands/image-commands.ts'),
	serviceCommands: () => import('../../src/core/docker/commands/service-commands.ts'),
	swarmCommands: () => import('../../src/core/docker/commands/swarm-commands.ts')
};

test.each(Object.keys(FILES))('%s can read all of their flags, and are tried for all of their names', async (name) => {
	vi.resetModules();
	const [commands] = Object.values(await FILES[name]!()) as [Command[]];
	const { FLAG_KINDS } = await import('../../src/core/docker/flag-types.ts');
	const late = await import('../../src/core/docker/commands/late.ts');
	expect(late.FIRST_WORDS.size).toBe(Object.keys(FILES).length);
	const words = late.FIRST_WORDS.get(late[name as 'swarmCommands']);
	expect(commands.length).toBeGreaterThan(0);
	for (const { path, also = [], flags } of commands) {
		for (const one of [path, ...also]) expect(words).toContain(one.split(' ')[0]);
		for (const { type } of flags) expect(FLAG_KINDS, path).toHaveProperty(type);
	}
});
