// Tests that file edits are recorded and replayed like all other inputs.
import { describe, expect, it } from 'vitest';
import { mergeSaves } from '../../../src/app/work/links/merge-saves.ts';
import { packSession, unpackSession } from '../../../src/app/work/links/link-data.ts';
import { MAX_LINK_LENGTH, readLink, writeLink } from '../../../src/app/work/links/link.ts';
import { quietTimesOf } from '../../../src/app/work/links/prompts.ts';
import { serializeRecording } from '../../../src/app/work/saving/serialize-recording.ts';
import { whyUnreadable } from '../../../src/app/work/saving/recording-file.ts';
import { readRecordingFile } from '../../../src/app/simulation/session/branched-recording.ts';
import { fileVersionOf } from '../../../src/app/simulation/session/file-version.ts';
import { packRecording } from '../../../src/classroom/progress/pack.ts';
import { unpackRecording } from '../../../src/classroom/progress/unpack.ts';
import { Driver } from '../../../src/app/simulation/worker/driver.ts';
import { loadWorldFactory } from '../../../src/app/simulation/worker/world-factory.ts';
import { createRng } from '../../../src/core/sim/rng.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { withWholeFiles } from '../../../src/core/world/file-inputs.ts';
import { readRecording, type Input, type Recording } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';
import { page } from '../../../src/languages/en/page.ts';

const EMPTY: Recording = {
	version: 1,
	seed: 3,
	era: '28.2',
	cluster: { machines: numberedMachines(1, 1), formed: true, network: DEFAULT_NETWORK },
	lesson: '',
	inputs: [],
	end: 0
};
const FILE = { machine: 'mgr1', path: '/root/compose.yaml' };
const pass = ({ sim }: World, ms: number): unknown => sim.runUntil(sim.now + ms);

function replayed(recording: Recording): World {
	const world = new World(recording);
	world.sim.runUntil(recording.end);
	return world;
}

function printed(world: World, command: string): string {
	let text = '';
	world.run('mgr1', command, ({ stdout }) => (text = stdout));
	pass(world, 1000);
	return text;
}

describe('a saved file', () => {
	it('is what commands read, even if they changed the file between saves', () => {
		const world = new World(EMPTY);
		world.writeFile('mgr1', 'site/a.txt', 'one two\n');
		expect(printed(world, 'sed -i s/one/1/ site/a.txt; cat site/a.txt')).toBe('1 two\n');
		world.writeFile('mgr1', '~/site/a.txt', 'one two three\n');
		world.writeFile('mgr1', '/root/site/a.txt', 'one two 三 😀\n');
		expect(printed(world, 'cat site/a.txt')).toBe('one two 三 😀\n');
		const again = replayed(unpackRecording(packRecording(world.recording())));
		expect(again.readFile('mgr1', 'site/a.txt')).toBe('one two 三 😀\n');
		expect(again.sim.trace.hash()).toBe(world.sim.trace.hash());
	});

	it('can exist from the start, in which case the recording only stores the change', () => {
		const files = [{ machine: 'mgr1', path: '/srv/hi', text: '#!/bin/sh\necho hi\n', executable: true as const }];
		const world = new World({ ...EMPTY, cluster: { ...EMPTY.cluster, files } });
		expect(world.recording().version).toBe(3);
		world.writeFile('mgr1', '/srv/hi', '#!/bin/sh\necho hi there\n');
		expect(printed(world, '/srv/hi')).toBe('hi there\n');
		expect(world.inputs[0]).toMatchObject({ type: 'edit', insert: ' there' });
		expect(replayed(readRecording(JSON.stringify(world.recording()))).readFile('mgr1', '/srv/hi')).toContain(
			'hi there'
		);
	});
});

