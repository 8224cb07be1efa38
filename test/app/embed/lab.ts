import { onTestFinished, vi } from 'vitest';
import { Session } from '../../../src/app/simulation/session/session.svelte.ts';
import { callOf, type Source, type SourceListener } from '../../../src/app/simulation/worker-client/source.ts';
import { postRecording } from '../../../src/post/play/shape.ts';
import { Desk } from '../simulation/worker/desk.ts';

export const TWO_MACHINES = postRecording({
	machines: [
		{ name: 'boss', role: 'manager' },
		{ name: 'hand', role: 'worker' }
	],
	isFormed: true
});

/** Runs a real simulation in this thread. Its clock advances by one frame per timer tick. */
export function localSource(): Source {
	const desk = new Desk();
	const listeners = new Set<SourceListener>();
	const deliver = (): void => {
		for (const message of desk.posted.splice(0))
			for (const listener of listeners) {
				if (message.type === 'output') listener.output(message.machine, message.text);
				else if (message.type === 'frame')
					listener.frame(message.status, message.events, undefined, message.printed ?? []);
				else if (message.type === 'recorded') listener.recorded(message.first, message.inputs);
				else if (message.type === 'stopped') listener.stopped(message.stopped);
			}
	};
	const timer = setInterval(() => {
		desk.pass(34);
		deliver();
	});
	return {
		listen(listener) {
			listeners.add(listener);
			return () => listeners.delete(listener);
		},
		call: callOf(async (name, given) => {
			const answer: unknown = await Reflect.apply(desk.driver[name], desk.driver, given);
			deliver();
			return structuredClone(answer);
		}),
		send: (message) => desk.driver.receive(message),
		close: () => clearInterval(timer)
	};
}

/** Opens a session without a page. `printed` collects each machine's terminal output. */
export function openSession(source: Source): { session: Session; printed: Record<string, string> } {
	vi.stubGlobal('addEventListener', () => {});
	vi.stubGlobal('document', { addEventListener() {} });
	const session = new Session(source, { ground: 'light', scale: 1, language: 'en' });
	const printed: Record<string, string> = {};
	const { screens } = session.terminals;
	screens.write = (machine, text) => void (printed[machine] = (printed[machine] ?? '') + text);
	screens.rewrite = (machine, text) => void (printed[machine] = text);
	screens.sendSizes = screens.dispose = screens.showCursor = screens.clear = () => {};
	screens.line = () => '';
	onTestFinished(() => {
		session.close();
		vi.unstubAllGlobals();
	});
	return { session, printed };
}
