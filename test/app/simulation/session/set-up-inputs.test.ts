import { expect, it } from 'vitest';
import { countSetUpInputs } from '../../../../src/app/simulation/session/set-up-inputs.ts';
import { keysOfCommand } from '../../../../src/core/shell/terminal/keys.ts';
import type { Input } from '../../../../src/core/world/recording.ts';

const step = (id: string): Input => ({ t: 0, type: 'step', step: id });
const typed = (line: string): Input => ({ t: 0, type: 'key', machine: 'mgr1', data: keysOfCommand(line)[0]! });
const RUN: Input = { t: 0, type: 'run', machine: 'mgr1', command: 'docker swarm init', n: 1 };
const SIZE: Input = { t: 0, type: 'size', machine: 'mgr1', columns: 80, rows: 24 };
const JUMP = [step('a'), RUN, step('test:passed'), step('b'), RUN, step('c')];

it('counts the steps that were played to get to the first one, and their environment', () => {
	const played = { a: true, b: true } as const;
	expect(countSetUpInputs([...JUMP, RUN, step('d')], played)).toBe(JUMP.length);
	expect(countSetUpInputs([...JUMP, SIZE, typed('export A=1'), typed('ls'), typed('cd')], played)).toBe(
		JUMP.length + 2
	);
});

it("doesn't count steps that the learner has done or skipped", () => {
	expect(countSetUpInputs(JUMP, {})).toBe(0);
	expect(countSetUpInputs([SIZE, step('a'), typed('export A=1'), step('b')], { a: true })).toBe(0);
});
