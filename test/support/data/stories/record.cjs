// Runs a story on the lab's real engines, and records their output. See README.md.
const fs = require('node:fs');
const path = require('node:path');
const { Lab, Rec, sleep, converged, rmAll, formSwarm } = require('../../lab/recorder/recorder.cjs');

const [labName, file] = process.argv.slice(2);
if (!file) {
	console.error('Usage: node record.cjs LAB FILE.story');
	process.exit(2);
}
const lab = new Lab(labName);

const FAULTS = {
	'power off': (machine) => {
		lab.sh('linkdown', machine);
		lab.poweroff(machine);
	},
	'power on': (machine) => {
		lab.sh('linkup', machine);
		lab.boot(machine);
		lab.dstart(machine);
	},
	kill: (machine) => lab.dkill(machine),
	start: (machine) => lab.dstart(machine),
	stop: (machine) => lab.dterm(machine),
	restart: async (machine) => {
		await lab.gone(lab.dterm(machine), 30_000);
		lab.dstart(machine);
		await lab.dwait(machine);
	},
	'link down': (machine) => lab.sh('linkdown', machine),
	'link up': (machine) => lab.sh('linkup', machine)
};
const USE_BASH = '#!/bin/bash';
const FAULT_LINE = new RegExp(`^(${Object.keys(FAULTS).join('|')}) (\\w+)$`);

async function record() {
	const lines = fs.readFileSync(file, 'utf8').split(/\r?\n/);
	if (!(await formSwarm(lab))) throw new Error("The swarm didn't become ready.");
	const recorder = new Rec(lab, path.basename(file, '.story'));
	const inShell = (command) => (lines.includes(USE_BASH) ? `bash -c '${command.replaceAll("'", "'\\''")}'` : command);
	const run = (machine, command, options) => recorder.run(machine, inShell(command), { http: false, ...options });
	const background = [];
	let watcher;
	for (const line of lines) {
		if (!line.trim() || line.startsWith('#')) continue;
		let match;
		if ((match = /^(\w+)\$ (.*)$/.exec(line))) {
			await run(match[1], match[2]);
		} else if ((match = /^(\w+)& (\d+) (.*)$/.exec(line))) {
			background.push(run(match[1], match[3], { timeout: Number(match[2]) }));
			await sleep(300);
		} else if ((match = /^(\w+)< ("(?:[^"\\]|\\.)*") (.*)$/.exec(line))) {
			await run(match[1], match[3], { stdin: JSON.parse(match[2]) });
		} else if ((match = /^sleep ([\d.]+)$/.exec(line))) {
			await sleep(1000 * Number(match[1]));
		} else if ((match = /^wait (\S+) (\d+)$/.exec(line))) {
			if (!(await converged(lab, match[1], Number(match[2])))) console.log(`Timed out: ${line}`);
		} else if (line.startsWith('case: ')) {
			await watcher?.end();
			recorder.event(line);
			watcher = recorder.watch('mgr1', { every: 60, nodes: false, maxMs: 600_000 });
			await sleep(150);
		} else if (line === 'end') {
			await watcher?.end();
			watcher = undefined;
		} else if ((match = FAULT_LINE.exec(line))) {
			recorder.event(`fault: ${line}`);
			await FAULTS[match[1]](match[2]);
		} else if ((match = /^up (\w+)$/.exec(line))) {
			await lab.dwait(match[1]);
		} else throw new Error(`Unknown line: ${line}`);
	}
	await Promise.all(background);
	await watcher?.end();
	await rmAll(lab);
	console.log(`Wrote ${recorder.file}`);
}

record().catch((error) => {
	console.error(error);
	process.exit(1);
});
