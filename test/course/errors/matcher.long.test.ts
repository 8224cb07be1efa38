import { expect, it } from 'vitest';
import { ErrorMatcher } from '../../../src/core/lesson/errors/matcher.ts';
import { mayPrintErrors } from '../../../src/core/lesson/errors/command-output.ts';
import { tokenizeMessage, tokenizeText } from '../../../src/core/lesson/errors/tokenize.ts';
import { readErrors } from '../../../src/site/errors/read-errors.ts';
import { byTier } from '../../support/tiers.ts';

const entries = readErrors('lessons', 'zh-CN');
const matcher = new ErrorMatcher(entries);
const first = (text: string): string | undefined => matcher.find(text)[0]?.entry.id;
const withOwnNames = (message: string): string =>
	message.replace(/<…>/g, 'some more words').replace(/<[^>]+>/g, 'reg.acme.io:5000/my-app_db');
const inLog = (text: string): string =>
	`Mar 3 10:00:01 vm-7 dockerd[81]: level=error msg=${JSON.stringify(text)} node.id=x7p`;

/** The ways in which terminals, mail programs and chats join the rows of a wrapped line. */
const JOINS: readonly ((rows: string[]) => string)[] = [
	(rows) => rows.join('\n'),
	(rows) => rows.map((row) => row.trim()).join('\r\n'),
	(rows) => rows.join('   \r\n'),
	(rows) => rows.join('\n    '),
	(rows) => rows.join('\n> ')
];
const wrapped = (text: string, width: number, join = JOINS[0]!): string =>
	join(text.match(new RegExp(`.{1,${width}}`, 'g'))!);

it('finds every wording with other object names, inside a log line, and wrapped', () => {
	const cases = entries.flatMap(({ id, messages }) =>
		messages.flatMap((message) => {
			const own = withOwnNames(message);
			return [own, inLog(own), `$ ./deploy\r\n${own.replace(/(.{40,}?) /g, '$1\r\n')}`].map((text) => ({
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

it('finds every wording that a terminal has wrapped, at any column', () => {
	const widths = byTier(
		[7, 33, 80],
		Array.from({ length: 130 }, (_, i) => i + 3)
	);
	let count = 0;
	const missed = entries.flatMap(({ id, messages }) =>
		messages
			.map(withOwnNames)
			.flatMap((own) => [own, `Error response from daemon: ${own}`, inLog(own)])
			.flatMap((text) => widths.map((width) => wrapped(text, width, JOINS[count++ % JOINS.length])))
			.flatMap((text) => (first(text) === id ? [] : { id, text, found: first(text) }))
	);
	console.log(`${count} wrapped texts at ${widths.length} widths`);
	expect(missed).toEqual([]);
});

it.each([
	['Pending  "no suitable node (insufficien…"', 'insufficient-resources'],
	['Pending  "no suitable node (host-mode p..."', 'host-port-in-use'],
	['Failed  "task: non-zero exit (137)"', 'exit-137'],
	['{"stderr": "Creating a\\nnetwork \\u0022a\\u0022 not found"}', 'network-not-found'],
	['rpc error: code = Unknown desc = too few managers are online', 'no-leader']
])('%j finds %s wherever the line is wrapped', (text, id) => {
	for (let width = 1; width < text.length; width++) expect(first(wrapped(text, width)), `width ${width}`).toBe(id);
});

it('finds a wrapped message after a one-line field has turned its breaks into spaces', () => {
	expect(first('Error response from dae mon: update out of seq uence')).toBe('out-of-sequence');
});

it("doesn't join the lines of a command's own output, which is never wrapped", () => {
	expect(matcher.printedIn('update out of sequence')?.id).toBe('out-of-sequence');
	expect(matcher.printedIn('update out of seq\nuence')).toBeUndefined();
});

it.each(['\\', '<', ' ', '\n', 'ab\n', 'ab…', 'no ', '法 ', '&#1', 'rpc error: code = '])(
	'reads %j, repeated',
	(piece) => {
		const long = piece.repeat(200_000 / piece.length);
		expect(tokenizeText(`${long}: end`).at(-1)?.text).toBe('end');
		expect(tokenizeMessage(`${long}: end`).at(-1)?.text).toBe('end');
		expect(first(`${long} update out of sequence`)).toBe('out-of-sequence');
	}
);

it.each([
	['context deadline exceeded', 'deadline-exceeded'],
	['this node is not a swarm manager', 'not-a-manager'],
	['no suitable node', 'constraints'],
	['could not find an available IP', 'no-available-ip'],
	['too few managers are online', 'no-leader'],
	['curl localhost 卡住', 'localhost-hangs'],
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

it("finds curl's errors, but doesn't offer an entry for them in the terminal", () => {
	const refused = "curl: (7) Failed to connect to wrk1 port 8080 after 2 ms: Couldn't connect to server";
	expect(first(refused)).toBe('connection-refused');
	expect(matcher.printedIn(refused)).toBeUndefined();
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
	"%j isn't treated as an error, so lessons rank first",
	(text) => {
		expect(matcher.find(text).filter(({ isQuoted }) => isQuoted)).toEqual([]);
	}
);

it('offers nothing for a warning, which the search still finds', () => {
	const warning = 'Ignoring unsupported options: build\n\nCreating service shop_web';
	expect([matcher.printedIn(warning), first(warning)]).toEqual([undefined, 'ignored-options']);
});

it('offers nothing for a part of a message, a file or a help screen', () => {
	expect(matcher.printedIn('"no suitable node (insufficien…"')).toBeUndefined();
	for (const line of ['cat docker-notes.txt', 'echo docker: no such image', 'docker swarm join --help', 'curl web'])
		expect(mayPrintErrors({ line, code: 0 }), line).toBe(false);
	expect(mayPrintErrors({ line: 'echo x | docker secret create a -', code: 1 })).toBe(true);
});
