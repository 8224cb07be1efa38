import { describe, expect, it } from 'vitest';
import { Cancelled, withCancellation } from '../../../../src/app/simulation/worker-client/cancellation.ts';
import { callOf } from '../../../../src/app/simulation/worker-client/source.ts';

/** Wraps a fake worker in `withCancellation`. Each call stays pending until the test resolves or rejects it. */
function setUp() {
	const calls: { name: string; resolve: (value?: unknown) => void; reject: (error: Error) => void }[] = [];
	const { call } = withCancellation({
		call: callOf((name) => new Promise((resolve, reject) => calls.push({ name, resolve, reject }))),
		listen: () => () => {},
		send() {},
		close() {}
	});
	return { calls, call, start: () => call('start', {} as never) };
}

describe('a call that fails', () => {
	it('keeps its error while its simulation is running', async () => {
		const { calls, call, start } = setUp();
		const started = start();
		calls[0]!.resolve();
		await started;
		const branch = call('branch', 5);
		calls[1]!.reject(new Error('a bug'));
		await expect(branch).rejects.toThrow('a bug');
	});

	it('is cancelled if its simulation has been replaced', async () => {
		const { calls, call, start } = setUp();
		const branch = call('branch', 5);
		void start();
		calls[0]!.reject(new Error('another world was started'));
		await expect(branch).rejects.toBeInstanceOf(Cancelled);
	});

	it('is cancelled until the latest simulation has started, and a branch is never sent before that', async () => {
		const { calls, call, start } = setUp();
		const first = start();
		void start();
		calls[0]!.resolve();
		await first;
		const action = call('lastAction');
		calls[2]!.reject(new Error('no world has been started'));
		await expect(action).rejects.toBeInstanceOf(Cancelled);
		await expect(call('branch', 5)).rejects.toBeInstanceOf(Cancelled);
		expect(calls.map(({ name }) => name)).toEqual(['start', 'start', 'lastAction']);
	});
});
