import { expect, it } from 'vitest';
import { sandboxRecording } from '../../../../src/app/tools/sandbox/start-shape.ts';
import { recordingBefore, suspectIn } from '../../../../src/app/simulation/session/suspect.ts';
import type { Input, Recording } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';

const EMPTY = sandboxRecording({ managers: 1, workers: 1, formed: false, era: '28.2', seed: 7 });
const keys = (t: number, ...all: string[]): Input[] => all.map((data) => ({ t, type: 'key', machine: 'mgr1', data }));
const of = (...inputs: Input[]): Recording => ({ ...EMPTY, inputs, end: 9000 });

it.each<[string, Input[], string]>([
	['a typed line', keys(2000, ...'echo twx\x7fo\r'), 'echo two'],
	['a line that a lesson has typed', keys(2000, 'x', '\x05\x15echo two', '\r'), 'echo two'],
	['a pasted line', keys(2000, '\x1b[200~echo two\x1b[201~', '\r'), 'echo two'],
	['a line from the history', keys(2000, '\x1b[A', '\r'), ''],
	['a command beside the terminals', [{ t: 2000, type: 'run', machine: 'wrk1', command: 'ls', n: 1 }], 'ls'],
	['a fault', [{ t: 2000, type: 'fault', text: 'stop wrk1' }], 'fault stop wrk1']
])('suspects the last input that has started something: %s', (_, inputs, text) => {
	const reached = [...keys(1000, 'echo one\r'), ...inputs, ...keys(3000, 'l', '\x03')];
	const suspect = suspectIn(of(...reached, ...keys(4000, 'later\r')), reached.length);
	expect(suspect).toMatchObject({ index: inputs.length, t: 2000, text });
});

it('suspects the first command if no input was acknowledged, and nothing if there are no inputs', () => {
	expect(suspectIn(of(...keys(1000, 'a', '\r', 'b', '\r')), 0)?.index).toBe(1);
	expect(suspectIn(of(), 0)).toBeUndefined();
});

it('truncating before an input keeps earlier commands of the same millisecond, and clears the typed line', () => {
	const recording = recordingBefore(of(...keys(1000, 'echo one\r', 'echo two', '\x1b[D', '\r')), 3);
	const world = new World(recording);
	world.sim.runUntil(recording.end);
	world.terminal('mgr1').input('echo three\r');
	world.sim.runUntil(5000);
	expect(world.view.commands.map(({ line }) => line)).toEqual(['echo one', 'echo three']);
});
