import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { createWorld } from '../../src/cli/create-world.ts';
import { swarmlab } from './swarmlab.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-drill-'));
afterAll(() => rmSync(folder, { recursive: true }));

function saved(name: string, content: string | Buffer): string {
	writeFileSync(join(folder, name), content);
	return join(folder, name);
}

const STUCK = 'test/support/data/drill/update-stuck.yaml';

test('findings name their file and line, and --fail-on makes a warning fail the run', async () => {
	const { code, stdout } = await swarmlab(
		'drill',
		STUCK,
		'--fail-on',
		'error,update-stuck',
		'--verbose',
		'--no-patches'
	);
	expect(code).toBe(1);
	expect(stdout).toMatch(/^Passed +Deployed the stack: Both tasks were running after \d+ s\.\nWarning +Updated `web`/m);
	expect(stdout).toMatch(new RegExp(`^${STUCK}:15: warning: The update of \`web\` got stuck.*\\[update-stuck\\]\n`));
	expect(stdout).toMatch(/The drill ran 4 tests and found 0 errors and 1 warning\.\n$/);
});

test("--cluster affects the drill's result", async () => {
	const { code, stdout } = await swarmlab('drill', STUCK, '--cluster', '1m1w', '--json', '--no-patches');
	expect(code).toBe(1);
	expect(JSON.parse(stdout).findings).toEqual([
		{
			kind: 'never-starts',
			level: 'error',
			service: 'web',
			file: STUCK,
			line: 13,
			message: expect.stringContaining('Only 1 of the 2 tasks of `web` started.')
		}
	]);
});

test('warnings exit with 0, and stack files saved on Windows load along with the files they reference', async () => {
	saved('job.env', 'CODE=0\r\n');
	const lines = ['\ufeffservices:', '  job:', '    image: alpine', '    restart: always', '    env_file: job.env'];
	const text = [...lines, '    command: sh -c "exit $${CODE:-1}"', '    deploy: {mode: replicated-job}'].join('\r\n');
	const { code, stdout } = await swarmlab('drill', saved('windows.yaml', Buffer.from(text, 'utf16le')), '--json');
	expect(JSON.parse(stdout)).toMatchObject({ findings: [{ kind: 'ignored-key', line: 4 }], assumptions: [] });
	expect(code).toBe(0);
});

test("--from deploys over a saved swarm's existing stack, and reports what's missing from that swarm", async () => {
	const world = createWorld({ cluster: '1m2w' });
	world.run('docker node update --label-add tier=web wrk2');
	world.run('docker service create -q --name shop_web --label com.docker.stack.namespace=shop -p 80:80 nginx');
	const from = saved('swarm.json', JSON.stringify(world.recording()));
	const stack = saved(
		'shop.yaml',
		`services:
  web:
    image: nginx
    ports: ["80:80"]
    secrets: [key]
    deploy:
      placement:
        constraints: [node.labels.tier == web]
secrets:
  key: {external: true}
`
	);
	const { stdout } = await swarmlab('drill', stack, '--from', from, '--verbose', '--no-patches');
	expect(stdout).toMatch(/^Passed +Deployed the stack/m);
	expect(stdout).toContain('shop.yaml:5: warning: Your swarm has no secret `key`.');
	expect(stdout).toContain('shop.yaml:8: warning: `web` is down for as long as wrk2 is off.');
	const beside = await swarmlab('drill', stack, '--from', from, '--name', 'other');
	expect(beside.stdout).toMatch(/shop\.yaml:4: error: The swarm refused the stack.*port '80' is already in use/);
});

test.for([
	[[], 'name one stack file'],
	[[STUCK, `./${STUCK}`], 'Name each stack file once'],
	[['-', '--fix'], "--fix can't change standard input"],
	[[STUCK, '--fix', '--no-patches'], 'either --no-patches or --fix'],
	[[STUCK, '--json', '--sarif'], 'either --json or --sarif'],
	[[STUCK, '--fail-on', 'errors'], 'Use error, warning, never, or a list'],
	[[STUCK, '--fail-on', 'never,error'], "can't be combined"],
	[[STUCK, '--env-file', 'nosuch.env'], "can't read nosuch.env"],
	[['nosuch.yaml'], "can't read nosuch.yaml: no such file"],
	[[STUCK, '--cluster', 'big'], "isn't a cluster size"],
	[[STUCK, '--from', 'package.json'], "isn't a Swarmlab recording"],
	[[STUCK, '--from', 'x', '--cluster', '1m'], 'Use --from without it'],
	[[STUCK, '--era', '1.12.3'], 'a version of Docker that knows stacks'],
	[[STUCK, '--fast'], 'unknown option --fast']
] as const)('%j is bad usage', async ([words, message]) => {
	expect(await swarmlab('drill', ...words)).toEqual({ code: 2, stdout: '', stderr: expect.stringContaining(message) });
});
