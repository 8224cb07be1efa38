import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { it } from 'vitest';
import { readHelpFile, writeHelpFile } from '../../../src/classroom/help-file.ts';
import { DAY_MS } from '../../../src/core/world/recording.ts';
import { classTexts as t } from '../../../src/languages/en/class.ts';
import { fixture } from '../../stored/fixtures-1.7.0.ts';
import { useSite } from '../support/site.ts';
import { trackWorkerCalls } from '../support/worker.ts';
import { openRoom, says } from './room.ts';

const site = useSite().withoutMotion();

it("a request's replay stops when the teacher leaves it, and one beyond the limit doesn't start", async () => {
	const room = await openRoom(site);
	const file = join(dirname(room.file), 'class/swarmlab-class.jsonl');
	await room.server.stop();
	cpSync(fixture('class-4'), dirname(file), { recursive: true });
	await room.restart('--file', file);
	const path = join(`${file}.help`, readdirSync(`${file}.help`)[0]!);
	const request = readHelpFile(readFileSync(path, 'utf8'));
	const teacher = await (await room.computer()).newPage();
	await teacher.goto(room.server.teacher);
	const starts = await trackWorkerCalls(teacher, 'start');

	const openAfterCrashLoop = async (days: number): Promise<void> => {
		const { recording } = request;
		const data = '\x15docker service create -d --replicas 5 alpine false\r';
		const end = days * DAY_MS;
		const inputs = [
			...recording.inputs,
			...[recording.end, end].map((t) => ({ t, type: 'key' as const, machine: 'mgr1', data }))
		];
		writeFileSync(path, writeHelpFile({ ...request, recording: { ...recording, inputs, end } }));
		await teacher.getByRole('link', { name: t.live.requests.open }).click();
	};
	await openAfterCrashLoop(6);
	await teacher.getByText('Replaying commands').first().waitFor();
	await teacher.locator('#live').getByRole('link', { name: t.live.copy.back }).click();
	await starts.settled();
	await openAfterCrashLoop(61);
	await says(teacher, 'main', t.live.copy.failure.long);
});
