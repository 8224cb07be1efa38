import { expect, test } from 'vitest';
import { runDrill } from '../../../../src/cli/drill/run.ts';
import { changesOf } from '../../../../src/core/drill/patches/diff.ts';
import { findingsOf, hasErrors, type Report } from '../../../../src/core/drill/report.ts';
import { drilled, orderOf, stackText } from '../drilled.ts';

const withPatches = (text: string): Report => drilled(text, { skipsPatches: false });
const stackOf = (...lines: string[]): string => `services:\n  app:\n${lines.map((line) => `    ${line}\n`).join('')}`;
const WEB = ['image: nginx:1.27', 'ports: ["80:80"]'];
const OWN = 'image: registry.example.com/shop:7';
const SLOW = 120_000;

const addedTo = (text: string, { patched }: Report): string =>
	changesOf([{ name: '', text }], patched?.sources ?? [{ name: '', text }], 0)
		.flatMap(({ hunks }) => hunks.flatMap(({ lines }) => lines.filter((line) => line.startsWith('+'))))
		.join('\n');

test.each([
	['stopsFirst', `version: "3.3"\n${stackOf(...WEB)}`, ['"3.4"', 'start-first', 'curl -f', 'rollback', 'replicas: 2']],
	['allAtOnce', stackOf(...WEB, 'deploy: {replicas: 2, update_config: {parallelism: 0}}'), ['parallelism: 1']],
	['proxyLags', stackText('behind-traefik.yaml'), ['traefik.swarm.lbswarm=true']],
	['updateWaits', stackText('update-stuck.yaml'), ['order: stop-first']],
	['noRollback', stackOf(OWN), ['failure_action: rollback']],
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
])(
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
	['a task that may be meant to end', stackOf(OWN, 'deploy: {restart_policy: {condition: on-failure}}'), /./],
	['a server that migrates first', stackOf(OWN, 'command: sh -c "./migrate && ./serve"'), /./],
	['an accepted finding', stackOf(OWN, 'x-swarmlab: {accept: [bad-release-stays]}'), /./],
	["somebody's own image", stackOf(OWN, 'ports: ["80:80"]'), /healthcheck|replicas/],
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

test(
	'several threads give the same report as one',
	async () => {
		const services = Array.from({ length: 10 }, (_, i) => `  app${i}: {image: "example.com/app:\${TAG}"}\n`);
		const order = orderOf(`services:\n${services.join('')}`, { variable: () => 'seven' });
		const here = new Set<string>();
		const shared = await runDrill(
			order,
			({ test: { type, service } }) => {
				// Gives the other thread the time to start.
				if (type === 'update' && here.size === 1) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20_000);
				here.add(`${type} ${service}`);
			},
			2
		);
		console.log(
			`${shared.runs.length} tests; the main thread ${here.has('update app9') ? 'ran' : 'gave away'} the second batch`
		);
		expect(shared).toEqual(await runDrill(order, () => {}, 1));
	},
	2 * SLOW
);
