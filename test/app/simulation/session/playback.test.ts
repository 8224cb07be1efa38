import { expect, it } from 'vitest';
import { Playback, type HistoryPlayer } from '../../../../src/app/simulation/session/playback.svelte.ts';
import type { Call } from '../../../../src/app/simulation/worker/protocol.ts';

/** Creates a Playback for a running simulation. `calls` logs what it sends to the worker from then on. */
function live(past?: HistoryPlayer): { playback: Playback; calls: string[] } {
	const calls: string[] = [];
	const call = ((...words: unknown[]) => Promise.resolve(void calls.push(words.join(' ')))) as Call;
	const playback = new Playback(call, () => past);
	playback.begin(true, 1, false);
	playback.goLive(true, false);
	return { playback, calls };
}

it('pauses on other pages, and only resumes if it was playing before', () => {
	const { playback, calls } = live();
	playback.leave();
	expect(playback.shouldResume).toBe(true);
	playback.comeBack();
	expect(calls.splice(0)).toEqual(['pause', 'play']);
	playback.pause();
	playback.leave();
	playback.comeBack();
	expect(calls).not.toContain('play');
});

it('plays a world that was restarted from another page', () => {
	const { playback, calls } = live();
	playback.leave();
	expect(playback.begin(true, 1, false).playing).toBe(false);
	playback.comeBack();
	playback.goLive(true, false);
	expect(calls).toEqual(['pause', 'play']);
});

it('stays paused if it was paused during startup', () => {
	const { playback, calls } = live();
	playback.begin(true, 1, true);
	playback.pause();
	playback.goLive(true, true);
	playback.resume();
	expect(calls).not.toContain('play');
	expect(playback.isPlaying).toBe(false);
});

it("restores the learner's playback settings after a fast-forward", async () => {
	const { playback, calls } = live();
	playback.setSpeed(4);
	playback.pause();
	calls.length = 0;
	await playback.fastForward(
		() => Promise.resolve(),
		() => false
	);
	expect(calls).toEqual(['setSpeed 100', 'play', 'setSpeed 4', 'pause']);
});

it('the playback buttons control the history while the past is displayed', () => {
	const played: string[] = [];
	const { playback, calls } = live({
		isPlaying: false,
		play: () => played.push('play'),
		pause: () => played.push('pause'),
		step: () => Promise.resolve(void played.push('step'))
	});
	playback.play();
	playback.stepEvent();
	playback.pause();
	expect([played, calls]).toEqual([['play', 'step', 'pause'], []]);
});
