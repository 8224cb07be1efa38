import { expect, test } from 'vitest';
import { factsOf } from '../../../src/core/view/compare.ts';
import { Story } from './story.ts';

test('a branch\'s last command is shown on one line, and ignores the final "undo"', () => {
	const { world } = Story.swarm(1, 0).do('docker service create -d \\\n   --name web nginx', 2).do('undo', 1);
	expect(world.view.commands.at(-1)?.line).toBe('undo');
	expect(factsOf(world.view, () => 'manager').lastCommand).toBe('docker service create -d --name web nginx');
});

test("a node without power isn't ready, even if no manager is left to notice", () => {
	const { world } = Story.swarm(1, 1).do('fault power off mgr1', 30);
	expect(factsOf(world.view, () => 'manager').troubled).toEqual([{ name: 'mgr1', state: 'ready', condition: 'off' }]);
});
