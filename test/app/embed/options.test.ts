import { expect, it } from 'vitest';
import { readCluster } from '../../../src/app/embed/cluster.ts';
import { commandsIn } from '../../../src/post/commands.ts';
import { machineNamed } from '../../../src/app/embed/machine-names.ts';
import { readOptions } from '../../../src/app/embed/options.ts';

it("parses an embed's options from its URL", () => {
	expect(readOptions('')).toEqual({
		lesson: '',
		variant: '',
		drill: false,
		steps: { first: '', last: '' },
		cluster: { managers: 1, workers: 2 },
		nodes: [],
		state: '',
		at: '',
		view: 'both',
		panels: [],
		controls: new Set(['timeline', 'faults', 'commands', 'reset']),
		readonly: false,
		watch: false,
		sync: '',
		progress: false
	});
	const given =
		'?lesson=access-mesh&steps=drain..again&view=terminal&panels=raft,+replicas&controls=reset+share&readonly=&sync=a&progress=';
	expect(readOptions(given)).toMatchObject({
		lesson: 'access-mesh',
		steps: { first: 'drain', last: 'again' },
		view: 'terminal',
		panels: ['raft', 'replicas'],
		controls: new Set(['reset', 'share']),
		readonly: true,
		sync: 'a',
		progress: true
	});
	expect(readOptions('?lesson=access-mesh&watch').watch).toBe(true);
	expect(readOptions('?lesson=access-mesh&watch&sync=a').watch).toBe(false);
	// A single step is both the start and the end of the range.
	expect(readOptions('?step=drain').steps).toEqual({ first: 'drain', last: 'drain' });
	expect(readOptions('?steps=drain..').steps).toEqual({ first: 'drain', last: '' });
	expect(readOptions('?nodes=mgr1,+worker2').nodes).toEqual(['mgr1', 'worker2']);
	// The sync name includes the `page` parameter, so that two tabs with the same post don't share a cluster.
	expect(readOptions('?sync=a&page=1').sync).not.toBe(readOptions('?sync=a&page=2').sync);
	expect(readOptions('?view=everything').view).toBe('both');
	// A translation's URL is normalized to en.md, so that a lesson has one address in all languages.
	expect(readOptions('?lesson=https://example.org/a/zh-CN.md').lesson).toBe('https://example.org/a/en.md');
});

it('reads how many machines a sandbox has', () => {
	expect(readCluster('3m2w')).toEqual({ managers: 3, workers: 2 });
	expect(readCluster(' 5M ')).toEqual({ managers: 5, workers: 0 });
	expect(readCluster('99m99w')).toEqual({ managers: 7, workers: 25 });
	expect(readCluster('0m1w')).toEqual({ managers: 1, workers: 1 });
	expect(readCluster('')).toEqual({ managers: 1, workers: 2 });
	expect(readCluster('many')).toEqual({ managers: 1, workers: 0 });
});

it("resolves a post's machine names", () => {
	const named = (text: string): string | undefined =>
		machineNamed(
			[
				{ name: 'boss', address: '10.0.0.1', role: 'manager' },
				{ name: 'worker2', address: '10.0.0.2', role: 'worker' },
				{ name: 'pi6', address: '10.0.0.3', role: 'worker' }
			],
			text
		)?.name;
	expect(['boss', 'manager1', 'worker1', 'worker2'].map(named)).toEqual(['boss', 'boss', 'worker2', 'worker2']);
	expect(['', 'manager', 'manager0', 'manager2', 'worker3', 'Boss'].map(named)).toEqual(Array(6).fill(undefined));
});

it('finds the commands of a code block', () => {
	const commands = (code: string): string[] => commandsIn(code).map(({ node, text }) => `${node}|${text}`);
	expect(commands('docker node ls\n\n# a comment\ndocker ps')).toEqual(['|docker node ls', '|docker ps']);
	expect(commands('$ docker node ls\r\nID  HOSTNAME\r\n$ docker ps')).toEqual(['|docker node ls', '|docker ps']);
	expect(commands('mgr1$ ls\nroot@wrk1 $ pwd\nroot@wrk1:~$ id')).toEqual(['mgr1|ls', 'wrk1|pwd', 'wrk1|id']);
	expect(commands('$ docker run \\\n    nginx\nabc')).toEqual(['|docker run \\\n    nginx']);
});
