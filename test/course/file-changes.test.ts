// Tests applying a step's file change to a file that the learner has already edited.
import { expect, test } from 'vitest';
import { applyChange } from '../../src/core/lesson/files/apply-change.ts';
import type { ChangeResult } from '../../src/core/lesson/files/change.ts';
import { changeOf } from '../../src/core/lesson/files/describe-edit.ts';
import { readDiff } from '../../src/core/lesson/files/file-fences.ts';
import { findLineNumbers } from '../../src/core/lesson/files/find-lines.ts';

const PLACE = { machine: 'mgr1', path: '/root/compose.yaml' };
const FILE = `services:
  blog:
    image: wordpress:6
    ports:
      - "80:80"
    deploy:
      replicas: 2

  db:
    image: mysql:8.4
    deploy:
      replicas: 1
volumes:
  data:
`;
const SCALE = '   blog:\n     deploy:\n-      replicas: 2\n+      replicas: 5';
const PIN = '   db:\n     deploy:\n+      placement:\n+        constraints: [node.labels.db == true]';
const PORT = '     ports:\n       - "80:80"\n+      - "443:443"';
const UNPUBLISH = '   blog:\n-    ports:\n-      - "80:80"';
const PINNED = FILE.replace('      replicas: 1', '      placement:\n        constraints: [node.labels.db == true]\n$&');

function applied(diff: string, text: string | undefined): ChangeResult {
	const fail = (_: number, problem: string): never => {
		throw new Error(problem);
	};
	return applyChange(readDiff(PLACE, diff.split('\n'), 1, fail), text);
}
const wide = (text: string): string => text.replace(/^ +/gm, '$&$&');
const scaled = (text: string): string => text.replace('replicas: 2', 'replicas: 5');
const WITH_OWN = FILE.replace('    deploy:\n', '    # mine\n    deploy:  # also mine\n      labels:\n        a: b\n');

test.each<[string, string, string, string]>([
	['a value', SCALE, FILE, scaled(FILE)],
	['a block in the second service', PIN, FILE, PINNED],
	['other indentation', SCALE, wide(FILE), scaled(wide(FILE))],
	['a block with other indentation', PIN, wide(FILE), wide(PINNED).replace('    constraints', '  constraints')],
	["the learner's own lines and comments", SCALE, WITH_OWN, scaled(WITH_OWN)],
	['Windows line ends', SCALE, FILE.replaceAll('\n', '\r\n'), scaled(FILE).replaceAll('\n', '\r\n')],
	[
		'a list as far left as its key, with other quotes',
		PORT,
		FILE.replace('  - "80:80"', "- '80:80'"),
		FILE.replace('  - "80:80"', `- '80:80'\n    - "443:443"`)
	],
	['a removal', UNPUBLISH, FILE, FILE.replace('    ports:\n      - "80:80"\n', '')],
	['lines at the end', '+networks:\n+  back:', FILE.trimEnd(), `${FILE}networks:\n  back:\n`],
	[
		"a service after another one's whole block",
		'   db:\n+  cache:\n+    image: redis',
		FILE,
		FILE.replace('volumes:', '  cache:\n    image: redis\n$&')
	],
	['a new name for a block', '-  blog:\n+  web:', FILE, FILE.replace('blog', 'web')],
	['only the indentation', ' a:\n-b: 1\n+  b: 1', 'a:\nb: 1\n', 'a:\n  b: 1\n'],
	['a line above', '+name: x\n services:', FILE, `name: x\n${FILE}`],
	['a Dockerfile', ' FROM nginx\n+COPY . /srv', 'FROM nginx\nEXPOSE 80\n', 'FROM nginx\nCOPY . /srv\nEXPOSE 80\n'],
	[
		'what git diff prints',
		'diff --git a/x b/x\n--- a/x\n+++ b/x\n@@ -6,2 +6,2 @@ services:\n     deploy:\n-      replicas: 2\n+      replicas: 5',
		FILE,
		scaled(FILE)
	]
])('%s', (_, diff, before, after) => {
	expect(applied(diff, before)).toMatchObject({ is: 'new', text: after });
	expect(applied(diff, after).is).toBe('there');
});

test.each<[string, string, string | undefined, ChangeResult['is']]>([
	['no file', SCALE, undefined, 'no file'],
	['another value', SCALE, FILE.replace('replicas: 2', 'replicas: 3'), 'differs'],
	[
		'the same value only in another service',
		SCALE,
		FILE.replace('replicas: 2', 'replicas: 3').replace('replicas: 1', 'replicas: 2'),
		'differs'
	],
	['a missing block', SCALE.replace(/2$/m, '1'), FILE.replace('    deploy:\n      replicas: 2\n', ''), 'differs'],
	["the learner's own version of a new block", PIN, PINNED.replace('labels.db', 'labels.sql'), 'differs'],
	["the learner's comment on a removed line", SCALE, FILE.replace('replicas: 2', '$& # ask Ada'), 'differs'],
	[
		"the learner's lines in a removed block",
		UNPUBLISH,
		FILE.replace('      - "80:80"', '$&\n      - "81:80"'),
		'differs'
	],
	['a removed line with another value', '   blog:\n-    image: wordpress:5', FILE, 'differs'],
	['lines that are in two places', '     deploy:\n+      mode: replicated', FILE, 'ambiguous'],
	['one of two places', `${PIN}\n@@\n${SCALE}`, FILE.replace('replicas: 2', 'replicas: 3'), 'differs']
])('nothing is changed with %s', (_, diff, before, why) => {
	expect(applied(diff, before)).toEqual({ is: why });
});

test('a new file never replaces one with other content', () => {
	const change = { ...PLACE, lines: ['+a: 1'], isNew: true as const };
	const texts = [undefined, '', "# mine\na:  '1'\n", 'a: 2\n'];
	expect(texts.map((text) => applyChange(change, text).is)).toEqual(['new', 'new', 'there', 'exists']);
});

test('the editor gets the numbers of the changed lines', () => {
	expect(applied(`${SCALE}\n@@\n${PIN}`, FILE)).toMatchObject({ lines: [7, 12, 13] });
	expect(findLineNumbers(['db:', '  image: mysql:8.4'], wide(FILE))).toEqual([9, 10]);
	expect(findLineNumbers(['deploy:'], FILE)).toEqual([]);
});

test("a learner's edit is described with the blocks around it", () => {
	expect(changeOf({ ...PLACE, before: FILE, text: scaled(FILE) })?.lines).toEqual([' services:', ...SCALE.split('\n')]);
	for (const text of [PINNED, WITH_OWN.replace('  # also mine', ''), FILE.replace('  data:\n', '')])
		expect(applyChange(changeOf({ ...PLACE, before: FILE, text })!, FILE)).toMatchObject({ text });
});
