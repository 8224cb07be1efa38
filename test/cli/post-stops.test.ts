import { expect, test } from 'vitest';
import { reportText } from '../../src/cli/post/report-text.ts';
import { reportOn } from '../../src/cli/post/report.ts';
import { followSuggestions } from './post-suggestions.ts';

const fence = (text: string): string => `\`\`\`sh\n${text}\n\`\`\`\n\n`;
const MACHINES = '<div data-swarmlab="machines alpha beta gamma"></div>\n\n';
const post = (lead: string, code: string): string => `${MACHINES}${lead}\n\n${fence(code)}${fence('docker node ls')}`;

test.each([
	['Now shut down gamma:', 'sudo poweroff'],
	['Log in to gamma and stop Docker:', 'sudo systemctl stop docker.socket docker'],
	['The manager is alpha. Switch `gamma` off, and watch the manager:', 'shutdown -h now'],
	['关闭 gamma：', 'sudo poweroff'],
	['Next:', '# stop gamma\nservice docker stop']
])('asks for the hint below %s', (lead, code) => {
	const first = reportOn('a.md', post(lead, code));
	expect(first.problems).toMatchObject([{ fix: { hint: 'on gamma' } }]);
	expect(first.nodes.map(({ state }) => state)).toEqual(['ready', 'ready', 'ready']);
	expect(reportText(first)).not.toContain('"on alpha"');
	expect(followSuggestions('a.md', post(lead, code)).report).toMatchObject({ problems: [], warnings: [] });
});

test('asks once for each stop', () => {
	const both = `${post('Shut down gamma:', 'sudo poweroff')}Shut down beta:\n\n${fence('sudo poweroff')}`;
	expect(reportOn('a.md', both).problems.map(({ fix }) => fix?.hint)).toEqual(['on gamma', 'on beta']);
});

test.each([
	['Shut down one of the workers:', 'sudo poweroff'],
	['Shut down beta or gamma:', 'sudo poweroff'],
	['Shut down gamma, and look:', 'sudo poweroff\ndocker service ls']
])("doesn't pick a machine below %s", (lead, code) => {
	const [problem, ...others] = reportOn('a.md', post(lead, code)).problems;
	expect([problem!.fix, others]).toEqual([undefined, []]);
	expect(problem!.advice).toContain('a hint such as "on ');
});

test.each([
	['On gamma, stop Docker:', 0],
	['Stop Docker on the manager:', 0],
	['Stop alpha:', 0],
	['Stop Docker:', 1],
	['While gamma has the task, stop Docker on alpha:', 1]
])('runs the stop below %s', (lead, warnings) => {
	const report = reportOn('a.md', post(lead, 'systemctl stop docker\nsystemctl start docker'));
	expect([report.problems, report.warnings.length]).toEqual([[], warnings]);
	expect(reportText(report).includes('the machine is a guess for 1 command')).toBe(warnings > 0);
});
