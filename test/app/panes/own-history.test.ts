import { expect, it } from 'vitest';
import { neighbourOf, ownCommands } from '../../../src/app/panes/terminal/own-history.ts';

it("recalls the command that has failed, and not what a button or an incident's setup has run since", () => {
	const commands = [
		{ machine: 'wrk1', line: 'docker swarm leave', isHistory: true as const },
		{ machine: 'wrk1', line: 'docker service scale web=8 ' },
		{ machine: 'wrk1', line: 'docker node ls' },
		{ machine: 'wrk1', line: 'docker service scale web=8' },
		{ machine: 'wrk2', line: 'docker ps' },
		{ machine: 'wrk1', line: 'fault power on mgr1' }
	];
	const fromButtons = new Set(['fault power on mgr1']);
	expect(ownCommands(commands, fromButtons, 'wrk1')).toEqual(['docker node ls', 'docker service scale web=8']);
	expect(ownCommands(commands, fromButtons).at(-1)).toBe('docker ps');
});

it('stops at the oldest command, and ends with an empty line', () => {
	const history = ['a', 'b'];
	expect(['', 'b', 'a'].map((shown) => neighbourOf(history, shown, -1))).toEqual(['b', 'a', 'a']);
	expect(['a', 'b', 'draft'].map((shown) => neighbourOf(history, shown, 1))).toEqual(['b', '', 'draft']);
});
