import { expect, it } from 'vitest';
import { readRecording } from '../../../../src/core/world/recording.ts';
import { parseRoute, writeRoute } from '../../../../src/app/routing/route.ts';
import {
	MANAGER_COUNTS,
	MAX_WORKERS,
	parseSeed,
	parseWorkers,
	sandboxRecording,
	SANDBOX_ERAS,
	WORKER_COUNTS
} from '../../../../src/app/tools/sandbox/start-shape.ts';

it('only accepts 32-bit integers as seeds', () => {
	expect(['0', '7', ' 42 ', '4294967295'].map(parseSeed)).toEqual([0, 7, 42, 4294967295]);
	expect(['', '-1', '1.5', 'abc', '4294967296', '1e3'].map(parseSeed)).toEqual(Array(6).fill(undefined));
});

it('only accepts an integer number of workers, up to 25', () => {
	expect(['0', '6', ' 25 '].map(parseWorkers)).toEqual([0, 6, 25]);
	expect(['', '26', '-1', '2.5', 'ten', '1e1', '007000'].map(parseWorkers)).toEqual(Array(7).fill(undefined));
});

it('every option on the start page gives a recording that can be saved and reopened', () => {
	let counted = 0;
	for (const managers of MANAGER_COUNTS) {
		for (const workers of [...WORKER_COUNTS, MAX_WORKERS]) {
			for (const era of SANDBOX_ERAS) {
				for (const formed of [true, false]) {
					const recording = sandboxRecording({ managers, workers, formed, era, seed: 7 });
					expect(readRecording(JSON.stringify(recording))).toEqual(recording);
					expect(recording.cluster.machines).toHaveLength(managers + workers);
					counted++;
				}
			}
		}
	}
	expect(counted).toBe(168);
});

it('routes survive a round trip through their URLs', () => {
	const routes = [
		{ page: 'start' },
		{ page: 'sandbox' },
		{ page: 'lesson', lesson: 'pi-swarm-mode', step: 'init' }
	] as const;
	for (const route of routes) expect(parseRoute(writeRoute(route))).toEqual(route);
	expect(parseRoute('#/lesson/%E0%A4%A')).toEqual({ page: 'lesson', lesson: '', step: '' });
	expect(parseRoute('#/contents')).toEqual({ page: 'contents' });
	expect(parseRoute('')).toEqual({ page: 'home' });
});
