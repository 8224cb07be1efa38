import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseCompose } from '../../../../src/core/docker/compose/load.ts';
import { applyEdits, type Edit } from '../../../../src/core/drill/patches/edits.ts';
import { DEFAULT_ERA } from '../../../../src/core/era/era.ts';
import { eraOf } from '../../../../src/core/era/eras.ts';
import { STACKS, stackText } from '../drilled.ts';

const ORDER: Edit = { keys: 'deploy.update_config.order', set: 'start-first', since: 4 };
const REPLICAS: Edit = { keys: 'deploy.replicas', set: 2 };
const LABEL: Edit = { keys: 'deploy.labels', add: ['a.b=true'] };

const textsAfter = (texts: string[], edit: Edit, service = 'web'): string[] | undefined =>
	applyEdits(
		texts.map((text) => ({ name: 'compose.yaml', text })),
		service,
		[edit]
	)?.map(({ text }) => text);

/** Each case has a title, an edit, and a diff of the file before and after that edit. */
const CASES: [string, Edit, string][] = [
	[
		'comments, quotes and indents',
		ORDER,
		`
-version: '3.3'  # old
+version: '3.4'  # old
 services:
     web:
         ports: [ "80:80" ]   # public
+        deploy:
+            update_config:
+                order: start-first
 
         # command: sh
     # The database
     db: {image: redis}`
	],
	[
		'a newer version',
		ORDER,
		`
 version: "3.10"
 services:
-  web: {image: nginx, deploy: {}, }
+  web: {image: nginx, deploy: {update_config: {order: start-first}}, }`
	],
	[
		'a key without a value',
		REPLICAS,
		`
 services:
   web:
-    deploy: # later
+    deploy: {replicas: 2} # later
     image: nginx`
	],
	[
		'a text block at the end',
		REPLICAS,
		`
 services:
   web:
     command: |
       # no comment
       sleep 1
+    deploy:
+      replicas: 2
 `
	],
	[
		'an empty key at the end',
		REPLICAS,
		`
 services:
   web:
     networks:
       back:
+    deploy:
+      replicas: 2
 # Networks
 networks: {back: }`
	],
	[
		'an alias',
		REPLICAS,
		`
 x-deploy: &usual {replicas: 1}
 services:
   web:
-    deploy: *usual # shared
+    deploy:
+      <<: *usual # shared
+      replicas: 2`
	],
	[
		'inherited keys',
		REPLICAS,
		`
 x-app: &app
   deploy: {labels: {"on": "yes", cpus: '0.50'}}
 services:
   web:
     <<: *app
+    deploy: {labels: {"on": "yes", cpus: '0.50'}, replicas: 2}`
	],
	[
		'inherited values that look like numbers',
		REPLICAS,
		`
 x-app: &app
   deploy:
     labels:
       at: 03:30 # at night
       channel: &id 123456789012345678
 services:
   web:
     <<: *app
+    deploy:
+      labels:
+        at: 03:30 # at night
+        channel: 123456789012345678
+      replicas: 2`
	],
	[
		'JSON',
		ORDER,
		`
 {
   "services": {
     "web": {
-      "image": "nginx"
+      "image": "nginx",
+      "deploy": {
+        "update_config": {
+          "order": "start-first"
+        }
+      }
     }
   }
 }`
	],
	[
		'a text block without a last line end',
		REPLICAS,
		`
 services:
   web:
+    deploy:
+      replicas: 2
     command: |
       sleep 1`
	],
	[
		'an anchor that another service uses',
		REPLICAS,
		`
 services:
   web:
-    deploy: &usual
-      replicas: 1 # enough
+    deploy:
+      <<: &usual
+        replicas: 1 # enough
+      replicas: 2
   cron:
     deploy: *usual`
	],
	[
		'a list',
		LABEL,
		`
 services:
   web:
     deploy:
       labels:
       - "c=d" # first
+      - a.b=true`
	],
	[
		'labels as a mapping',
		LABEL,
		`
 services:
   web:
     deploy:
       labels:
         c: d
+        a.b: "true"`
	]
];

test.each(CASES)('an edit keeps the rest of a file with %s', (_, edit, diff) => {
	for (const end of ['\n', '\r\n']) {
		const without = (mark: string): string =>
			diff
				.split('\n')
				.flatMap((line) => (line.startsWith(mark) ? [] : line.slice(1)))
				.join(end);
		expect(textsAfter([without('+')], edit)).toEqual([without('-')]);
		expect(textsAfter([without('-')], edit)).toEqual([without('-')]);
	}
});

test('a block scalar that is copied to the end of the file keeps its final newline', () => {
	const text = 'x-a: &a\n  deploy:\n    replicas: 1\n    labels:\n      a: |\n        b\nservices:\n  web:\n    <<: *a';
	expect(textsAfter([text], REPLICAS)![0]).toMatch(/replicas: 2\n.*\n +a: \|\n +b\n$/);
});

test("doesn't edit variables, or values that are shared with another service", () => {
	expect(textsAfter(['services: {web: {deploy: {replicas: "${N}"}}}'], REPLICAS)).toBeUndefined();
	const shared = 'services: {web: {deploy: {replicas: &n 1}}, db: {deploy: {replicas: *n}}}';
	expect(textsAfter([shared], REPLICAS)).toBeUndefined();
});

test('edits the file that has the key, and raises the version of every file', () => {
	const file = (minor: number, web: string): string => `version: "3.${minor}"\nservices: {web: {${web}}}`;
	expect(textsAfter([file(2, 'deploy: {}'), file(2, 'image: nginx')], ORDER)).toEqual([
		file(4, 'deploy: {update_config: {order: start-first}}'),
		file(4, 'image: nginx')
	]);
});

test("Docker's loader sees the new value, and no change in other services", () => {
	const servicesIn = (text: string): Record<string, object> =>
		parseCompose(text, eraOf(DEFAULT_ERA).capabilities.compose)['services'] as Record<string, object>;
	let count = 0;
	for (const text of readdirSync(STACKS)
		.filter((name) => /(repaired\.yaml|\.yml)$/.test(name))
		.map(stackText))
		for (const name of Object.keys(servicesIn(text))) {
			const { [name]: own, ...others } = servicesIn(textsAfter([text], ORDER, name)![0]!);
			expect(own).toMatchObject({ deploy: { update_config: { order: 'start-first' } } });
			expect(others).toEqual({ ...servicesIn(text), [name]: undefined });
			count++;
		}
	console.log(`${count} services edited`);
	expect(count).toBeGreaterThan(0);
});
