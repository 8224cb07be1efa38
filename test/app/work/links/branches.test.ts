import { expect, it } from 'vitest';
import { packSession, unpackSession } from '../../../../src/app/work/links/link-data.ts';
import { promptsOf } from '../../../../src/app/work/links/prompts.ts';
import { compactBranch } from '../../../../src/app/work/links/compact-branch.ts';
import { mergeKeystrokes } from '../../../../src/app/work/links/merge-keystrokes.ts';
import { sandboxRecording } from '../../../../src/app/tools/sandbox/start-shape.ts';
import { readRecordingFile } from '../../../../src/app/simulation/session/branched-recording.ts';
import { serializeRecording } from '../../../../src/app/work/saving/serialize-recording.ts';
import type { SavedBranch, SavedBranches } from '../../../../src/app/simulation/session/branches.svelte.ts';
import { readRecording, type Input, type Recording } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';

const EMPTY = sandboxRecording({ managers: 1, workers: 0, formed: false, era: '28.2', seed: 7 });
const typed = (from: number, text: string): Input[] =>
	[...text].map((data, i) => ({ t: from + 100 * i, type: 'key', machine: 'mgr1', data }));
const SHOWN: Recording = {
	...EMPTY,
	madeBy: '0.2.0',
	inputs: typed(1000, 'echo one\rcat\rab\r\x04echo two\r'),
	end: 9000
};

/** Returns a branch that forks from the current one after `same` keystrokes. */
function branchAfter(same: number): SavedBranch {
	const moments = [{ t: 6000, seq: 40, kind: 'command' as const, text: 'mgr1$ ls' }];
	const inputs = typed(1000 + 100 * same - 50, 'x\rls\r');
	return {
		id: same + 2,
		name: '甲',
		from: { t: 0, seq: 1, id: 1 },
		moments,
		clicks: { a: 'b' },
		same,
		inputs,
		end: 8000
	};
}
const BRANCHES: SavedBranches = {
	current: { id: 1, name: 'first', from: undefined },
	others: SHOWN.inputs.map((_, same) => branchAfter(same))
};

function lived(recording: Recording): World {
	const world = new World(recording);
	world.sim.runUntil(recording.end);
	return world;
}

const hashOf = ({ same, inputs, end }: SavedBranch, shown: Recording): string =>
	lived({ ...shown, inputs: [...shown.inputs.slice(0, same), ...inputs], end }).sim.trace.hash();

it('a link restores each branch with the same trace, wherever it forked', async () => {
	const isAtPrompt = promptsOf(lived(SHOWN).view);
	const inputs = { typed: SHOWN.inputs, whole: mergeKeystrokes(SHOWN.inputs, isAtPrompt) };
	const branches = { ...BRANCHES, others: BRANCHES.others.map((branch) => compactBranch(branch, inputs, isAtPrompt)) };
	const session = { recording: { ...SHOWN, inputs: inputs.whole }, branches, hash: '', note: '', terminals: [] };
	const opened = await unpackSession(packSession(session, false), () => Promise.resolve(undefined));
	expect(opened.branches).toEqual(branches);
	expect(opened.branches!.others.map((branch) => hashOf(branch, opened.recording))).toEqual(
		BRANCHES.others.map((branch) => hashOf(branch, SHOWN))
	);
	console.log(`${branches.others.length} branches`);
});

it('a file only has version 2 if it has branches, and the CLI reads its current branch', () => {
	const file = serializeRecording({ recording: SHOWN, branches: BRANCHES });
	expect(JSON.parse(file)).toMatchObject({ version: 2 });
	expect(readRecordingFile(file)).toEqual({ recording: SHOWN, branches: BRANCHES });
	expect(readRecording(file)).toEqual(SHOWN);
	expect(JSON.parse(serializeRecording({ recording: SHOWN }))).toEqual(SHOWN);
});

it.each<[string, object]>([
	['its own parent', { from: { t: 0, seq: 0, id: 5 } }],
	['the ID of another one', { id: 1, from: undefined }],
	['more common inputs than there are', { same: 1000 }],
	['inputs before the common ones', { inputs: typed(0, 'a') }],
	['an unknown machine', { inputs: [{ t: 5000, type: 'key', machine: 'nobody', data: 'a' }] }],
	['no moments', { moments: null }]
])('a branch with %s is refused', (_, damage) => {
	const branches = { ...BRANCHES, others: [{ ...branchAfter(3), ...damage }] };
	expect(() => readRecordingFile(serializeRecording({ recording: SHOWN, branches }))).toThrow('broken');
});
