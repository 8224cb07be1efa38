import {
	appendFileSync,
	mkdirSync,
	mkdtempSync,
	readdirSync,
	readFileSync,
	rmSync,
	statSync,
	writeFileSync
} from 'node:fs';
import { createServer, request, type Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { handIn, LearnerClient, TeacherClient, type HelpState } from '../../../src/app/class/live/client.ts';
import { SharedTable } from '../../../src/app/class/live/shared-table.ts';
import { filesOf, FREE_PLAY, type HelpRequest, type Work } from '../../../src/classroom/live-protocol.ts';
import { groupByStep } from '../../../src/app/class/live/group-by-step.ts';
import { signedFile } from '../../../src/classroom/progress/checksum.ts';
import type { Attempts } from '../../../src/classroom/progress/progress-file.ts';
import { writePlan } from '../../../src/classroom/class-plan.ts';
import { ClassFile } from '../../../src/cli/class/class-file.ts';
import { Classroom } from '../../../src/cli/class/classroom.ts';
import { LIMITS } from '../../../src/cli/class/limits.ts';
import { chooseAddress } from '../../../src/cli/class/server-address.ts';
import { createClassHandler } from '../../../src/cli/class/server.ts';
import { isClassFile, readLiveClass } from '../../../src/cli/grade/live-class.ts';
import { dateOf } from '../../../src/classroom/table/date-of.ts';
import { reportKey } from '../../../src/classroom/uploads/report-keys.ts';
import { markTexts } from '../../../src/languages/en/class/marks.ts';
import { listen } from '../../../src/site/file-server.ts';
import { swarmlab } from '../swarmlab.ts';

const KEY = 'a'.repeat(32);
const STEP = { lesson: 'one', step: 'a' };
const work = (name: string, more: object = {}): Work => ({
	id: '1',
	name,
	at: STEP,
	lessons: { one: { step: 'a', done: [], assisted: [], answers: {}, ...more } }
});
let folder: string, path: string, base: string, room: Classroom, server: Server;
const keptNames = (): string[] => [...new ClassFile(path).seats.values()].map(({ work }) => work.name);

beforeEach(async () => {
	vi.useFakeTimers({ toFake: ['Date', 'performance'] });
	folder = mkdtempSync(join(tmpdir(), 'swarmlab-class-test-'));
	path = join(folder, 'class.jsonl');
	room = new Classroom(new ClassFile(path), new Map([['one', ['a', 'b']]]));
	server = createServer(
		createClassHandler(room, { send: (_path, _request, response) => void response.end() }, '127.0.0.1')
	);
	base = `http://127.0.0.1:${await listen(server, 0, '127.0.0.1')}/live/${room.file.head.id}/`;
});
afterEach(() => {
	vi.useRealTimers();
	vi.restoreAllMocks();
	server.close().closeAllConnections();
	rmSync(folder, { recursive: true });
});

const status = (call: string, key: string, body?: unknown, headers: object = {}): Promise<number | undefined> =>
	new Promise((resolve, reject) => {
		const options = {
			method: body === undefined ? 'GET' : 'PUT',
			headers: { authorization: `Bearer ${key}`, ...headers }
		};
		request(base + call, options, (response) => resolve(response.resume().statusCode))
			.on('error', reject)
			.end(JSON.stringify(body));
	});

it("only the teacher can read results and lead the class, and only from the server's own page", async () => {
	const { secret } = room.file.head;
	for (const [call, body] of [
		['results'],
		['table'],
		['table', []],
		['hand-in?id=0'],
		['help?id=0'],
		['helped', '0'],
		['plan', 'name=A'],
		['offer', STEP],
		['activity', STEP.lesson]
	] as const) {
		for (const key of ['', KEY, secret.slice(1)]) expect(await status(call, key, body)).toBe(403);
		for (const headers of [{ origin: 'http://other.test' }, { host: 'other.test' }])
			expect(await status(call, secret, body, headers)).toBe(403);
		expect(await status(call, secret, body)).toBe(200);
	}
	expect(await status('../yesterday/work', KEY, work('Ana'))).toBe(410);
	expect(await status('offer', secret, { ...STEP, step: 'z' })).toBe(400);
});

it('only the teacher opens a poll, it closes without a projector, and votes and unsent work are saved', async () => {
	const poll = { ...STEP, question: 'predict', round: 2, run: 1000 };
	const { secret } = room.file.head;
	expect([await status('poll', KEY, poll), await status('poll', secret, { ...poll, round: 3 })]).toEqual([403, 400]);
	expect([await status('poll', secret, poll), room.news(KEY).poll]).toEqual([200, poll]);
	const voted = { ...work('Ana'), votes: { 'one/a/predict/2': 1 }, unsent: 'week 1' };
	await status('work', KEY, voted);
	expect([...new ClassFile(path).seats.values()][0]!.work).toEqual(voted);
	vi.advanceTimersByTime(80_000);
	expect(room.news(KEY).poll).toBeUndefined();
});

it("the room's activity is a lesson of the site or the sandbox, and ends without a projector", async () => {
	const { secret } = room.file.head;
	for (const body of ['unknown', STEP, 1]) expect(await status('activity', secret, body)).toBe(400);
	for (const activity of [STEP.lesson, null, FREE_PLAY]) {
		await status('activity', secret, activity);
		expect(room.news(KEY).activity).toBe(activity ?? undefined);
	}
	vi.advanceTimersByTime(80_000);
	expect(room.news(KEY).activity).toBeUndefined();
});

it('validates requests, and limits their size, their rate and the number of learners', async () => {
	for (const body of [null, [], work(' '), work('x'.repeat(61)), work('Ana', { done: 1 })])
		expect(await status('work', KEY, body)).toBe(400);
	expect(await status('work', KEY, work('Ana', { step: 'x'.repeat(LIMITS.bytes) }))).toBe(413);
	expect(room.file.seats.size).toBe(0);
	for (let i = 0; i < 30; i++) await status('news', KEY);
	expect([await status('news', KEY), await status('news', 'b'.repeat(32))]).toEqual([429, 200]);
	vi.advanceTimersByTime(4000);
	expect(await status('news', KEY)).toBe(200);
	for (const address of ['first', 'second']) {
		for (let i = 0; i < LIMITS.learnersOfAddress; i++) room.saveWork(address + i, address, work('Ana'));
		expect(() => room.saveWork('new', address, work('Ana'))).toThrow('full');
	}
	expect(await status('work', KEY, work('Ana'))).toBe(409);
	room.saveWork('first0', 'first', work('Ana Lima'));
	expect(keptNames()[0]).toBe('Ana Lima');
});

it("a page resends its work if the server couldn't save it or has an older version", async () => {
	const told = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
	const line = new LearnerClient(base, KEY, () => work('New'));
	const tick = (): Promise<void> => (vi.advanceTimersByTime(2000), line.tick());
	rmSync(folder, { recursive: true });
	await tick();
	expect(line.failure).toBe('unsaved');
	expect(told).toHaveBeenCalledOnce();
	mkdirSync(folder);
	await tick();
	expect(keptNames()).toEqual(['New']);
	room.saveWork(KEY, '', work('Old'));
	await tick();
	await tick();
	expect(keptNames()).toEqual(['New']);
});

it("the class file stays small, survives a half-written line, and keeps lessons that aren't currently served", () => {
	for (let i = 0; i < 100; i++) room.saveWork(KEY, '', work(`Ana ${i}`, { step: 'x'.repeat(50_000) }));
	expect(statSync(path).size).toBeLessThan(1_200_000);
	appendFileSync(path, '{"seat":"ab');
	expect(keptNames()).toEqual(['Ana 99']);
	new Classroom(new ClassFile(path), new Map()).saveWork(KEY, '', { ...work('Ana'), lessons: {} });
	expect([...new ClassFile(path).seats.values()]).toMatchObject([{ work: { name: 'Ana', lessons: { one: {} } } }]);
});

const week = (title: string): string => writePlan({ name: 'A', title, lessons: ['one'], size: 100, due: 60_000 });
const fileFor = (title: string, step = 'a', name = 'Ana'): string =>
	signedFile(work(name, { step }).lessons, { learner: { id: '1', name }, assignment: week(title) }, {});
function keptFiles(): string[] {
	const file = new ClassFile(path);
	return [...file.seats.values()].flatMap(({ handIns = {} }) =>
		Object.values(handIns)
			.flatMap(filesOf)
			.map(({ id }) => file.handIns.read(id))
	);
}

it.each([
	['UTF-16', (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le')],
	['big-endian UTF-16', (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
	['empty first lines and CRLF', (text: string) => `\ufeff\n \n${text}`.replaceAll('\n', '\r\n')],
	['half a character at its end', (text: string) => Buffer.from(`${text}{"seat":"李`).subarray(0, -1)],
	['zeros at its end', (text: string) => `${text}{"seat":\0\0\0`]
])('reads a class file with %s', (_, save) => {
	room.saveWork(KEY, '', work('José Müller'));
	writeFileSync(path, save(readFileSync(path, 'utf8')));
	expect(isClassFile(path)).toBe(true);
	expect(keptNames()).toEqual(['José Müller']);
});

it('names the line of a class file that an editor has saved in Windows-1252, and leaves the file alone', () => {
	room.saveWork(KEY, '', work('José Müller'));
	const saved = Buffer.from(readFileSync(path, 'utf8'), 'latin1');
	writeFileSync(path, saved);
	expect(isClassFile(path)).toBe(true);
	expect(() => new ClassFile(path)).toThrow(/:2: .*Save the file as UTF-8/);
	expect(readFileSync(path)).toEqual(saved);
});

it("doesn't advise an empty class if the class file can't be written", () => {
	mkdirSync(`${path}.new`);
	expect(() => new ClassFile(path)).toThrow(/Your class is still in that file.*move the file/);
});

it("grade says that the server's clock made a hand-in late, and tells merged hand-ins apart", async () => {
	const link = writePlan({ name: 'A', title: '1', lessons: ['first-swarm'], size: 100, due: 60_000 });
	room.setPlan(link);
	const received = [KEY, 'b'.repeat(32)].map((key, i) => {
		vi.advanceTimersByTime(60_000);
		room.saveWork(key, '', work('Ana'));
		const signature = { learner: { id: String(i), name: 'Ana' }, assignment: link, saved: new Date(i).toISOString() };
		room.saveHandIn(key, JSON.parse(signedFile({}, signature, {})));
		return dateOf(Date.now());
	});
	const live = readLiveClass(path);
	const decision = { label: 'Ana', made: 'merged' };
	room.saveEntries(live.reportsFor(live.current).map((file, i) => ({ key: String(i), of: reportKey(file), decision })));
	const { stdout } = await swarmlab('grade', path);
	expect(stdout).toContain(markTexts.findings.receivedLate(received[1]!));
	const [older, newer] = received.map((time) => `Ana's hand-in in the live class (${time})`);
	expect(stdout).toContain(`${older}: For Ana, what counts is ${newer}.`);
});

it("keeps a learner's last hand-in for each assignment, as it was sent", async () => {
	room.saveWork(KEY, '', work('Ana'));
	const long = 'x'.repeat(LIMITS.bytes);
	for (const [title, step] of [
		['1', 'a'],
		['1', long],
		['2', 'a'],
		['2', 'a']
	] as const) {
		room.setPlan(week(title));
		expect(await handIn(base, KEY, fileFor(title, step))).toBe(Date.now());
	}
	room.saveWork(KEY, '', work('Ana', { done: ['a'] }));
	expect(keptFiles()).toEqual([fileFor('1', long), fileFor('2')]);
	expect(readdirSync(`${path}.hand-ins`)).toHaveLength(2);
	writeFileSync(join(folder, 'other.json'), '{}');
	expect(room.file.handIns.read('../other')).toBe('');
});

it('keeps the last hand-in, and the three that claim the most in a lesson, also after a restart', () => {
	room.saveWork(KEY, '', work('Ana'));
	room.setPlan(week('1'));
	let count = 0;
	const send = (...done: string[]): string => {
		const attempts = done.length > 0 ? { one: [{ done, recording: { inputs: [[++count, 0, 'ls']] } }] } : {};
		const signature = { learner: { id: '1', name: 'Ana' }, assignment: week('1'), saved: new Date().toISOString() };
		const text = signedFile(work('Ana', { done }).lessons, signature, attempts as Attempts);
		vi.advanceTimersByTime(1000);
		new Classroom(new ClassFile(path), new Map()).saveHandIn(KEY, JSON.parse(text));
		return text;
	};
	const solved = send('a', 'b');
	expect([send(), solved]).toEqual(keptFiles());
	const less = send('a');
	// The server can't tell whether a replay will confirm these steps.
	const more = send('a', 'b', 'c');
	expect(keptFiles()).toEqual([more, less, solved]);
	expect([send(), more, less, solved]).toEqual(keptFiles());
	const again = send('a', 'b');
	expect(keptFiles()).toEqual([again, more, solved]);
	// The same recording in another file takes no further place.
	count--;
	const repeated = send('a', 'b');
	expect(keptFiles()).toEqual([repeated, more, solved]);
	expect(readdirSync(`${path}.hand-ins`)).toHaveLength(3);
});

it('refuses a request that is nested too deeply', async () => {
	room.saveWork(KEY, '', work('Ana'));
	const ask = (depth: number): Promise<unknown> =>
		status('help', KEY, { at: STEP, recording: { inputs: JSON.parse('['.repeat(depth) + ']'.repeat(depth)) } });
	expect([await ask(2), await ask(200)]).toEqual([200, 400]);
});

it("never confirms a hand-in that it hasn't saved", async () => {
	room.setPlan(week('1'));
	expect(await handIn(base, KEY, fileFor('1'))).toBe('refused');
	room.saveWork(KEY, '', work('Ana'));
	for (const body of [null, {}, JSON.parse(fileFor('1', 'a', 'Ben'))])
		expect(await status('hand-in', KEY, body)).toBe(400);
	expect(await handIn(base, KEY, fileFor('2'))).toBe('changed');
	expect(await handIn(base, KEY, fileFor('1', 'x'.repeat(LIMITS.handInBytes)))).toBe('large');
	vi.spyOn(process.stderr, 'write').mockReturnValue(true);
	writeFileSync(`${path}.hand-ins`, 'in the way');
	expect(await handIn(base, KEY, fileFor('1'))).toBe('unsaved');
	expect(keptFiles()).toEqual([]);
	const [seat] = room.file.seats.values();
	room.file.put({
		...seat!,
		seat: 'other',
		handIns: { earlier: { id: '0', savedAt: 0, bytes: LIMITS.allHandInBytes } }
	});
	expect(await handIn(base, KEY, fileFor('1'))).toBe('large');
});

it.each([1, 2, 3, 4, 5, 6])('opens a class of version %i', (version) => {
	const head = { swarmlab: 'class', version, id: 'abc', secret: 'secret', plan: week('1') };
	const seat = {
		seat: 'a',
		work: work('Ana', { done: ['a'] }),
		receipt: 'r',
		savedAt: 1,
		since: 1,
		...(version >= 2 && { handIns: { 'a\n1': { id: '0', savedAt: 1, bytes: 1 } } })
	};
	writeFileSync(path, `${JSON.stringify(head)}\n${JSON.stringify(seat)}\n`);
	const file = new ClassFile(path);
	expect([file.head, ...file.seats.values()]).toEqual([
		{ ...head, version: 7, ...(version < 5 && { upgradedAs: 'A' }) },
		seat
	]);
});

it("doesn't touch a class file that is corrupt, newer, of another type or in use", async () => {
	const head = readFileSync(path, 'utf8');
	for (const [text, message] of [
		[`${head}oops\n`, 'class.jsonl:2: this line is damaged'],
		[head.replace('"version":7', '"version":8'), 'newer version'],
		['My notes', "isn't the file of a class"]
	] as const) {
		writeFileSync(path, text);
		expect(await swarmlab('class', 'lessons/first-swarm', '--port', '0', '--file', path)).toMatchObject({
			code: 1,
			stderr: expect.stringContaining(message)
		});
		expect(readFileSync(path, 'utf8')).toBe(text);
	}
	writeFileSync(`${path}.lock`, String(process.ppid));
	expect(() => new ClassFile(path)).toThrow('another class is using');
});

it('learners are stuck after five minutes or ten commands, but not after a break', () => {
	const states = (): string[] => {
		const { changed, now } = room.results('');
		const [group] = groupByStep(changed, [{ id: 'one', title: '', steps: [{ id: 'a', title: '' }] }], now);
		return group!.people.map(({ name, state }) => `${name} ${state}`);
	};
	room.saveWork('a', '', work('Ana'));
	room.saveWork('b', '', work('Ben', { tries: { a: 10 } }));
	room.saveWork('c', '', work('Cleo', { done: ['a'] }));
	expect(states()).toEqual(['Ana working', 'Ben stuck', 'Cleo done']);
	vi.advanceTimersByTime(5 * 60_000);
	room.saveWork('a', '', work('Ana', { tries: { a: 1 } }));
	expect(states()).toEqual(['Ana stuck', 'Ben stuck', 'Cleo done']);
	expect(room.results('').away).toHaveLength(2);
	vi.advanceTimersByTime(60 * 60_000);
	room.news('a');
	expect(states()).toContain('Ana working');
});

it('groups stuck learners by their open goal, and keeps their time while they move from goal to goal', () => {
	const goals = { Ana: 0, Ben: 1, Cleo: 1, Dan: 'question', Eve: 'docker login -p secret' };
	for (const name of Object.keys(goals)) room.saveWork(name, '', { ...work(name), goal: 0 });
	vi.advanceTimersByTime(5 * 60_000);
	// Cleo has the step's tick, but has undone its second goal.
	for (const [name, goal] of Object.entries(goals))
		room.saveWork(name, '', { ...work(name, { done: name === 'Cleo' ? ['a'] : [] }), goal });
	const { changed, now } = room.results('');
	const [group] = groupByStep(changed, [{ id: 'one', title: '', steps: [{ id: 'a', title: '' }] }], now);
	expect(group!.stuck.map(({ goal, people }) => [goal, ...people.map(({ name }) => name)])).toEqual([
		[1, 'Ben', 'Cleo'],
		[0, 'Ana'],
		['question', 'Dan'],
		[undefined, 'Eve']
	]);
});

const helpFile = (typed: string): string => JSON.stringify({ at: STEP, recording: { inputs: [[0, 0, typed]] } });
const savedHelp = (): string[] =>
	readdirSync(`${path}.help`).map((name) => readFileSync(join(`${path}.help`, name), 'utf8'));
const openRequest = (): HelpRequest | undefined => [...new ClassFile(path).seats.values()][0]?.help;

async function ask(client: LearnerClient, file: string | null): Promise<HelpState | undefined> {
	client.setHelp(file);
	await client.tick();
	return client.help;
}

it('keeps one request for help from each learner, until they withdraw it or the teacher closes it', async () => {
	const client = new LearnerClient(base, KEY, () => work('Ana'));
	expect(await ask(client, helpFile('first'))).toBe('waiting');
	const first = openRequest()!;
	vi.advanceTimersByTime(60_000);
	await ask(client, helpFile('second'));
	expect(openRequest()).toMatchObject({ at: STEP, savedAt: first.savedAt });
	room.closeHelp(first.id);
	room.saveWork('other', '', work('Ben'));
	room.saveHelp('other', null);
	expect([room.news('other').hasAsked, room.news(KEY).hasAsked]).toEqual([false, true]);
	expect(savedHelp()).toEqual([helpFile('second')]);
	expect([await ask(client, null), openRequest(), savedHelp()]).toEqual([undefined, undefined, []]);

	await ask(client, helpFile('third'));
	vi.advanceTimersByTime(120_000);
	room.closeHelp(openRequest()!.id);
	expect(room.results('').away).toHaveLength(2);
	await client.tick();
	expect([client.help, openRequest(), savedHelp()]).toEqual([undefined, undefined, []]);
});

it("sends a request for help until it's saved, within the limits of hand-ins", async () => {
	expect(await status('help', KEY, JSON.parse(helpFile('')))).toBe(403);
	const client = new LearnerClient(base, KEY, () => work('Ana'));
	for (const file of ['{}', helpFile('').replace('"a"', '"z"')]) expect(await ask(client, file)).toBe('failed');
	expect([await ask(client, helpFile('x'.repeat(LIMITS.handInBytes))), client.failure]).toEqual(['large', undefined]);
	vi.spyOn(process.stderr, 'write').mockReturnValue(true);
	writeFileSync(`${path}.help`, 'in the way');
	expect([await ask(client, helpFile('ls')), openRequest()]).toEqual(['sending', undefined]);
	rmSync(`${path}.help`);
	vi.advanceTimersByTime(2000);
	await client.tick();
	expect([client.help, savedHelp()]).toEqual(['waiting', [helpFile('ls')]]);

	const [seat] = room.file.seats.values();
	room.file.put({ ...seat!, seat: 'other', help: { ...seat!.help!, bytes: LIMITS.allHandInBytes } });
	expect([await ask(client, helpFile('pwd')), savedHelp()]).toEqual(['large', [helpFile('ls')]]);
});

it("only listens beyond this computer with --lan, and prefers the room's network to Docker's", () => {
	const device = (address: string, internal = false) => [{ address, internal, family: 'IPv4' as const }];
	const interfaces = () => ({
		lo: device('127.0.0.1', true),
		docker0: device('172.17.0.1'),
		wlan0: device('192.168.1.20')
	});
	for (const name of ['', '192.168.1.20']) expect(chooseAddress(false, name, interfaces).host).toBe('127.0.0.1');
	expect(chooseAddress(true, '', interfaces)).toEqual({
		host: '0.0.0.0',
		name: '192.168.1.20',
		others: ['172.17.0.1']
	});
	expect(() => chooseAddress(true, '', () => ({}))).toThrow("isn't in a network");
	expect(() => chooseAddress(true, 'http://laptop', interfaces)).toThrow('--address needs');
});

it("two pages share the table through the class's file, and resend what it couldn't save", async () => {
	const { secret } = room.file.head;
	const client = new TeacherClient(base, secret);
	const [one, other] = [new SharedTable(() => {}), new SharedTable(() => {})];
	const expectEverywhere = async (entries: object[]): Promise<void> => {
		for (const table of [one, other, one]) await client.tick().then(() => table.sync(client));
		for (const own of [one.entries, other.entries, [...new ClassFile(path).entries.values()]])
			expect(own).toEqual(entries);
	};
	const names = { key: 'names', names: ['Ana'], numbers: ['0042'] };
	const removal = (isRemoved: boolean) => ({ key: 'decision a', of: 'a', decision: { isRemoved } });
	one.put([removal(true)]);
	other.put([names]);
	vi.spyOn(process.stderr, 'write').mockReturnValue(true);
	vi.spyOn(room.file, 'putEntry').mockImplementationOnce(() => {
		throw new Error('disk full');
	});
	expect(await one.sync(client)).toBe(false);
	await expectEverywhere([removal(true), names]);
	other.put([removal(false)]);
	await expectEverywhere([removal(false), names]);
	other.clear();
	for (const body of [
		{},
		[null],
		[{ key: 'a', report: {} }],
		[{ ...removal(true), decision: { corrections: { a: 1 } } }]
	])
		expect(await status('table', secret, body)).toBe(400);
	await expectEverywhere([names]);
});
