import { expect, it, onTestFinished, vi } from 'vitest';
import { ResultReader } from '../../../../src/app/simulation/session/result-reader.ts';
import { Speech } from '../../../../src/app/ui/dom/speech.svelte.ts';
import { page as en } from '../../../../src/languages/en/page.ts';
import { localSource, openSession, TWO_MACHINES } from '../../embed/lab.ts';

/** Starts a swarm. `hear` types keys, and returns the paragraphs that the live region gets in the next seconds. */
async function listen() {
	const { session } = openSession(localSource());
	await session.start(TWO_MACHINES);
	// The simulation runs on a real interval, so only the reader's clock is faked.
	vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
	const speech = new Speech();
	const reader = new ResultReader(session, { t: en, language: 'en' }, speech, () => false);
	onTestFinished(() => {
		reader.stop();
		vi.useRealTimers();
	});
	async function hear(keys: string, seconds = 2): Promise<string[]> {
		const before = speech.paragraphs;
		const all = new Set(before);
		if (keys) session.input('boss', keys);
		for (let ms = 0; ms < seconds * 1000; ms += 34) {
			await new Promise((resolve) => {
				const frame = setInterval(() => resolve(clearInterval(frame)));
			});
			vi.advanceTimersByTime(34);
			for (const paragraph of speech.paragraphs) all.add(paragraph);
		}
		return [...all].slice(before.length).map(({ text }) => text);
	}
	await hear('');
	return { hear, speech };
}

const like = (...patterns: RegExp[]): unknown[] => patterns.map((pattern): unknown => expect.stringMatching(pattern));

it('reads each result in one paragraph, also if it repeats', async () => {
	const { hear, speech } = await listen();
	for (let i = 0; i < 2; i++) expect(await hear('seq 3\r')).toEqual(['boss: 1. 2. 3.']);
	expect(speech.paragraphs.map(({ region }) => region)).toEqual([0, 1]);
	expect(await hear('docker node ls\r')).toEqual(like(/^boss: ID, HOSTNAME.* \w{4}… \*, boss, Ready.* hand, Ready/));
	expect(await hear('docker swarm join-token -q worker\r')).toEqual(like(/^boss: SWMTKN-1-\w{4}…\.$/));
	expect(await hear('true\r')).toEqual([en.live.finished('boss')]);
	expect(await hear('echo a\recho b\r')).toEqual(['boss: a. boss: b.']);
	// The terminal is still showing the typed line when this command ends.
	expect(await hear(`echo c #${'x'.repeat(600)}\r`)).toEqual(['boss: c.']);
	expect(await hear('seq 99\r')).toEqual([`boss: 1. 2. 3. 4. 5. 6. …. 97. 98. 99. ${en.live.shortened(99)}`]);
});

it("reads errors once, including those of lines that the shell can't run", async () => {
	const { hear } = await listen();
	expect(await hear('nope\r')).toEqual(like(/^boss: .*nope: command not found\. .*exit code 127\.$/));
	expect(await hear('echo )\r')).toEqual(like(/^bash: syntax error near/));
});

it("reads a progress display's last state, and only then the lesson's reaction", async () => {
	const { hear, speech } = await listen();
	expect(await hear('docker service create --name web --replicas 3 nginx\r', 3)).toEqual([en.live.running('boss')]);
	speech.react('Goal reached');
	expect(await hear('', 25)).toEqual(
		like(/^boss: \w{4}…\. overall progress: 3 out of 3 tasks\. verify: Service \S+ converged\. Goal reached\.$/)
	);
});

it("reads an endless command's lines as they come, and doesn't let it silence the lesson", async () => {
	const { hear, speech } = await listen();
	const heard = await hear('i=0; while true; do echo $((++i)); sleep 1; done\r', 1);
	speech.react('Goal reached');
	heard.push(...(await hear('', 12)));
	expect(heard).toContain('Goal reached.');
	expect(heard.join().match(/\d+/g)!.slice(0, 10).join(' ')).toBe('1 2 3 4 5 6 7 8 9 10');
});

it("reads a program's question, but not the answer as it's typed", async () => {
	const { hear } = await listen();
	expect(await hear('read -p "Name: " name; echo "Hi $name"\r')).toEqual(['boss: Name:']);
	expect(await hear('Ann')).toEqual([]);
	expect(await hear('\r')).toEqual(['Hi Ann.']);
});
