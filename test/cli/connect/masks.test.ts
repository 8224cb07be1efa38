import { expect, test } from 'vitest';
import { decodeMessage, type FromServer } from '../../../src/common/connect-protocol.ts';
import { Masks, withoutValues } from '../../../src/cli/connect/masks.ts';
import { redactArgv } from '../../../src/core/redaction/commands.ts';
import { KeepList, Redactor } from '../../../src/core/redaction/redactor.ts';
import { runToEnd } from '../../../src/cli/run-to-end.ts';
import { formedShape } from '../../../src/cli/script.ts';
import { isSameCommand } from '../../../src/core/lesson/script/same-command.ts';
import type { Lesson } from '../../../src/core/lesson/lesson-types.ts';
import type { SeenEvent } from '../../../src/core/view/cluster.ts';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';
import { readLessons } from '../../../src/site/read-lessons.ts';

const cluster = formedShape('1m1w');
const world = new World({ version: RECORDING_VERSION, seed: 1, era: '28.2', cluster, lesson: '', inputs: [], end: 0 });
runToEnd(world, 'mgr1', 'docker swarm update --autolock; docker service create -q --name web nginx:1.27');
const store = world.view.bestStore()!;
const swarm = store.swarm!;
const container = [...store.tasks.values()][0]!.containerId.slice(0, 12);

/** Returns an event as the page receives it, after masking. */
function told<T extends object>(event: T, keep = new KeepList(), lesson?: Lesson): T {
	const message: FromServer = { type: 'frame', now: 0, events: [event as SeenEvent] };
	return (decodeMessage(new Masks(world.view, keep).line(message, lesson)) as { events: T[] }).events[0]!;
}

test('the page can type secrets without ever receiving them', () => {
	for (const keep of [new KeepList(), new KeepList([], true)]) {
		const shown = told(swarm, keep);
		expect(shown.workerToken).toBe('SWMTKN-1-•••-worker');
		for (const name of ['workerToken', 'managerToken', 'unlockKey'] as const) {
			expect(shown[name]).toContain('•••');
			expect(new Masks(world.view, keep).unmasked(`echo ${shown[name]}`)).toBe(`echo ${swarm[name]}`);
			expect(told({ line: `echo ${swarm[name]}` }, keep).line).toBe('echo •••');
		}
	}
});

test.each([
	['printf s3cret | docker secret create db -', 'printf ••• | docker secret create db -'],
	["echo 'a|b;s3cret' | sudo docker secret create db -", 'echo ••• | sudo docker secret create db -'],
	['docker secret create db - <<< s3cret', 'docker secret create db - <<< •••'],
	['docker login -u me -p s3cret', 'docker login -u ••• -p •••'],
	['docker login --password=1234 web', 'docker login --password=••• •••'],
	[
		'docker service create -e DB_PASS="s3 cret" -e PORT=80 mysql',
		'docker service create -e DB_PASS=••• -e PORT=80 mysql'
	],
	['docker run -it redis redis-cli -a redis ping', 'docker run -it redis redis-cli -a ••• ping'],
	["echo 'never closed; ls", 'echo •••'],
	[
		"docker run -e 'DB_PASS: s3cret' -l 'key s3cret==' -e HOME mysql",
		'docker run -e DB_PASS:••• -l key:•••=••• -e HOME mysql'
	],
	[
		'docker service create --network name=back,driver-opt=key=s3cret --secret db=s3cret -p s3cret mysql',
		'docker service create --network name=back,driver-opt=••• --secret db=••• -p ••• mysql'
	],
	['docker service update --image me:s3cret@hub.example/api web', 'docker service update --image ••• web'],
	['docker service create --secret source=db,target=/etc/db,mode=0400 -p published=53,target=53 nginx'],
	["docker service update --constraint-add 'node.role == worker' --placement-pref-add spread=node.labels.zone web"],
	['docker swarm init --advertise-addr 10.0.0.1:2377 --listen-addr eth0'],
	['docker service scale web=5'],
	['docker service update --image nginx:1.28 --update-delay 1m30s -d web'],
	['docker service create --name api --replicas 3 -p 8080:80 shop/api:4'],
	['docker node update --availability drain wrk1 && docker node ls 2>&1'],
	['while true; do curl -fsS http://10.0.0.1:8080/; sleep 1; done']
])('the page repeats %s', (line, shown = line) => {
	expect(told({ line }).line).toBe(shown);
});

test('masking terminates on deeply nested commands', () => {
	const words = 'docker run a '.repeat(20_000).split(' ');
	const rule = new Redactor({ mask: '•••', keep: new KeepList(), names: new Set() });
	expect(redactArgv(words, rule)).toEqual(words.map(() => '•••'));
});

test('--keep shows the values that it names', () => {
	const line = 'docker run -e COLOR=blue -e DB_PASS=s3cret redis redis-server --dir here --requirepass s3cret';
	expect(told({ line }, new KeepList(['COLOR', 'dir'])).line).toBe(line.replaceAll('s3cret', '•••'));
	expect(told({ line }, new KeepList([], true)).line).toBe(line);
});

test("errors keep Docker's wording, but their quoted values are masked", () => {
	const task = [...store.tasks.values()][0]!;
	for (const err of [
		'task: non-zero exit (137): dockerexec: unhealthy container',
		'No such image: nginx:1.27',
		'no suitable node (scheduling constraints not satisfied on 3 nodes; 1 node not available for new tasks)'
	])
		expect(told({ ...task, err })).toEqual({ ...task, err });
	const err = 'failed to mount local volume: mount //nas/x:/data, data: password=s3cret: permission denied';
	expect(told({ ...task, err }).err).toBe('failed to mount local volume: •••: permission denied');
	expect(told({ ...task, err }, new KeepList(['web'])).err).toBe(err);
});

test('the page still recognises the commands of the open lesson', () => {
	let count = 0;
	for (const { lesson } of readLessons(['lessons/first-swarm', 'lessons/access-mesh', 'lessons/deep-dive-lock'])
		.lessons)
		for (const block of lesson.steps.flatMap(({ blocks }) => blocks)) {
			if (block.type !== 'command') continue;
			const { text } = block.command;
			const line = text
				.replace(/\{\{\w+-token\}\}/, swarm.workerToken)
				.replace(/\{\{(?:task|container) .*?\}\}/g, container);
			expect(isSameCommand(told({ line }, new KeepList(), lesson).line, text), text).toBe(true);
			count++;
		}
	console.log(`${count} commands`);
	expect(count).toBeGreaterThan(30);
});

test("a goal's message doesn't quote the value of a variable", () => {
	expect(withoutValues({ found: { kind: 'variable', service: 'db', name: 'PASSWORD', has: 's3cret' } })).toEqual({});
	const count = { found: { kind: 'replicas', service: 'db', has: 2 } } as const;
	expect(withoutValues(count)).toEqual(count);
	const falsePart = { kind: 'label', node: 'db', key: 'password', has: 's3cret' } as const;
	expect(withoutValues({ ...count, falsePart })).toEqual(count);
});

test("a goal's message doesn't quote an error, or a program that isn't Docker's", () => {
	const failed = (program: string) =>
		withoutValues({ found: { kind: 'failed', program, code: 1, error: 's3cret' } }).found;
	expect(failed('docker login')).toEqual({ kind: 'failed', program: 'docker login', code: 1 });
	expect([failed('s3cret'), failed('docker s3cret')]).toEqual(Array(2).fill({ kind: 'failed', code: 1 }));
});
