import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** A module that makes a process answer each message with its CPU time. */
const REPORTER = 'data:text/javascript,process.on("message",()=>process.send(process.cpuUsage()))';

/** Returns the CPU seconds that `swarmlab class` uses until it has served its first page. */
export async function classStartCost(...lessons: string[]): Promise<number> {
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-bench-'));
	const command = ['src/cli/swarmlab.mjs', 'class', ...lessons, '--port', '0', '--file', join(folder, 'class.jsonl')];
	const child = spawn(process.execPath, ['--import', REPORTER, ...command], {
		stdio: ['ignore', 'pipe', 'pipe', 'ipc']
	});
	const ended = once(child, 'close');
	try {
		const link = await new Promise<string>((resolve, reject) => {
			child.stderr!.on('data', (text) => reject(new Error(String(text))));
			child.stdout!.on('data', (text) => {
				const found = /http:\S+/.exec(String(text));
				if (found) resolve(found[0]);
			});
		});
		await (await fetch(link)).text();
		child.send('usage');
		const [{ user, system }] = (await once(child, 'message')) as [NodeJS.CpuUsage];
		return (user + system) / 1e6;
	} finally {
		child.kill('SIGKILL');
		await ended;
		rmSync(folder, { recursive: true });
	}
}
