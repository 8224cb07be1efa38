import { expect, it } from 'vitest';
import { actionsIn } from '../../../src/app/embed/blocks/actions-in.ts';
import { BlockPlayer } from '../../../src/app/embed/blocks/block-player.ts';
import { readBlock } from '../../../src/app/embed/blocks/read-block.ts';
import { TerminalTap } from '../../../src/app/embed/blocks/terminal-tap.ts';
import { readPostCluster } from '../../../src/app/embed/post/read-cluster.ts';
import type { BlockProgress, PostAction, PostCommand, Question } from '../../../src/post/post-types.ts';
import { localSource, openSession, TWO_MACHINES } from './lab.ts';

const command = (text: string, machine = 'boss'): PostCommand => ({ type: 'command', machine, text });

async function openLab(ask?: (question: Question) => Promise<unknown>, recording = TWO_MACHINES) {
	const tap = new TerminalTap(localSource());
	const { session, printed } = openSession(tap.source);
	await session.start(recording);
	const closed = new AbortController();
	const progress: (BlockProgress | undefined)[] = [];
	const failures: string[] = [];
	const player = new BlockPlayer(
		session,
		tap,
		closed.signal,
		{ ids: {}, declined: [] },
		{
			ask,
			onMachine() {},
			onProgress: (reached) => progress.push(reached),
			onFailure: ({ text }, { reason }, isSetup) => failures.push(`${text}: ${isSetup ? 'set-up' : reason}`),
			onError: (error) => failures.push(String(error))
		}
	);
	const play = async (actions: PostAction[], setup: PostAction[] = []): Promise<string> =>
		(await player.play({ actions, setup, isHurried: false })).map(({ status, remark }) => remark ?? status).join();
	const untilRunning = (): Promise<boolean> =>
		session.playback.until(
			() => session.terminals.running('boss') !== undefined,
			Infinity,
			() => false
		);
	return { session, printed, closed, failures, progress, player, play, untilRunning };
}

it('goes on with a block after a reload, without running any command twice', async () => {
	const actions = ['echo a >> log', 'sleep 8; echo b >> log; false', 'echo c >> log'].map((text) => command(text));
	const first = await openLab(() => Promise.resolve(0));
	first.play(actions).catch(() => {});
	await expect.poll(() => first.session.facts.cluster.commands.length, { interval: 5, timeout: 20_000 }).toBe(2);
	const [{ recording }, progress] = [first.session.serialize()!, first.progress.at(-1)];
	first.closed.abort();
	expect(progress).toEqual({ results: [{ status: 'done', code: 0 }], typed: { machine: 'boss', after: 1 } });

	const { session, player } = await openLab(() => Promise.resolve(0), recording);
	const results = await player.play(readBlock({ actions, progress }, ['boss']));
	expect(results.map(({ status }) => status)).toEqual(['done', 'failed', 'done']);
	expect(await session.files.read('boss', 'log')).toBe('a\nb\nc\n');
	expect(() => readBlock({ actions, progress: { results: [], typed: {} } }, ['boss'])).toThrow('"progress"');
});

it("runs set-up in the reader's shell, and only shows it if it fails", async () => {
	const { session, printed, failures, play } = await openLab();
	const file: PostAction = { type: 'file', machine: 'boss', name: 'a.txt', text: 'saved\n' };
	const setup = [command('mkdir app; cd app; export A=42; echo backstage'), command('cat missing')];
	expect(await play([file, command('echo "$A $(cat a.txt)"')], setup)).toBe('done,done');
	expect(printed['boss']).toContain('42 saved');
	expect(printed['boss']).not.toContain('backstage');
	expect(printed['boss']).toContain('missing: No such file');
	expect(failures).toEqual(['cat missing: set-up']);
	expect(session.files.shown?.path).toBe('/root/app/a.txt');
});

it('tells the page what ran of a partly skipped command', async () => {
	const { player } = await openLab(() => Promise.resolve(0));
	const actions = [command('yum install -y docker-ce && docker version'), command('docker version')];
	const results = await player.play({ actions, setup: [], isHurried: true });
	expect(results.map(({ shortened }) => shortened)).toEqual(['docker version', undefined]);
});

