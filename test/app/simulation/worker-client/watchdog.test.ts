import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { HANG_TIMEOUT_S, Watchdog } from '../../../../src/app/simulation/worker-client/watchdog.ts';

let told: string[];
let isVisible: boolean;
let dog: Watchdog;
const pass = (seconds: number): void => void vi.advanceTimersByTime(seconds * 1000);

beforeEach(() => {
	vi.useFakeTimers();
	told = [];
	isVisible = true;
	dog = new Watchdog({
		ping() {},
		isExpected: () => isVisible,
		onPulse: (pulse) => told.push(pulse),
		onHang() {
			told.push('hang');
			dog.stop();
		}
	});
});
afterEach(() => vi.useRealTimers());

it('reports an unanswered input as late, then as stuck, and as a hang after the timeout', () => {
	dog.handleMessage({ type: 'recorded' });
	pass(0.5);
	expect(told).toEqual(['late']);
	pass(HANG_TIMEOUT_S - 1);
	expect(told).toEqual(['late', 'stuck']);
	pass(1);
	expect(told).toEqual(['late', 'stuck', 'hang']);
});

it("doesn't report a hang while a slow replay keeps reaching new inputs", () => {
	for (let i = 0; i < 100; i++) {
		dog.handleMessage({ type: 'recorded' });
		pass(HANG_TIMEOUT_S - 1);
	}
	dog.handleMessage({ type: 'pong' });
	expect(told).not.toContain('hang');
	expect(dog.pulse).toBe('answering');
});

it('allows a longer, but finite, timeout while a world is being created', () => {
	dog.handleMessage({ type: 'making' });
	pass(60);
	expect(told).not.toContain('hang');
	pass(70);
	expect(told).toContain('hang');
});

it("doesn't count the time in the background, or the time that the computer has slept", () => {
	isVisible = false;
	pass(3600);
	isVisible = true;
	vi.setSystemTime(Date.now() + 8 * 3_600_000);
	pass(2);
	dog.handleMessage({ type: 'pong' });
	expect(told).toEqual(['late', 'answering']);
});
