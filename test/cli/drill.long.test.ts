import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { swarmlab } from './swarmlab.ts';

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'swarmlab-drill-')));
afterAll(() => {
	vi.unstubAllEnvs();
	rmSync(folder, { recursive: true });
});

function saved(name: string, text: string): string {
	writeFileSync(join(folder, name), text);
	return join(folder, name);
}

test('--diff and --fix make the same change to two files, and a second run changes nothing', async () => {
	const write = (): string[] => [
		saved('a.yaml', 'services:\r\n  web:\r\n    image: nginx:1.28 # ours\r\n    ports: ["${PORT}:80"]\r\n'),
		saved('b.yaml', 'services:\n  web:\n    deploy:\n      update_config:\n        order: stop-first\n')
	];
	const paths = write();
	const texts = (): string[] => paths.map((path) => readFileSync(path, 'utf8'));
	const command = ['drill', ...paths, '--env-file', saved('prod.env', 'PORT=8123')];
	const { code, stdout, stderr } = await swarmlab(...command, '--diff');
	expect(code).toBe(1);
	expect(stderr).toMatch(/b\.yaml:5: error: .*\[update-drops-requests\]/);
	expect(stdout + stderr).not.toContain('8123');
	execFileSync('git', ['apply'], { cwd: folder, input: stdout, stdio: 'pipe' });
	const applied = texts();
	expect(applied[1]).toContain('failure_action: rollback');
	write();
	expect(await swarmlab(...command, '--fix')).toMatchObject({
		code: 0,
		stdout: expect.stringContaining('b.yaml:5: fixed:')
	});
	expect(texts()).toEqual(applied);
	expect(JSON.parse((await swarmlab(...command, '--fix', '--json')).stdout)).toMatchObject({ findings: [], fixed: [] });
	expect(texts()).toEqual(applied);
});

test('SARIF uses paths relative to the repository root, and omits accepted findings', async () => {
	vi.stubEnv('GITHUB_WORKSPACE', folder);
	const hints = '    x-swarmlab: {accept: {ignored-key: For Compose.}, jbo: true}';
	const path = saved(
		'my job.yaml',
		`services:\n  job:\n    image: hello-world\n    links: [job]\n    deploy: {mode: replicated-job}\n${hints}`
	);
	const { code, stdout } = await swarmlab('drill', path, '--sarif', '--fail-on', 'warning');
	expect(code).toBe(1);
	const [{ tool, results }] = JSON.parse(stdout).runs;
	const physicalLocation = { artifactLocation: { uri: 'my%20job.yaml' }, region: { startLine: 6 } };
	expect(results).toMatchObject([{ ruleId: 'invalid-hint', level: 'warning', locations: [{ physicalLocation }] }]);
	expect(tool.driver.rules[results[0].ruleIndex].id).toBe('invalid-hint');
	const json = await swarmlab('drill', path, '--json', '--fail-on', 'ignored-key');
	expect(json.code).toBe(0);
	expect(JSON.parse(json.stdout).accepted).toMatchObject([{ kind: 'ignored-key', line: 4, reason: 'For Compose.' }]);
});

test.for(['--verbose', '--json', '--sarif', '--diff'])(
	'%s shows nothing from --env-file or a Dockerfile',
	async (flag) => {
		saved('Dockerfile', 'FROM alpine\nENV KEY=qzjqzjenv\nHEALTHCHECK --interval=1s CMD qzjqzjcheck');
		const { stdout, stderr } = await swarmlab(
			'drill',
			saved('c.yaml', 'services:\n  a: {image: alpine}\n  b: {image: me/b, build: .}'),
			saved('d.yaml', 'services:\n  a: {command: ["${V}"], x-swarmlab: {starts: $V, accept: [$V]}}'),
			...['--env-file', saved('secret.env', 'V="qzjqzjvalue"'), '--cluster', '1m', flag]
		);
		expect(stdout + stderr).toMatch(/exec: .{1,3}\$\{V\}/);
		expect(stdout + stderr).not.toContain('qzj');
	}
);
