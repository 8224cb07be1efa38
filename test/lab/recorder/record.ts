// Runs scripts (docs/reference/scripts.md) in the emulated lab, and records them:
//   RECDIR=test/recordings/data-path npm run lab -- --vm test/lab/recorder/record.ts SCRIPT…
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ShellResult } from '../../../src/cli/real/shell.ts';
import { VmLab } from '../../../src/cli/real/vm-lab.ts';
import { parseScript } from '../../../src/cli/script.ts';
import { parseFault } from '../../../src/core/world/fault.ts';
import { RECORDED_CLUSTER } from '../../harness/replay/data-path.ts';

interface Recorder {
	run(machine: string, command: string, options: object): Promise<ShellResult>;
	event(what: string): void;
}

const { Lab, Rec } = createRequire(import.meta.url)('./recorder.cjs') as {
	Lab: new (name: string) => object;
	Rec: new (lab: object, scenario: string) => Recorder;
};
const [name = '', ...scripts] = process.argv.slice(2);
const lab = new VmLab(name);
const machines = RECORDED_CLUSTER.machines.map((machine) => machine.name);
// The time limit is in the guest, because ending ssh doesn't end its command.
const OPTIONS = { proxy: false, http: false, shell: 'timeout 200 bash', timeout: 300_000 };

for (const script of scripts) {
	await lab.prepare(RECORDED_CLUSTER);
	const recorder = new Rec(new Lab(name), basename(script, '.txt'));
	const version = await recorder.run(machines[0]!, 'docker -v', { ...OPTIONS, norecord: true, quiet: true });
	const client = /\d[\d.]+/.exec(version.stdout)![0];
	for (const step of parseScript(readFileSync(script, 'utf8'))) {
		if (step.type === 'command') {
			const { stdout, stderr } = await recorder.run(step.node, step.text, { ...OPTIONS, client });
			process.stdout.write(stdout + stderr);
			continue;
		}
		recorder.event(step.source);
		if (step.type === 'fault') await lab.fault(parseFault(step.text, machines, ''), step.text);
		else if (step.type === 'wait' && step.until === undefined) await sleep(step.ms);
		else throw new Error(`${script}:${step.line}: only commands, # fault and # wait can be recorded`);
	}
}