it('ten minutes of typing in a file of 200 lines fit into a link, which gives the same world', async () => {
	const rng = createRng(1);
	const words = 'image nginx redis replicas deploy ports volumes data secrets networks front back order'.split(' ');
	const word = (): string => words[rng.int(words.length)]!;
	let text = Array.from({ length: 200 }, () => `${'  '.repeat(rng.int(4))}${word()}: ${word()}\n`).join('');
	const world = new World(EMPTY);
	const saved: string[] = [];
	for (let at = 0; world.sim.now < 600_000;) {
		if (rng.chance(0.15)) at = rng.int(text.length);
		const from = Math.max(0, at - (rng.chance(0.2) ? rng.int(6) : 0));
		const typed = `${word()} `;
		text = text.slice(0, from) + typed + text.slice(at + (rng.chance(0.1) ? 3 : 0));
		at = from + typed.length;
		world.writeFile('mgr1', FILE.path, text);
		saved.push(text);
		pass(world, 1000 + rng.int(2000));
		if (saved.length % 60 === 0) printed(world, 'cat compose.yaml >> all');
	}
	const recording = world.recording();
	const texts = withWholeFiles(recording.inputs, recording.cluster).flatMap((one) =>
		one.type === 'file' ? one.text : []
	);
	expect(texts).toEqual(saved);

	const inputs = mergeSaves(recording.inputs, quietTimesOf(world.view, world.sim.trace.retained));
	const hash = world.sim.trace.hash();
	const link = await writeLink(
		packSession({ recording: { ...recording, inputs }, hash, note: '', terminals: [] }, false),
		3
	);
	console.log(
		`${saved.length} saves: a recording of ${serializeRecording({ recording }).length} characters, a link of ${link.length}`
	);
	expect(serializeRecording({ recording }).length).toBeLessThan(saved.join('').length / 20);
	expect(link.length).toBeLessThan(MAX_LINK_LENGTH);
	const opened = replayed((await unpackSession(await readLink(link), () => Promise.resolve(undefined))).recording);
	expect(opened.sim.trace.hash()).toBe(hash);
	for (const path of [FILE.path, 'all']) expect(opened.readFile('mgr1', path)).toBe(world.readFile('mgr1', path));
});

it("a link keeps its lesson's files, whatever the author has done to them since", async () => {
	const withFile = (text: string): Recording => ({
		...EMPTY,
		lesson: 'a',
		cluster: { ...EMPTY.cluster, files: [{ ...FILE, text }] }
	});
	const world = new World(withFile('replicas: 2\n'));
	world.writeFile(FILE.machine, FILE.path, 'replicas: 3\n');
	pass(world, 1);
	const data = packSession({ recording: world.recording(), hash: '', note: '', terminals: [] }, true);
	const { recording } = await unpackSession(data, () => Promise.resolve(withFile('# New\nreplicas: 2\n')));
	expect(replayed(recording).readFile(FILE.machine, FILE.path)).toBe('replicas: 3\n');
});

describe('recording format 3', () => {
	const saving: Input = { t: 9000, type: 'file', ...FILE, text: 'a' };
	const head = { name: '', from: undefined };
	const other = { ...head, id: 1, moments: [], clicks: {}, same: 0, inputs: [], end: 9000 };
	const branches = (inputs: Input[]) => ({ current: { ...head, id: 2 }, others: [{ ...other, inputs }] });

	it('is only used if there are files, in any branch', () => {
		const edited = { ...EMPTY, inputs: [saving], end: 9000 };
		const sessions = [
			{ recording: EMPTY },
			{ recording: EMPTY, branches: branches([]) },
			{ recording: edited },
			{ recording: EMPTY, branches: branches([saving]) }
		];
		expect(sessions.map(fileVersionOf)).toEqual([1, 2, 3, 3]);
		for (const session of sessions) {
			const read = readRecordingFile(serializeRecording(session));
			expect([read.recording.inputs, read.branches]).toEqual([session.recording.inputs, session.branches]);
		}
	});

	it('rejects a newer format and corrupt edits', () => {
		const why = (changed: object): string => {
			try {
				return `opened ${readRecording(JSON.stringify({ ...EMPTY, end: 9000, ...changed })).version}`;
			} catch (error) {
				return whyUnreadable(error, page.recording.why);
			}
		};
		expect(why({ version: 8 })).toBe(page.recording.why.version(8, 7));
		expect(why({ inputs: [{ ...saving, path: 'a' }] })).toBe(page.recording.why.shape('inputs[0].path'));
		expect(why({ inputs: [{ ...saving, type: 'edit', at: -1 }] })).toBe(page.recording.why.shape('inputs[0].at'));
	});
});

