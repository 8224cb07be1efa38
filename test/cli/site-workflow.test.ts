import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { load } from 'js-yaml';
import { expect, it } from 'vitest';
import { hasOldNode, pagesWorkflow, updatedWorkflow } from '../../src/cli/site-workflow.ts';

/** The first version of each action that runs on Node.js 24. */
const OLDEST: Record<string, number> = {
	checkout: 5,
	'setup-node': 5,
	'configure-pages': 6,
	'upload-pages-artifact': 5,
	'deploy-pages': 5
};

it('no workflow uses an action that needs Node.js 20', () => {
	const ours = readdirSync('.github/workflows').map((name) => readFileSync(`.github/workflows/${name}`, 'utf8'));
	const used = [...[...ours, pagesWorkflow([])].join('').matchAll(/uses: actions\/(.*)@v(\d+)/g)];
	expect(used.length).toBeGreaterThan(0);
	for (const [line, name, version] of used) expect(Number(version), line).toBeGreaterThanOrEqual(OLDEST[name!]!);
});

it('upgrades a workflow that lacks the repository', () => {
	const now = pagesWorkflow(['./lessons']);
	const old = now
		.replace(/ +- name: Say how[^]*?(?= {6}- name: Write)/, '')
		.replace(/ +SWARMLAB_REPOSITORY: .*\n/, '')
		.replace(/ --repository \S+/, '')
		.replace('node-version: 26', 'node-version: 24');
	expect(old).not.toMatch(/REPOSITORY|::error/);
	expect(updatedWorkflow(old, now)).toBe(now);
});

it('moves a workflow to Node.js 26, and notices an older version in an edited one', () => {
	const now = pagesWorkflow(['./lessons']);
	const withNode = (version: string): string => now.replace('node-version: 26', `node-version: ${version}`);
	expect(updatedWorkflow(withNode('24'), now)).toBe(now);
	const versions = ['22', "'24.x'", '26', '28', 'lts/*'];
	expect(versions.filter((version) => hasOldNode(withNode(version)))).toEqual(['22', "'24.x'"]);
});

interface Job {
	needs?: string | string[];
	if?: string;
	uses?: string;
	'runs-on'?: string;
	steps: { if?: string; run?: string; env?: Record<string, string> }[];
}
const jobsIn = (text: string): Record<string, Job> => (load(text) as { jobs: Record<string, Job> }).jobs;
const ourJobs = (name: string): Record<string, Job> => jobsIn(readFileSync(`.github/workflows/${name}`, 'utf8'));
const GITHUB = { GITHUB_SERVER_URL: 'https://github.com', GITHUB_REPOSITORY: 'ada/lab', GITHUB_RUN_ID: '7' };
const bash = (script: string, env: object = {}): string =>
	execFileSync('bash', ['-ec', script], { encoding: 'utf8', env: { ...process.env, ...GITHUB, ...env } });

it(
	'both workflows for Pages pass on their repository, and link to its settings if Pages is off',
	{ tags: 'gnu' },
	() => {
		const [ours, authors] = [ourJobs('pages.yml'), jobsIn(pagesWorkflow([]))].map(({ build }) =>
			build!.steps.filter(({ run }) => run).map((step) => (step.if ? step : { env: step.env }))
		) as [Job['steps'], Job['steps']];
		expect(authors).toEqual(ours);
		expect(ours.at(-1)!.env!['SWARMLAB_REPOSITORY']).toContain('${{ github.repository }}/tree/');
		expect(bash(ours[0]!.run!)).toMatch(/^::error .*https:\/\/github.com\/ada\/lab\/settings\/pages/);
	}
);

it('"Pages" can be run by hand outside a fork', () => {
	expect(ourJobs('pages.yml')['build']!.if).toMatch(/^github.event_name == 'workflow_dispatch' \|\|/);
});

it('a release only waits for jobs on Linux, and notes the result of the others once', { tags: 'gnu' }, () => {
	const release = ourJobs('release.yml');
	expect(release['package']!.needs).toBe('test');
	const { test: called, ...own } = ourJobs('full.yml');
	const { windows, ...shards } = ourJobs('test.yml');
	expect(called).toEqual({ uses: './.github/workflows/test.yml', with: { full: true } });
	expect(windows!.if).toBe('${{ !inputs.full }}');
	for (const job of Object.values({ ...own, ...shards })) expect(job['runs-on']).toMatch(/^ubuntu-/);
	expect(release['report']!.needs).toContain('other-systems');

	const gh = 'gh() { if [ "$2" = view ]; then echo "$NOTES"; else cat; fi; }';
	const noted = (NOTES: string, RESULT: string): string =>
		bash(`${gh}\n${release['report']!.steps[0]!.run!}`, { NOTES, RESULT });
	expect(noted(noted('Read this.\n\nChanges', 'did not all pass'), 'passed')).toBe(
		'Read this.\n\nChanges\n\nThe tests on macOS and Windows passed: https://github.com/ada/lab/actions/runs/7\n'
	);
});
