// Tests that terminal output, which the worker sends over two channels, arrives once and in order even if one is slow or missing.
import { afterEach, expect, it, vi } from 'vitest';
import type { FromWorker } from '../../../../src/app/simulation/worker/protocol.ts';
import { Receiver, Sender } from '../../../../src/app/simulation/worker/channel.ts';

let end = (): void => {};
afterEach(() => {
	end();
	vi.unstubAllGlobals();
});

function connected(): { sender: Sender; receiver: Receiver; heard: string[] } {
	const { port1, port2 } = new MessageChannel();
	const heard: string[] = [];
	const receiver = new Receiver(port1, 'test', (message: FromWorker) => {
		heard.push(message.type === 'output' ? message.text.slice(0, 3) : message.type);
	});
	const sender = new Sender(port2, 'test');
	end = () => {
		sender.setBroadcast(false);
		receiver.setBroadcast(false);
		port1.close();
	};
	return { sender, receiver, heard };
}

const output = (text: string): FromWorker => ({ type: 'output', machine: 'mgr1', text });
const numbers = Array.from({ length: 30 }, (_, i) => String(i + 100));

it('delivers each output once, short or long', async () => {
	const { sender, heard } = connected();
	for (const [i, text] of numbers.entries()) sender.post(output(i % 5 === 3 ? text.repeat(2000) : text));
	await expect.poll(() => heard.length).toBe(numbers.length);
	await new Promise((resolve) => setTimeout(resolve, 50));
	expect(heard).toEqual(numbers);
});

it('never delivers output of a new world before the message that the world has started', async () => {
	const { sender, heard } = connected();
	const expected: string[] = [];
	for (const text of numbers) {
		sender.post({ type: 'started' });
		sender.post(output(text));
		expected.push('started', text);
	}
	await expect.poll(() => heard.length).toBe(expected.length);
	expect(heard).toEqual(expected);
});

it('loses no output while the direct channel is closed at either end', async () => {
	const { sender, receiver, heard } = connected();
	for (const [i, text] of numbers.entries()) {
		if (i === 5) receiver.setBroadcast(false);
		if (i === 10) sender.setBroadcast(false);
		if (i === 15) receiver.setBroadcast(true);
		if (i === 20) sender.setBroadcast(true);
		sender.post(output(text));
		await new Promise((resolve) => setTimeout(resolve, i % 3));
	}
	await expect.poll(() => heard.length).toBe(numbers.length);
	expect(heard).toEqual(numbers);
});

it('works without a BroadcastChannel', async () => {
	vi.stubGlobal(
		'BroadcastChannel',
		class {
			constructor() {
				throw new DOMException('The operation is insecure.', 'SecurityError');
			}
		}
	);
	const { sender, heard } = connected();
	for (const text of numbers) sender.post(output(text));
	await expect.poll(() => heard.length).toBe(numbers.length);
	expect(heard).toEqual(numbers);
});
