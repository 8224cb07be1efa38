// Runs the rolling updates from grid.ts on a real swarm, and saves their outcomes. The swarm needs the alpine image.
//   tsx test/core/swarm/update-grid/record.ts SOCKET-OF-A-MANAGER [NAME...]
// Without names, it runs the cases that haven't been recorded yet.
import { exec } from 'node:child_process';
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { get } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { Service } from '../../../../src/core/api/wire/service.ts';
import type { Task } from '../../../../src/core/api/wire/task.ts';
import {
	createCommand,
	GRID,
	hasEnded,
	isRunning,
	KEEP_HISTORY,
	resultOf,
	RECORDING,
	SETTLE_SECONDS,
	updateCommand,
	type Case
} from './grid.ts';

const AT_ONCE = 14;
const LIMIT_MS = 300_000;

const [socketPath, ...names] = process.argv.slice(2);
if (socketPath === undefined) throw new Error("Name the socket of a manager's engine.");

const run = (command: string): Promise<unknown> =>
	promisify(exec)(command, { env: { ...process.env, DOCKER_HOST: `unix://${socketPath}` } });
const ask = <T>(path: string): Promise<T> =>
	new Promise((resolve, reject) => {
		get({ socketPath, path }, (response) => resolve(json(response) as Promise<T>)).on('error', reject);
	});

async function until(what: string, isTrue: () => Promise<boolean>): Promise<void> {
	for (const from = Date.now(); !(await isTrue()); await sleep(2000))
		if (Date.now() - from > LIMIT_MS) throw new Error(`Gave up waiting for ${what}.`);
}

async function record(each: Case): Promise<void> {
	const { name, replicas } = each;
	const service = (): Promise<Service> => ask(`/services/${name}`);
	const tasks = (): Promise<Task[]> => ask(`/tasks?filters=${encodeURIComponent(JSON.stringify({ service: [name] }))}`);
	await run(createCommand(each));
	await until(`the tasks of ${name}`, async () => (await tasks()).filter(isRunning).length === replicas);
	const before = await tasks();
	await run(updateCommand(each));
	await until(`the update of ${name}`, async () => hasEnded(await service()));
	await sleep(SETTLE_SECONDS * 1000);
	const line = { ...each, ...resultOf(await service(), before, await tasks()) };
	appendFileSync(RECORDING, `${JSON.stringify(line)}\n`);
	await run(`docker service rm ${name}`);
}

const recorded = existsSync(RECORDING) ? readFileSync(RECORDING, 'utf8') : '';
const queue = GRID.filter(({ name }) => (names.length > 0 ? names.includes(name) : !recorded.includes(`"${name}"`)));
await run(KEEP_HISTORY);
await Promise.all(
	Array.from({ length: AT_ONCE }, async (_, worker) => {
		await sleep(worker * 2000);
		for (let next = queue.shift(); next; next = queue.shift()) await record(next);
	})
);