it('plays blocks in order and in the present, whatever the reader was doing', async () => {
	const { session, failures, play } = await openLab();
	const clicks = [play([command('sleep 3; touch first')]), play([command('ls first'), command('vi notes')])];
	expect(await Promise.all(clicks)).toEqual(['done', 'done,stopped']);
	session.playback.pause();
	await session.time.seek(1);
	expect(await play([command('ls first')])).toBe('done');
	await session.fault('power off hand');
	expect(await play([command('ls', 'hand'), command('ls')])).toBe('failed,done');
	expect(failures).toEqual(['ls: off']);
	await expect.poll(() => session.playback.status.speed).toBe(1);
});

it('ends a block when the reader undoes it or starts over', async () => {
	const { session, closed, play, untilRunning } = await openLab();
	const undone = play([command('sleep 200'), command('ls')]);
	await untilRunning();
	await session.time.undo();
	expect(await undone).toBe('stopped,stopped');
	const blocks = Promise.allSettled([play([command('sleep 200')]), play([command('ls')])]);
	await untilRunning();
	closed.abort();
	session.close();
	expect((await blocks).map(({ status }) => status)).toEqual(['rejected', 'rejected']);
});

it('asks the reader except in set-up, and stops waiting after an undo', async () => {
	const answers = [1, 7];
	let asked = 0;
	const { session, printed, play } = await openLab(() =>
		asked++ < 2 ? Promise.resolve(answers.shift()) : new Promise(() => {})
	);
	const inspect = (written: string): PostCommand => ({
		...command(`docker node inspect -f 'is {{.Spec.Role}}' ${written}`),
		references: [{ written, kinds: ['node'], clues: [] }]
	});
	const refused = {
		...command('docker node ls', 'hand'),
		shown: 'Error response from daemon: This node is not a swarm manager.'
	};
	expect(await play([inspect('<B>'), inspect('<C>'), refused], [inspect('<A>')])).toBe('done,unanswered,shown');
	expect(printed['boss']!.match(/is (manager|worker)/g)).toHaveLength(1);
	const undone = play([inspect('<D>')]);
	await expect.poll(() => asked).toBe(3);
	await session.time.undo();
	expect(await undone).toBe('stopped');
});

it("finds machines for prompts whose names the lab doesn't have", () => {
	const machines = ['mgr1', 'mgr2', 'wrk1', 'wrk2'].map(
		(name) => ({ name, address: '', role: name.startsWith('mgr') ? 'manager' : 'worker' }) as const
	);
	const code = 'root@manager1:~# ls\n[root@node1 ~]# ls\nroot@swarm-worker-01:~# ls\nroot@worker7:~# ls';
	expect(actionsIn(code, machines, 'mgr2').map(({ machine }) => machine)).toEqual(['mgr1', 'mgr2', 'wrk1', 'wrk2']);
	expect(actionsIn('\n', machines, 'mgr2')).toEqual([]);
});

it('explains why it rejects a cluster or a block', () => {
	const cluster = { machines: [{ name: 'a', role: 'manager' }], isFormed: false };
	const read = (change: object): unknown => readPostCluster(JSON.stringify({ ...cluster, ...change }));
	expect(read({})).toEqual(cluster);
	expect(readPostCluster('')).toContain('JSON');
	expect(readPostCluster('null')).toContain('"machines"');
	expect(read({ machines: Array(33).fill(cluster.machines[0]) })).toContain('1 to 32');
	expect(read({ machines: [null] })).toContain('"name"');
	expect(read({ isFormed: 'no' })).toContain('"isFormed"');
	const invalid = {
		shown: 1,
		isGuessed: 1,
		mayFail: 1,
		references: [{ written: 'a', kinds: ['cat'], clues: [] }],
		members: [{ name: 'other', role: 'worker' }]
	};
	for (const [field, value] of Object.entries(invalid))
		expect(() => readBlock({ actions: [{ ...command('ls'), [field]: value }] }, ['boss'])).toThrow(`"${field}"`);
	expect(() => readBlock({}, ['boss'])).toThrow('lists');
	expect(() => readBlock({ actions: [], setup: [null] }, ['boss'])).toThrow('"machine"');
	expect(() => readBlock({ actions: [command('ls', 'other')] }, ['boss'])).toThrow('no machine called other');
	expect(() => readBlock({ actions: [{ ...command('ls'), type: 'file' }] }, ['boss'])).toThrow('"name"');
});
