import { expect, test } from 'vitest';
import { runDrill } from '../../../../src/cli/drill/run.ts';
import { emptySwarm, DEFAULT_DRILL_CLUSTER } from '../../../../src/core/drill/input.ts';
import { changesOf } from '../../../../src/core/drill/patches/diff.ts';
import { findingsOf, hasErrors, type Report } from '../../../../src/core/drill/report.ts';
import { numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { drilled, orderOf, stackText } from '../drilled.ts';

const withPatches = (text: string): Report => drilled(text, { skipsPatches: false });
const stackOf = (...lines: string[]): string => `services:\n  app:\n${lines.map((line) => `    ${line}\n`).join('')}`;
const WEB = ['image: nginx:1.27', 'ports: ["80:80"]'];
const OWN = 'image: registry.example.com/shop:7';
const CHECKED = [OWN, 'ports: ["80:80"]', 'healthcheck: {test: /probe, interval: 5s}'];
const SLOW = 120_000;

const addedTo = (text: string, { patched }: Report): string =>
	changesOf([{ name: '', text }], patched?.sources ?? [{ name: '', text }], 0)
		.flatMap(({ hunks }) => hunks.flatMap(({ lines }) => lines.filter((line) => line.startsWith('+'))))
		.join('\n');

const PATCHED: [cause: string, text: string, words: string[]][] = [
	['stopsFirst', `version: "3.3"\n${stackOf(...WEB)}`, ['"3.4"', 'start-first', 'curl -f', 'rollback', 'replicas: 2']],
	['allAtOnce', stackOf(...WEB, 'deploy: {replicas: 2, update_config: {parallelism: 0}}'), ['parallelism: 1']],
	['proxyLags', stackText('behind-traefik.yaml'), ['traefik.swarm.lbswarm=true']],
	['updateWaits', stackText('update-stuck.yaml'), ['order: stop-first']],
	['noRollback', stackOf(OWN, 'x-swarmlab: {rollback: true}'), ['failure_action: rollback']],
	['stopsFirst', stackOf(...CHECKED, 'x-swarmlab: {alone: false}'), ['start-first', 'replicas: 2']],
	['noCapability', stackOf(...WEB, 'cap_drop: [ALL]'), ['CHOWN', 'SETUID', 'start-first']],
	[
		'onWorker',
		stackOf(
			'image: crazymax/swarm-cronjob',
			'volumes: [/var/run/docker.sock:/var/run/docker.sock]',
			'deploy: {placement: {constraints: [node.role == worker]}}'
		),
		['[node.role == manager]']
	]
];

test.each(PATCHED)(
	'a patch removes %s, and a second drill has nothing to add',
	(cause, text, words) => {
		const report = withPatches(text);
		for (const word of words) expect(addedTo(text, report)).toContain(word);
		expect(report.patches.flatMap(({ proofs }) => proofs.map(({ finding }) => finding.cause))).toContain(cause);
		const again = withPatches(report.patched!.sources[0]!.text);
		expect(again.patches).toEqual([]);
		expect(findingsOf(again)).toEqual(report.patched!.findings);
		expect(hasErrors(findingsOf(again))).toBe(false);
	},
	SLOW
);

test.each([
	['a database', stackText('data-left-behind.yaml'), /./],
	['an image from before it had curl', stackOf('image: nginx:1.15', 'ports: ["80:80"]'), /healthcheck/],
	['a global service that writes files', stackOf(OWN, 'volumes: [/srv/git:/git]', 'deploy: {mode: global}'), /./],
	['a slim image, which has no curl', stackOf('image: nginx:1.27-alpine-slim', 'ports: ["80:80"]'), /curl/],
	['a scheduler', stackOf(OWN, 'command: celery beat'), /./],
	[
		'a task that may be meant to end',
		stackOf(OWN, 'deploy: {restart_policy: {condition: on-failure}}', 'x-swarmlab: {rollback: true}'),
		/./
	],
	['a server that migrates first', stackOf(OWN, 'command: sh -c "./migrate && ./serve"'), /./],
	['an accepted finding', stackOf(OWN, 'x-swarmlab: {rollback: true, accept: [bad-release-stays]}'), /./],
	["somebody's own image", stackOf(OWN, 'ports: ["80:80"]'), /./],
	[
		'an image that may overlap, but may have migrated its data',
		stackOf(...CHECKED, 'x-swarmlab: {alone: false}'),
		/rollback/
	],
	['a web server whose author rules out a rollback', stackOf(...WEB, 'x-swarmlab: {rollback: false}'), /rollback/],
	[
		'an error that would only become a warning',
		stackOf(OWN, 'ports: ["80:80"]', 'healthcheck: {test: "true", interval: 100ms}', 'x-swarmlab: {alone: false}'),
		/./
	],
	[
		'a service that has no room for a second task',
		stackOf(...WEB, 'deploy: {placement: {max_replicas_per_node: 1, constraints: [node.hostname == wrk1]}}'),
		/start-first|replicas: 2/
	]
])(
	'offers nothing risky for %s',
	(_, text, risky) => {
		const report = withPatches(text);
		expect(report.runs.flatMap(({ findings }) => findings)).not.toEqual([]);
		expect(addedTo(text, report)).not.toMatch(risky);
	},
	SLOW
);

test.for([
	['stopsFirst', 'overlap', stackOf(...CHECKED)],
	['noRollback', 'rollback version', `version: "3.3"\n${stackOf(OWN)}`],
	['allAtOnce', 'overlap', stackOf(...CHECKED, 'deploy: {replicas: 2, update_config: {parallelism: 0}}')],
	['stopsFirst', 'check', stackOf(OWN, 'ports: ["80:80"]', 'x-swarmlab: {alone: false}')],
	['noRollback', 'rollback', stackOf('image: nginx', 'build: .')],
	['noRollback', 'rollback', stackOf('image: nginx', 'command: sleep infinity')],
	['stopsFirst', 'data', stackOf(...CHECKED, 'volumes: [/srv/a:/data]', 'x-swarmlab: {alone: false}')],
	['stopsFirst', 'room', stackOf(...WEB, 'deploy: {resources: {reservations: {memory: 1G}}}')],
	['noRollback', 'byHand', stackOf('image: nginx', 'deploy: {update_config: {failure_action: "${ACTION:-pause}"}}')]
] as const)('the remedy for %s is a suggestion with the conditions: %s', ([cause, conditions, text]) => {
	const report = withPatches(text);
	expect(
		findingsOf(report)
			.find((found) => found.cause === cause)
			?.conditions?.join(' ')
	).toBe(conditions);
	expect(addedTo(text, report)).not.toMatch(cause === 'noRollback' ? /rollback/ : /start-first|replicas|parallelism/);
});

test.for([1, 2, 3])('a patched stack still works on a single node with max_replicas_per_node %i', (most) => {
	const text = stackOf(...WEB, `deploy: {placement: {max_replicas_per_node: ${most}}}`);
	const patched = withPatches(text).patched!.sources[0]!.text;
	expect([patched.includes('start-first'), patched.includes('replicas: 2')]).toEqual([most > 1, most > 2]);
	const swarm = emptySwarm('29', { ...DEFAULT_DRILL_CLUSTER, machines: numberedMachines(1, 0) });
	expect(
		findingsOf(drilled(patched, { swarm }))
			.map(({ kind }) => kind)
			.join()
	).not.toMatch(/stuck|never-starts|bad-release/);
});

test('several threads give the same report as one', { timeout: 2 * SLOW }, async () => {
	const services = Array.from({ length: 10 }, (_, i) => `  app${i}: {image: "example.com/app:\${TAG}"}\n`);
	const order = orderOf(`services:\n${services.join('')}`, { variable: () => 'seven' });
	const here = new Set<string>();
	const shared = await runDrill(
		order,
		({ test: { type, service } }) => {
			// Block the main thread once, so that the worker thread has time to start and take over some tests.
			if (type === 'update' && here.size === 1) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20_000);
			here.add(`${type} ${service}`);
		},
		2
	);
	console.log(
		`${shared.runs.length} tests; the main thread ${here.has('update app9') ? 'ran' : 'gave away'} the second batch`
	);
	expect(shared).toEqual(await runDrill(order, () => {}, 1));
});