describe('the worker', () => {
	async function started(inputs: Input[]): Promise<Driver> {
		const driver = new Driver(loadWorldFactory, {
			clock: () => 0,
			after(ms, run) {
				const timer = ms === 0 ? setImmediate(run) : undefined;
				return () => clearImmediate(timer);
			},
			post: () => {}
		});
		await driver.start({ recording: { ...EMPTY, inputs, end: 20_000 }, playing: false, speed: 1 });
		return driver;
	}
	const INPUTS: Input[] = [
		{ t: 10_000, type: 'file', ...FILE, text: 'a\n' },
		{ t: 11_000, type: 'key', machine: 'mgr1', data: 'echo b >> compose.yaml\r' },
		{ t: 12_000, type: 'file', ...FILE, text: 'a\nb\nc\n' },
		{ t: 12_500, type: 'size', machine: 'mgr1', columns: 60, rows: 20 },
		{ t: 13_000, type: 'edit', ...FILE, at: 6, remove: 0, insert: 'd\n' }
	];
	const textAt = async (driver: Driver, at?: number): Promise<string> => {
		const { file } = await driver.readFile(FILE, at);
		return file.kind === 'text' ? file.text : file.kind;
	};

	it("returns a file's content at past times, requested in any order", async () => {
		const driver = await started(INPUTS);
		const texts: string[] = [];
		for (const at of [12_000, 9999, 11_900, 10_000, undefined]) texts.push(await textAt(driver, at));
		expect(texts).toEqual(['a\nb\nc\n', 'missing', 'a\nb\n', 'a\n', 'a\nb\nc\nd\n']);
	});

	it('undoes all changes since the last command at once, and goes on from there', async () => {
		const driver = await started(INPUTS);
		const undo = async (): Promise<string> => {
			const act = driver.lastAction()!;
			await driver.branch(act.t - 1, act.before);
			return textAt(driver);
		};
		expect(await undo()).toBe('a\nb\n');
		await driver.writeFile(FILE.machine, FILE.path, 'a\nb\nc\ne\n');
		expect(replayed(driver.recording()).readFile(FILE.machine, FILE.path)).toBe('a\nb\nc\ne\n');
		expect([await undo(), await undo(), await undo()]).toEqual(['a\nb\n', 'a\n', 'missing']);
	});

	it("says why a file can't be saved or shown, and records no attempt", async () => {
		const driver = await started([
			{ t: 10_000, type: 'fault', text: 'power off wrk1' },
			{
				t: 10_000,
				type: 'run',
				n: 1,
				machine: 'mgr1',
				command: "mount -t tmpfs -o ro none /mnt; printf '\\xff' > raw; ln -s /no/where link"
			},
			{ t: 15_000, type: 'fault', text: 'fill disk mgr1' }
		]);
		const codes: unknown[] = [];
		for (const place of [
			'wrk1:/root/a',
			'mgr1:/root/new/a',
			'mgr1:/mnt/a',
			'mgr1:/etc',
			'mgr1:/etc/hosts/a',
			'mgr1:/root/link'
		]) {
			const [machine, path] = place.split(':');
			codes.push((await driver.writeFile(machine!, path!, 'a'))?.code);
		}
		expect(codes).toEqual(['off', 'ENOSPC', 'EROFS', 'EISDIR', 'ENOTDIR', 'ENOENT']);
		expect(driver.recording().inputs).toHaveLength(3);
		expect((await driver.readFile({ machine: 'mgr1', path: '/root/raw' })).file.kind).toBe('binary');
		expect((await driver.readFile({ machine: 'wrk1', path: '/etc/hostname' })).file).toMatchObject({ text: 'wrk1\n' });
	});
});
