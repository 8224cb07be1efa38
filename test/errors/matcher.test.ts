import { expect, it } from 'vitest';
import { ErrorMatcher } from '../../src/core/lesson/errors/matcher.ts';
import { mayPrintErrors } from '../../src/core/lesson/errors/command-output.ts';
import { readErrors } from '../../src/site/errors/read-errors.ts';

const entries = readErrors('lessons', 'zh-CN');
const matcher = new ErrorMatcher(entries);
const first = (text: string): string | undefined => matcher.find(text)[0]?.entry.id;

it("finds every wording with somebody's own names, in a log line, and wrapped", () => {
	const cases = entries.flatMap(({ id, messages }) =>
		messages.flatMap((message) => {
			const own = message.replace(/<…>/g, 'some more words').replace(/<[^>]+>/g, 'reg.acme.io:5000/my-app_db');
			const logged = `Mar 3 10:00:01 vm-7 dockerd[81]: level=error msg=${JSON.stringify(own)} node.id=x7p`;
			return [own, logged, `$ ./deploy\r\n${own.replace(/(.{40,}?) /g, '$1\r\n')}`].map((text) => ({
				id,
				text,
				found: first(text)
			}));
		})
	);
	console.log(`${cases.length} texts for ${entries.length} entries`);
	expect(cases.length).toBeGreaterThan(400);
	expect(cases.filter(({ id, found }) => id !== found)).toEqual([]);
});

it.each([
	['context deadline exceeded', 'deadline-exceeded'],
	['this node is not a swarm manager', 'not-a-manager'],
	['no suitable node', 'constraints'],
	['could not find an available IP', 'no-available-ip'],
	['too few managers are online', 'no-leader'],
	['vxlan', 'leftover-overlay'],
	['法定人数', 'no-leader'],
	['部署时报错：update out of sequence，怎么办', 'out-of-sequence'],
	['_Error response from daemon: rpc error: code = 4 desc = context deadline exceeded_', 'deadline-exceeded'],
	['k2  \\_ a.1  acme/a  Pending 4 minutes ago  "no suitable node (insufficien…"', 'insufficient-resources'],
	['Pending  "no suitable node (scheduling …"', 'constraints'],
	['Pending  "no suitable node (host-mode p..."', 'host-port-in-use'],
	['Pending  "no suitable node (3 nodes not…"', 'constraints'],
	['Rejected  "invalid mount config for type…"', 'bind-source'],
	['Rejected  "invalid pool request: Pool ovâ€¦"', 'pool-overlaps'],
	['Failed  "starting container failed: oc…"', 'cannot-start-command'],
	['Failed  "starting container failed: No…"', 'start-failed'],
	['"docker swarm join" requires exactly 1 argument(s).', 'usage'],
	['Failed  "task: non-zero exit (137): do…"', 'unhealthy'],
	['Failed  "task: non-zero exit (143): do…"', 'unhealthy'],
	['Failed  "task: non-zero exit (137)"', 'exit-137'],
	['Failed  "task: non-zero exit (1)"', 'non-zero-exit'],
	['task: non-zero exit (1)...', 'non-zero-exit'],
	['a.1 "task: non-zero exit (1)"\nb.1 "task: non-zero exit (1)"', 'non-zero-exit'],
	[
		'no suitable node (scheduling constraints not satisfied on 3 nodes; unsupported platform on 1 node)',
		'unsupported-platform'
	],
	['no suitable node (scheduling constraints not satisfied on 2 nodes; host-mode port alr…', 'host-port-in-use'],
	['Ignoring unsupported options: build\n\nCreating service a_b\ninvalid reference format', 'image-reference'],
	['1/1: No such image: a:1\nupdate paused due to failure or early termination of task x1', 'no-such-image'],
	[
		'msg="agent: session failed" error="rpc error: code = Unknown desc = The swarm does not have a leader."',
		'no-leader'
	],
	['{"stderr": "Creating a\\nnetwork \\u0022a\\u0022 not found"}', 'network-not-found']
])('%j first finds %s', (text, id) => {
	expect(first(text)).toBe(id);
});

it('finds an error at the end of a long log', () => {
	expect(first(`${'GET /index.html 200\n'.repeat(20_000)}update out of sequence`)).toBe('out-of-sequence');
});

it.each([
	'',
	'…',
	'Error response from daemon: page not found',
	"TypeError: Cannot read properties of undefined (reading 'map')",
	'the network is slow and my page was not found'
])('%j finds nothing', (text) => {
	expect(matcher.find(text)).toEqual([]);
});

it.each(['docker swarm init', 'join token', 'rolling update', 'docker swarm leave --force', 'max_replicas_per_node'])(
	"%j isn't taken for an error, so lessons come first",
	(text) => {
		expect(matcher.find(text).filter(({ isQuoted }) => isQuoted)).toEqual([]);
	}
);

it('offers nothing for a part of a message, a file or a help screen', () => {
	expect(matcher.printedIn('"no suitable node (insufficien…"')).toBeUndefined();
	for (const line of ['cat docker-notes.txt', 'echo docker: no such image', 'docker swarm join --help', 'curl web'])
		expect(mayPrintErrors({ line, code: 0 }), line).toBe(false);
	expect(mayPrintErrors({ line: 'echo x | docker secret create a -', code: 1 })).toBe(true);
});
