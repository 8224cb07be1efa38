import { expect, test } from 'vitest';
import { page as en } from '../../../../src/languages/en/page.ts';
import { page as zhCN } from '../../../../src/languages/zh-CN/page.ts';
import { replayNote } from '../../../../src/app/work/saving/replay-note.ts';
import { RECORDING_VERSION, type Recording } from '../../../../src/core/world/recording.ts';

const NODES = { mgr1: 'manager ready active' };

function recording(services: Record<string, string>, nodes: Record<string, string> = NODES): Recording {
	const cluster = { machines: [], formed: true, network: '10.0.0.' };
	const saved = { version: RECORDING_VERSION, madeBy: '0.2.0', seed: 1, era: '28.2', cluster, lesson: '' } as const;
	return { ...saved, inputs: [], end: 1, outcome: { nodes, services } };
}

test('shows no note if a replay has the same outcome, or if no outcome was saved', () => {
	const { outcome: _, ...old } = recording({ web: '3/3' });
	expect(replayNote(recording({ web: '3/3' }), recording({ web: '3/3' }), en.recording.differs)).toBeUndefined();
	expect(replayNote(old, recording({ web: '3/3' }), en.recording.differs)).toBeUndefined();
});

test('a replay that ends differently is explained in both languages', () => {
	const saved = recording({ web: '3/3', db: '1/1' });
	const replayed = recording({ web: '2/3' }, { mgr1: 'manager down active' });
	const english = replayNote(saved, replayed, en.recording.differs)!;
	expect(english.text).toBe(
		'The recording was made with Swarmlab 0.2.0. Differences: mgr1 was manager ready active, now manager down active; db was 1/1, now missing; web was 3/3, now 2/3.'
	);
	const chinese = replayNote(saved, replayed, zhCN.recording.differs)!;
	for (const text of [chinese.title, chinese.text]) expect(text).toMatch(/\p{Script=Han}/u);
	expect(chinese.text).toContain('web 当时是 3/3，现在是 2/3');
});

test('truncates a long list of differences', () => {
	const many = Object.fromEntries(Array.from({ length: 30 }, (_, i) => [`service${i}`, '1/1']));
	expect(replayNote(recording(many), recording({}), en.recording.differs)!.text.length).toBeLessThan(250);
});
