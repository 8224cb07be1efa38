// Tests that formats introduced after 0.2.0 stay readable. Never regenerate the files in after-0.2.0 with a newer version.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { unpackSession } from '../../src/app/work/links/link-data.ts';
import { readLink } from '../../src/app/work/links/link.ts';
import { detectTruncation } from '../../src/classroom/truncated-link.ts';
import { readPlan } from '../../src/classroom/class-plan.ts';
import { readRecordingFile, type BranchedRecording } from '../../src/app/simulation/session/branched-recording.ts';
import { PageStorage } from '../../src/app/storage/storage.ts';
import { loadSavedRecording } from '../../src/classroom/progress/unpack.ts';
import { WorldStore } from '../../src/app/storage/world-store.ts';
import { replay } from '../../src/cli/create-world.ts';
import { TestBox } from '../app/storage/box.ts';
import { swarmlab } from '../cli/swarmlab.ts';
import { summaryOf } from './fixtures.ts';

const fixture = (name: string): string => join(import.meta.dirname, 'after-0.2.0', name);
const read = (name: string): string => readFileSync(fixture(name), 'utf8');
const LINKS = JSON.parse(read('links.json')) as { session: string; class: string };

const BOTH = { nodes: { mgr1: 'manager ready', wrk1: 'worker ready' }, secrets: ['pw'] };
/** The expected clusters of the current branch, and of the branch that was undone. */
const CLUSTERS = [
	{ ...BOTH, services: { cache: 'redis 1/1' } },
	{ ...BOTH, services: { web: 'nginx 2/2' } }
];

function clustersOf({ recording, branches }: BranchedRecording): unknown[] {
	const others = (branches?.others ?? []).map(({ same, inputs, end }) => ({
		...recording,
		inputs: [...recording.inputs.slice(0, same), ...inputs],
		end
	}));
	return [recording, ...others].map((one) => summaryOf(replay(one).snapshot()));
}

it('a session link of version 2 has both branches', async () => {
	const data = await readLink(LINKS.session.replace('#/session/', ''));
	expect(clustersOf(await unpackSession(data, () => Promise.resolve(undefined)))).toEqual(CLUSTERS);
});

it('a recording of version 2 has both branches, and export says which one it takes', async () => {
	expect(clustersOf(readRecordingFile(read('branches.json')))).toEqual(CLUSTERS);
	const { code, stdout, stderr } = await swarmlab('export', '--as', 'md', fixture('branches.json'));
	expect(code).toBe(0);
	expect(stdout.match(/--name \w+/g)).toEqual(['--name cache']);
	expect(stderr).toContain('several branches');
});

it('a recording and a session link of version 3 restore both initial and saved files', async () => {
	const data = await readLink(read('files-link.txt').trim().replace('#/session/', ''));
	const sessions = [readRecordingFile(read('files.json')), await unpackSession(data, () => Promise.resolve(undefined))];
	for (const { recording } of sessions) {
		const world = replay(recording);
		expect(summaryOf(world.snapshot())).toMatchObject({ services: { app_web: 'nginx 3/3' } });
		expect(world.run('/srv/hello; cat notes/说明.txt; grep -o nginx:.* compose.yaml').stdout).toBe(
			'hello\n三个副本\nnginx:alpine\n'
		);
	}
});

it("a class link of version 2 has the class's name, lessons, language and text size", () => {
	const link = LINKS.class.replace('#/class/', '');
	const lessons = ['deep-dive-scale', 'first-swarm'];
	expect(readPlan(link)).toEqual({ name: 'Ops 101 运维', lessons, language: 'zh-CN', size: 125 });
	expect(detectTruncation(link, lessons)).toBeUndefined();
});

it("the browser's storage restores the work of two tabs, and links one to the other", () => {
	const box = new TestBox((JSON.parse(read('two-tabs.json')) as { localStorage: Record<string, string> }).localStorage);
	const worlds = new WorldStore(new PageStorage(() => box));
	const [last] = worlds.of('first-swarm');
	const notes: string[] = [];
	for (const { id } of [last!, ...worlds.concurrentWith(last!.id)])
		notes.push(replay(loadSavedRecording(worlds, id)!).run('cat notes').stdout);
	expect(notes.sort()).toEqual(['both\none\n', 'both\ntwo\n']);
});
