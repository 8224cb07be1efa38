// Tests `swarmlab import` on a swarm of six real engines, by comparing Docker's output for the original and the copy:
//   npm run lab -- test/real/lab/checks/imported-swarm.ts
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readRecording } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { importSwarm } from '../../../../src/cli/import.ts';
import { connect } from '../../../../src/cli/real/connect.ts';
import { Lab } from '../../../../src/cli/real/lab.ts';
import { prepare } from '../../../../src/cli/real/prepare.ts';
import { runToEnd } from '../../../../src/cli/run-to-end.ts';
import { formedShape } from '../../../../src/cli/script.ts';

const SETUP = [
	'docker network create -d overlay back',
	'echo "color = blue" | docker config create look -',
	'echo "<key>s3cret</key>" | docker config create --label key=s3cret private -',
	'echo s3cret | docker secret create password -',
	'docker node update --label-add disk=ssd wrk1',
	'docker node update --availability drain mgr3',
	'docker service create -d --name web --replicas 4 -p 8080:80 --network back --config look httpd:2.2.31',
	"docker service create -d --name store --constraint 'node.labels.disk == ssd' --secret password -e DB_PASS=/s3cret httpd:2.2.32"
];
const QUESTIONS = [
	"docker node ls --format '{{.Hostname}} {{.Status}} {{.Availability}}'",
	"docker service ls --format '{{.Name}} {{.Mode}} {{.Replicas}} {{.Image}} {{.Ports}}'",
	"docker network ls --filter driver=overlay --format '{{.Name}} {{.Scope}}'",
	"docker config ls --format '{{.Name}}'",
	'docker config inspect look --format \'{{printf "%s" .Spec.Data}}\'',
	"docker secret ls --format '{{.Name}}'",
	"docker node inspect wrk1 --format '{{json .Spec.Labels}}'",
	"docker service inspect store --format '{{json .Spec.TaskTemplate.Placement.Constraints}}'",
	"docker service ps store --format '{{.Name}} {{.Node}} {{.DesiredState}}'"
];
const PATIENCE_MS = 120_000;

const lines = (text: string): string[] => text.split('\n').filter(Boolean).sort();

const lab = new Lab(process.argv[2] ?? '');
const shape = formedShape('3m3w');
const endpoints = await lab.prepare(shape);
const swarm = await connect(endpoints, { shell: lab.shell });
const folder = mkdtempSync(join(tmpdir(), 'swarmlab-import-'));
let failures = 0;
try {
	await prepare(swarm, shape, true);
	for (const command of SETUP) {
		const { code, stderr } = await swarm.run('mgr1', command);
		if (code !== 0) throw new Error(`${command}: ${stderr}`);
	}
	const until = Date.now() + PATIENCE_MS;
	const replicas = async (): Promise<string> =>
		(await swarm.run('mgr1', "docker service ls --format '{{.Replicas}}'")).stdout;
	while (!/^(4\/4\n1\/1|1\/1\n4\/4)\n$/.test(await replicas()) && Date.now() < until)
		await new Promise((resolve) => setTimeout(resolve, 500));

	const file = join(folder, 'swarm.json');
	await importSwarm(['--host', endpoints[0]!.host, '--out', file, '--keep', 'look']);
	const text = readFileSync(file, 'utf8');
	if (text.includes('s3cret')) throw new Error('the file has a password');
	const recording = readRecording(text);
	const world = new World(recording);
	world.sim.runUntil(recording.end);
	for (const question of QUESTIONS) {
		const real = lines((await swarm.run('mgr1', question)).stdout);
		const copied = lines(runToEnd(world, 'mgr1', question)?.stdout ?? '');
		const isSame = real.length > 0 && real.join('\n') === copied.join('\n');
		console.log(`${isSame ? 'same' : 'DIFFERENT'}: ${question}`);
		if (isSame) continue;
		failures++;
		console.log({ real, copied });
	}
	console.log(`${QUESTIONS.length - failures} of ${QUESTIONS.length} answers are the same`);
} finally {
	swarm.close();
	rmSync(folder, { recursive: true, force: true });
}
process.exit(failures === 0 ? 0 : 1);
