// Tests `swarmlab connect` on six real engines while services change and a node is lost. Builds the diagrams' text
// alternatives without a browser, and compares them with Docker's output:
//   npm run lab -- test/real/lab/checks/connect-page.ts
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { ClusterView } from '../../../../src/core/view/cluster.ts';
import { replicasView } from '../../../../src/core/view/replicas/replicas.ts';
import { reviveView } from '../../../../src/core/view/revive.ts';
import { replicasText } from '../../../../src/languages/narration/replicas-text.ts';
import { showSwarm } from '../../../../src/cli/connect/command.ts';
import { connect } from '../../../../src/cli/real/connect.ts';
import { Lab } from '../../../../src/cli/real/lab.ts';
import { prepare } from '../../../../src/cli/real/prepare.ts';
import { formedShape } from '../../../../src/cli/script.ts';
import { TestTab } from '../../../cli/connect/page.ts';
import { loadLanguages } from '../../../../src/languages/all.ts';

const PATIENCE_MS = 120_000;

await loadLanguages();
const lab = new Lab(process.argv[2] ?? '');
const shape = formedShape('3m3w');
const endpoints = await lab.prepare(shape);
const swarm = await connect(endpoints, { shell: lab.shell });
await prepare(swarm, shape, true);

type Rows = string[][];

async function docker(command: string): Promise<Rows> {
	const { stdout } = await swarm.run('mgr1', command);
	const lines = stdout.trim().split('\n').filter(Boolean);
	return lines.map((line) => line.split('|'));
}

/** Rebuilds the cluster from a tab's messages: the initial state, followed by the updates. */
function clusterOf(tab: TestTab): ClusterView {
	const from = tab.heard.findLastIndex(({ type }) => type === 'whole');
	const whole = tab.heard[from];
	if (whole?.type !== 'whole') throw new Error('the page has heard nothing');
	const cluster = reviveView(structuredClone(whole.view));
	for (const message of tab.heard.slice(from))
		if (message.type === 'frame') for (const event of message.events) cluster.apply(event);
	return cluster;
}

/** Returns a table from the Replicas diagram's text alternative. */
function table(tab: TestTab, caption: string): Rows {
	const { tables } = replicasText(
		replicasView(clusterOf(tab), () => 'worker'),
		'en'
	);
	return tables.find((one) => one.caption === caption)?.rows.map(({ cells }) => cells) ?? [];
}

async function compareNodes(tab: TestTab): Promise<[Rows, Rows]> {
	const listed = await docker(
		"docker node ls --format '{{.Hostname}}|{{.Status}}|{{.ManagerStatus}}|{{.Availability}}'"
	);
	const said = listed.map(([name = '', ...words]) => [
		name,
		words.filter((word) => !/^(Active)?$/.test(word)).join(', ')
	]);
	return [
		said.sort(),
		table(tab, 'Nodes')
			.map((cells) => cells.slice(0, 2))
			.sort()
	];
}

async function compareTasks(tab: TestTab): Promise<[Rows, Rows]> {
	const listed = await docker(
		"docker service ps web --format '{{.Name}}|{{.Node}}|{{.CurrentState}}|{{.DesiredState}}'"
	);
	const said = listed.map(([name = '', node = '', state = '', desired = '']) => [
		name.replace(/^\W+/, ''),
		node,
		state.split(' ')[0]!,
		desired
	]);
	const shown = table(tab, 'Tasks').map(([name = '', ...cells]) => [name.split(' ')[0]!, ...cells.slice(0, 3)]);
	return [said.sort(), shown.sort()];
}

let failures = 0;

/** Retries a comparison until the page and Docker agree, because both take a while to settle. */
async function expectSame(what: string, compare: () => Promise<[Rows, Rows]>): Promise<void> {
	const until = Date.now() + PATIENCE_MS;
	let [said, shown] = await compare();
	while (!isDeepStrictEqual(said, shown) && Date.now() < until) {
		await sleep(500);
		[said, shown] = await compare();
	}
	const isSame = isDeepStrictEqual(said, shown);
	console.log(`${isSame ? 'same' : 'DIFFERENT'}: ${what} (${said.length} rows)`);
	if (isSame) return;
	failures++;
	console.log({ docker: said, page: shown });
}

const page = await showSwarm(endpoints, {
	port: 0,
	lessons: ['lessons/deep-dive-scale'],
	connect: { shell: lab.shell }
});
const tab = new TestTab(page.address, 'a');
try {
	while (!tab.last('whole')) await sleep(50);
	await expectSame('docker node ls', () => compareNodes(tab));
	/** Each step has a line to type into the page's terminal, and Docker's output once that line has taken effect. */
	const steps: [what: string, line: string, begun: string][] = [
		['created', 'docker service create -d --name web --replicas 4 -p 8080:80 httpd:2.2.31', '/4 httpd:2.2.31'],
		['scaled', 'docker service scale -d web=7', '/7 httpd:2.2.31'],
		['updated', 'docker service update -d --image httpd:2.2.32 --update-parallelism 2 web', '/7 httpd:2.2.32']
	];
	for (const [what, line, begun] of steps) {
		await tab.type('mgr1', `${line}\r`);
		const [replicas = '', image = ''] = begun.split(' ');
		const until = Date.now() + PATIENCE_MS;
		const hasBegun = async (): Promise<boolean> =>
			(await docker("docker service ls --format '{{.Replicas}}|{{.Image}}'")).some(
				([count = '', of = '']) => count.endsWith(replicas) && of.startsWith(image)
			);
		while (!(await hasBegun()) && Date.now() < until) await sleep(200);
		await expectSame(`docker service ps, ${what}`, () => compareTasks(tab));
		if (what === 'updated') {
			while (!(await docker("docker service inspect -f '{{.UpdateStatus.State}}' web")).flat().includes('completed'))
				await sleep(500);
			await expectSame('docker service ps, after the update', () => compareTasks(tab));
		}
	}
	await lab.fault({ type: 'power off', machine: 'wrk2' }, 'power off wrk2');
	while (!(await docker("docker node ls --format '{{.Status}}'")).flat().includes('Down')) await sleep(500);
	await expectSame('docker node ls, a lost worker', () => compareNodes(tab));
	await expectSame('docker service ps, a lost worker', () => compareTasks(tab));
} finally {
	tab.close();
	page.close();
	swarm.close();
}
process.exit(failures === 0 ? 0 : 1);
