import { afterEach, expect, it, vi } from 'vitest';
import { ReplayWatchdog } from '../../src/classroom/table/watchdog.ts';

afterEach(() => void vi.useRealTimers());

it('lets a replay make progress for an hour, and ends one that hangs', () => {
	vi.useFakeTimers();
	const onHung = vi.fn();
	const watchdog = new ReplayWatchdog(onHung);
	for (let minute = 0; minute < 60; minute++) {
		vi.advanceTimersByTime(60_000);
		watchdog.noteProgress();
	}
	expect(onHung).not.toHaveBeenCalled();
	vi.advanceTimersByTime(600_000);
	expect(onHung).toHaveBeenCalledOnce();
	watchdog.stop();
});
