import { setImmediate as settled } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { sandboxRecording } from '../../../src/app/sandbox/start-shape.ts';
import { ReadAhead } from '../../../src/app/worker/files/read-ahead.ts';
import type { Recording } from '../../../src/core/world/recording.ts';

const SANDBOX = sandboxRecording({ managers: 1, workers: 1, formed: false, era: '28.2', seed: 1 });

function begin(changes: Partial<Recording>, step = 0) {
	const log: string[] = [];
	const arrivals: (() => void)[] = [];
	const ahead = new ReadAhead({
		catalog: {
			names: [],
			counts: [],
			sources: [],
			needs: { ':new': [[1], [2]], ':old': [[3], [4]], known: [[5], [6]] }
		},
		loadAhead(files) {
			if (files.length === 0) return undefined;
			log.push(`request ${files.join()}`);
			return new Promise<void>((resolve) => arrivals.push(resolve));
		}
	});
	const start = { recording: { ...SANDBOX, ...changes }, step, playing: true, speed: 1 };
	void ahead.begin(start).then(() => log.push('begun'));
	return {
		log,
		send: (text: string) => ahead.inTurn(() => log.push(text), text === 'Enter'),
		arrive: () => (arrivals.shift()!(), settled())
	};
}

it('lets letters pass, and keeps a command and all that follows it until its files are there', async () => {
	const { log, send, arrive } = begin({ lesson: 'known' });
	await settled();
	for (const text of ['a', 'Enter', 'b', 'Enter', 'c']) send(text);
	expect(log.splice(0)).toEqual(['request 5', 'begun', 'a']);
	await arrive();
	expect(log.splice(0)).toEqual(['Enter', 'request 6', 'b']);
	await arrive();
	send('Enter');
	expect(log).toEqual(['Enter', 'c', 'Enter']);
});

it.each([
	['a swarm', { cluster: { ...SANDBOX.cluster, formed: true } }, 0, '1'],
	['a later step', { lesson: 'known' }, 2, '5,6'],
	['a lesson that the build did not know', { lesson: 'constructor', era: '1.12.3' }, 2, '3,4']
] as const)('waits before it begins with %s', async (_, changes, step, files) => {
	const { log, arrive } = begin(changes, step);
	await settled();
	expect(log).toEqual([`request ${files}`]);
	await arrive();
	expect(log.at(-1)).toBe('begun');
});

it('requests the rest by itself if no command has come', async () => {
	const { log, send, arrive } = begin({});
	await arrive();
	send('Enter');
	expect(log).toEqual(['request 1', 'begun', 'request 2']);
});
