// Goes on teaching with the live classes of 1.5.0 and 1.7.0.
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { readHelpFile, writeHelpFile } from '../../../src/classroom/help-file.ts';
import { reportKey } from '../../../src/classroom/uploads/report-keys.ts';
import { handInReports } from '../../../src/classroom/uploads/seat-report.ts';
import { DAY_MS } from '../../../src/core/world/recording.ts';
import { classTexts as t } from '../../../src/languages/en/class.ts';
import { copyClass } from '../../stored/grading.ts';
import { Release } from '../../stored/releases.ts';
import { axe, shows, useSite } from '../support/site.ts';
import { waitForPage } from '../support/waits.ts';
import { trackWorkerCalls } from '../support/worker.ts';
import { openRoom, runLine, says, visit } from './room.ts';

const site = useSite().withoutMotion();
const RELEASE = new Release('1.7.0');

/** Stores an entry as 1.7.0 did, in the database that all classes shared. */
async function putInSharedDatabase(page: Page, entry: object): Promise<void> {
	await page.evaluate(
		(text) =>
			new Promise((resolve) => {
				const request = indexedDB.open('swarmlab.class', 1);
				request.onsuccess = () => {
					const transaction = request.result.transaction('table', 'readwrite');
					transaction.objectStore('table').put(JSON.parse(text));
					transaction.oncomplete = () => resolve(true);
				};
			}),
		JSON.stringify(entry)
	);
}

/** Adds days of a crash loop to a class's request for help. */
function lengthen(path: string, text: string, days: number): void {
	const request = readHelpFile(text);
	const { recording } = request;
	const data = '\x15docker service create -d --replicas 5 alpine false\r';
	const end = days * DAY_MS;
	const inputs = [
		...recording.inputs,
		...[recording.end, end].map((t) => ({ t, type: 'key' as const, machine: 'mgr1', data }))
	];
	writeFileSync(path, writeHelpFile({ ...request, recording: { ...recording, inputs, end } }));
}

it("old classes keep their marks, the browser's table, the projector and a request for help, whose replay has limits", async () => {
	const [first, second] = [copyClass(new Release('1.5.0')), copyClass(RELEASE)];
	const room = await openRoom(site, '--file', first);
	const computer = await room.computer();
	const teacher = await visit(computer, room.server.teacher);
	await says(teacher, 'tbody', t.marks.outOf(1.67, 20));
	rmSync(`${first}.hand-ins`, { recursive: true });
	await teacher.reload();
	await says(teacher, '.assignment', t.marks.findings.lost('swarmlab-class.jsonl.hand-ins'));
	await says(teacher, 'tbody', '? of 20');
	expect(await axe(teacher)).toEqual([]);

	const report = handInReports(RELEASE.read('hand-in/from-home.json'))[0]!;
	await putInSharedDatabase(teacher, { key: reportKey(report), report });
	await teacher.goto('about:blank');
	await room.server.stop();
	await room.restart('--file', second, '--name', 'Renamed');
	expect(RELEASE.read('class/swarmlab-class.jsonl')).toContain(room.server.secret);
	await teacher.goto(room.server.teacher);
	for (const name of ['Learner A', '学员乙'])
		await says(teacher, `tbody tr:has-text("${name}")`, t.marks.outOf(10, 30));
	await expect.poll(() => readFileSync(second, 'utf8')).toContain(report.checksum);

	const wall = await visit(computer, new URL(RELEASE.link('projector'), room.server.teacher).href);
	await says(wall, '.address', new URL(room.server.link).host);
	await wall.keyboard.press('End');
	await says(wall, '.address', 'swarmlab.example');
	for (const text of ['Learner A', 'Learner C', '学员乙', room.server.secret])
		expect(await wall.content()).not.toContain(text);
	await wall.close();

	const request = teacher.getByRole('link', { name: t.live.requests.open });
	const back = teacher.locator('#live').getByRole('link', { name: t.live.copy.back });
	await request.click();
	await says(teacher, '#live', t.live.copy.title('Learner A'));
	await waitForPage(teacher);
	await runLine(
		teacher,
		`echo "<$(cat ~/notes.txt), $(docker node ls --format '{{.Hostname}}'), $(history | grep -c 'token a[b]c')>"`
	);
	await shows(teacher, 'mgr1', '<my notes, mgr1, 1>');
	await back.click();

	// A long replay stops when the teacher leaves it, and one beyond the limit doesn't start.
	const path = join(`${second}.help`, readdirSync(`${second}.help`)[0]!);
	const original = readFileSync(path, 'utf8');
	await teacher.reload();
	const starts = await trackWorkerCalls(teacher, 'start');
	lengthen(path, original, 6);
	await request.click();
	await teacher.getByText('Replaying commands').first().waitFor();
	await back.click();
	await starts.settled();
	lengthen(path, original, 61);
	await request.click();
	await says(teacher, 'main', t.live.copy.failure.long);
});
