import { expect, test } from 'vitest';
import { reportText } from '../../src/cli/post/report-text.ts';
import { reportOn } from '../../src/cli/post/report.ts';
import { followSuggestions } from './post-suggestions.ts';

const fence = (text: string): string => `\`\`\`console\n${text}\n\`\`\`\n\n`;
const hint = (text: string): string => `<div data-swarmlab="${text}"></div>\n\n`;
const MANAGERS = hint('machines mgr1 mgr2 mgr3');
const STOP = 'mgr2$ systemctl stop docker\nmgr3$ systemctl stop docker';
const NO_LEADER =
	'mgr1$ docker node ls\nError response from daemon: rpc error: code = Unknown desc = The swarm does not have a leader.';

test.each(['', hint('fails')])('an error that comes too early gets a wait, and is no problem: %s', (mark) => {
	const post = MANAGERS + fence(STOP) + mark + fence(NO_LEADER) + fence(NO_LEADER.replace('node', 'service'));
	const report = reportOn('post.md', post);
	expect(report.problems).toEqual([]);
	expect(report.warnings.map(({ fix }) => fix?.hint)).toEqual(['setup: mgr1$ sleep 30', undefined]);
	expect(reportText(report)).toMatch(/no error +mgr1\$ docker node ls[^]*Warning: 2 errors in your post don't happen/);
	expect(followSuggestions('post.md', post).report).toMatchObject({ problems: [], warnings: [] });
});

test('inside a block, the wait is a command before the one that should fail', () => {
	const post = MANAGERS + fence(`mgr1$ docker node ls\n${STOP}\n${NO_LEADER}`);
	expect(reportOn('post.md', post).warnings).toMatchObject([
		{ line: 7, advice: expect.stringContaining('Add this command before it: sleep 30') as string }
	]);
});

test.each([
	[fence(NO_LEADER), 'your post shows: Error response from daemon'],
	[hint('fails') + fence('$ docker node ls'), 'marked with "fails"']
])("it says when waiting doesn't help: %s", (post, message) => {
	const [warning, ...others] = reportOn('post.md', post).warnings;
	expect([warning!.fix, others]).toEqual([undefined, []]);
	expect(warning!.message).toContain(message);
	expect(warning!.advice).toContain("Waiting doesn't cure this");
});

test.each([
	'$ docker node ls\nID  HOSTNAME  STATUS  ERROR',
	'$ docker run -d --name web nginx\n$ docker logs web\nError: connect ECONNREFUSED',
	'$ curl localhost:81 || true\ncurl: (7) Failed to connect to localhost port 81: Connection refused',
	'$ docker service ps web\nno such service: web'
])('there is no warning about %s', (block) => {
	expect(reportOn('post.md', fence(block)).warnings).toEqual([]);
});
