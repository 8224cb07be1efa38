// Runs scripts (docs/reference/scripts.md) in a lab, and records them. A script's folder decides which machines it gets.
//   RECDIR=test/real/recordings/pairs npm run lab -- test/real/lab/recorder/record.ts SCRIPT…
//   RECDIR=test/real/recordings/data-path npm run lab -- --vm test/real/lab/recorder/record.ts SCRIPT…
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Lab } from '../../../../src/cli/real/lab.ts';
import type { ShellResult } from '../../../../src/cli/real/shell.ts';
import { VmLab } from '../../../../src/cli/real/vm-lab.ts';
import { parseScript } from '../../../../src/cli/script.ts';
import { parseFault } from '../../../../src/core/world/fault.ts';
import { SCRIPT_SETS } from '../../replay/recorded-scripts.ts';

interface Recorder {
	run(machine: string, command: string, options: object): Promise<ShellResult>;
	event(what: string): void;
}

const { Lab: RecorderLab, Rec } = createRequire(import.meta.url)('./recorder.cjs') as {
	Lab: new (name: string) => object;
	Rec: new (lab: object, scenario: string) => Recorder;
};
const [name = '', ...scripts] = process.argv.slice(2);
const lab = new Lab(name).isEmulated ? new VmLab(name) : new Lab(name);
// The time limit is in the guest, because ending ssh doesn't end its command.
const OPTIONS = { proxy: false, http: false, shell: 'timeout 200 bash', timeout: 300_000 };

for (const script of scripts) {
	const { cluster } = SCRIPT_SETS[basename(dirname(script))]!;
	const machines = cluster.machines.map((machine) => machine.name);
	await lab.prepare(cluster);
	const recorder = new Rec(new RecorderLab(name), basename(script, '.txt'));
	const unrecorded = async (machine: string, command: string): Promise<string> =>
		(await recorder.run(machine, command, { ...OPTIONS, client: 'debian', norecord: true, quiet: true })).stdout.trim();
	const leader = machines[0]!;
	const client = /\d[\d.]+/.exec(await unrecorded(leader, 'docker -v'))![0];
	if (cluster.formed) {
		await unrecorded(leader, 'docker swarm init');
		for (const machine of cluster.machines.slice(1)) {
			const token = await unrecorded(leader, `docker swarm join-token -q ${machine.role}`);
			await unrecorded(machine.name, `docker swarm join --token ${token} ${leader}:2377`);
		}
	}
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
