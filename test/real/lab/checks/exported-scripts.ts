// Runs exported scripts on real engines, and counts the goals that they reach there:
//   npm run lab -- test/real/lab/checks/exported-scripts.ts [LESSON…]
import { execFile, spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { checksOf, type Lesson } from '../../../../src/core/lesson/lesson-types.ts';
import { LessonRunner } from '../../../../src/core/lesson/run/runner.ts';
import { htmlToText } from '../../../../src/cli/lessons/lint.ts';
import { findLessons, readLesson } from '../../../../src/site/find-lessons.ts';
import { main } from '../../../../src/cli/main.ts';
import { connect, type RealSwarm } from '../../../../src/cli/real/connect.ts';
import { causeFault } from '../../../../src/cli/real/faults.ts';
import { Lab } from '../../../../src/cli/real/lab.ts';
import { prepare } from '../../../../src/cli/real/prepare.ts';
import { RealVisitors } from '../../../../src/cli/real/visitors.ts';
import { emulateMesh } from '../mesh.ts';

/** The default lessons. */
const LESSONS = ['lessons/deep-dive-services', 'lessons/deep-dive-lock'];
/** The delay before handling a script's command, so that the script's earlier output has time to arrive. */
const ARRIVAL_MS = 50;

/** Proxies a script's commands to the machines, so that the lesson's goals can observe them. */
class ScriptRun {
	commands = 0;
	/** The script's output so far. `read` is the offset up to which it has been parsed. */
	private printed = '';
	private read = 0;
	private readonly server: Server;

	constructor(
		private readonly lab: Lab,
		private readonly swarm: RealSwarm,
		private readonly runner: LessonRunner,
		private readonly folder: string
	) {
		this.server = createServer((request, response) => {
			let text = '';
			request.setEncoding('utf8').on('data', (part: string) => (text += part));
			request.on('end', () => {
				void this.answer(decodeURI(request.url!).slice(1), text).then(({ code, stdout }) =>
					response.end(`${code}\n${stdout}`)
				);
			});
		}).listen(join(folder, 'socket'));
	}

	async play(script: string): Promise<number> {
		const ask = (path: string, words: string): string => `#!/bin/bash
printf %s "${words}" | curl -s --unix-socket '${join(this.folder, 'socket')}' --data-binary @- "http://lab/${path}" |
	{ read -r code; cat; exit "$code"; }
`;
		const [run, faults] = [join(this.folder, 'run'), join(this.folder, 'faults')];
		writeFileSync(run, ask('$1', '$2'), { mode: 0o755 });
		writeFileSync(faults, ask('', '$*'), { mode: 0o755 });
		const child = spawn('bash', [script], {
			env: { ...process.env, RUN: run, FAULTS: faults, LIMIT: '180' },
			stdio: ['ignore', 'pipe', 'inherit']
		});
		child.stdout.setEncoding('utf8').on('data', (text: string) => {
			this.printed += text;
			process.stdout.write(text);
		});
		const code = await new Promise<number | null>((settle) => child.on('close', settle));
		await this.understand();
		this.server.close();
		return code ?? -1;
	}

	/** Runs one of the script's commands on `machine`, or injects a fault if `machine` is ''. */
	private async answer(machine: string, text: string): Promise<{ code: number; stdout: string }> {
		await sleep(ARRIVAL_MS);
		await this.understand();
		try {
			if (machine === '') {
				await causeFault(this.swarm, text, this.lab.fault);
				return { code: 0, stdout: '' };
			}
			// The script also polls while it waits. Only the commands that it echoes belong to the lesson.
			if (!this.printed.endsWith(`\n${machine}$ ${text}\n`)) return await this.ask(machine, text);
			this.commands++;
			// The script may have seen a change before our last poll did, and goals compare its time with the command's.
			await this.swarm.poll();
			const ended = await this.swarm.run(machine, text);
			process.stderr.write(ended.stderr);
			return ended;
		} catch (error) {
			return { code: 1, stdout: `${String(error)}\n` };
		}
	}

	private ask(machine: string, text: string): Promise<{ code: number; stdout: string }> {
		const [program, ...words] = this.lab.shell(machine, text).argv;
		return new Promise((settle) => {
			execFile(program!, words, { timeout: 60_000 }, (error, stdout) =>
				settle({ code: error ? Number(error.code) || 1 : 0, stdout })
			);
		});
	}

	/** Parses the script's new output for step headings and faults. */
	private async understand(): Promise<void> {
		const marks = /\n(?:== (.+)|# fault (kill task .+))\n/g;
		marks.lastIndex = this.read;
		for (let mark = marks.exec(this.printed); mark; mark = marks.exec(this.printed)) {
			this.read = marks.lastIndex;
			const [, step, fault] = mark;
			if (fault !== undefined) {
				this.swarm.emit({ type: 'fault', text: fault });
				continue;
			}
			// Poll once more before leaving the step. Goals that are still unmet then count as missed.
			await this.swarm.poll();
			this.runner.enter(this.runner.lesson.steps.findIndex(({ id }) => step!.startsWith(`${id}: `)));
		}
	}
}

/** Exports a lesson as a script, runs it on the real engines, and returns true if all goals were reached. */
async function play(path: string, lab: Lab): Promise<boolean> {
	const { files, course } = findLessons([path]);
	const lesson: Lesson = readLesson(files[0]!, course);
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-script-'));
	const script = join(folder, `${basename(path)}.sh`);
	if ((await main(['export', '--out', script, path])) !== 0) throw new Error(`${path} can't be exported`);
	const swarm = await connect(await lab.prepare(lesson.cluster), { shell: lab.shell });
	// A script has no visitors of its own.
	const visitors = new RealVisitors(swarm);
	try {
		await prepare(swarm, { ...lesson.cluster, formed: false }, true);
		const runner = new LessonRunner(swarm.sim, lesson, swarm.view, undefined, (order) => visitors.follow(order));
		runner.canBeCopied = false;
		const run = new ScriptRun(lab, swarm, runner, folder);
		const began = Date.now();
		const code = await run.play(script);
		const seconds = Math.round((Date.now() - began) / 1000);
		await swarm.poll();
		const left = [...swarm.view.machines.values()].filter((machine) => machine.swarm !== 'inactive');
		const goals = lesson.steps.flatMap((step, i) =>
			checksOf(step).map(({ goal }, n) => ({ step: step.id, goal, ...runner.state.steps[i]!.checks[n]! }))
		);
		const missing = goals.filter(({ passed }) => !passed);
		const lines = [
			`${lesson.id}: the script has reached ${goals.length - missing.length} of ${goals.length} goals on a fresh swarm (${run.commands} commands, ${seconds} s)`,
			...missing.map(({ step, goal, say }) => `  not reached: ${step}: ${htmlToText(goal)}. ${htmlToText(say)}`),
			...(code === 0 ? [] : [`  it ended with exit code ${code}`]),
			...left.map(({ name }) => `  ${name} is still in a swarm`)
		];
		console.log(`\n${lines.join('\n')}\n`);
		return lines.length === 1;
	} finally {
		visitors.follow({ type: 'off', site: undefined });
		swarm.close();
		rmSync(folder, { recursive: true, force: true });
	}
}

const [name = '', ...given] = process.argv.slice(2);
emulateMesh(join(process.env['LABDIR']!, name));
const results: boolean[] = [];
for (const path of given.length > 0 ? given : LESSONS) results.push(await play(path, new Lab(name)));
process.exit(results.every(Boolean) ? 0 : 1);
