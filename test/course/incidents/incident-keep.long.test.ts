// Tests an incident's `keep` setting, which lists what a fix must preserve, and the feedback that fixes get.
import { expect, test } from 'vitest';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { testLesson } from '../../../src/cli/lessons/test.ts';
import { editionOf, restoreLesson } from '../../../src/core/grading/edition.ts';
import { variantOf } from '../../../src/core/lesson/incident/variant.ts';
import type { Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';

const fence = (name: string, ...lines: string[]): string => ['```' + name, ...lines, '```\n'].join('\n');
const UPDATE = 'docker service update -d web';
const FIX = `${UPDATE} --publish-add 80:80`;
const SOURCE = [
	'---\nformat: 1\ntitle: Down\nsummary: It is down.\nsource: https://example.org\ndifficulty: 1',
	'cluster: { managers: 1, workers: 0 }\n---\n## Down {#incident}\nIt is down.\n',
	fence(
		'history',
		'mgr1$ echo one > notes; docker secret create key notes; docker config create page notes',
		'mgr1$ docker network create -d overlay --internal back; docker node update --label-add disk=ssd mgr1',
		"mgr1$ docker run --rm -v uploads:/a -v spare:/b nginx:alpine sh -c 'echo a > /a/a; echo b > /b/b'",
		'mgr1$ docker run -d --name cache --restart always -v cache:/data redis:alpine --appendonly yes',
		'mgr1$ docker service create -q --name web -p 80:80 --secret key --network back --limit-memory 1G --mount src=uploads,dst=/up nginx:alpine',
		'mgr1$ docker exec cache redis-cli set a 1'
	),
	fence('visitors', '80 --every 2s'),
	fence('symptom', 'that: visitors.failing'),
	fence(
		'keep',
		'goal: Nothing is lost',
		'objects: [{ service: web, visited: true }, container: cache, data: web, data: cache, volume: spare,',
		'  file: notes, secret: key, config: page, network: back, node: mgr1]'
	),
	fence('check', 'goal: It survives', 'test: |', '  # reboot', 'that: test.served > 0 && !visitors.failing'),
	fence('remark', 'id: open', 'when: size(services.web.ports) > 1', 'say: Another port is open.'),
	'## Closed {#closed}\nThe port was closed.\n',
	fence('cause', 'spoilers: [port]'),
	fence('history', `mgr1$ ${UPDATE} --publish-rm 80`, '# wait 10s'),
	fence('solution remark=open remark=no-limit', `mgr1$ ${FIX} --publish-add 81:80 --limit-memory 0`)
].join('\n');

const read = (source = SOURCE): Lesson => parseLesson(source, 'down', 'en', 'en.md', { chapter: '' });
// Round-trip the lesson through its stored form (an edition), as grading does.
const lesson = variantOf(restoreLesson(editionOf(read()), { ...read(), steps: [] }), 1);

function outcomeOf(text: string): string {
	const play = new LessonPlay(lesson);
	play.begin();
	const [played] = play.attempt({ actions: [{ type: 'command', node: 'mgr1', text: `${FIX} && ${text}` }] });
	expect(played!.result).toMatchObject({ code: 0 });
	const { isFixed, loss, passed } = play.testFix();
	return isFixed ? 'fixed' : `${passed}: ${loss?.kind} ${loss?.how}`;
}

test.each([
	[`${UPDATE} --args 'sleep infinity'`, '0: service program'],
	[`docker pull httpd && docker tag httpd nginx:mine && ${UPDATE} --image nginx:mine`, '0: service program'],
	[`${UPDATE} --replicas 0`, '0: service stopped'],
	['docker service rm web && docker run -d --name web nginx:alpine', '0: service gone'],
	[`${UPDATE} --publish-rm 80 && docker service create -d -p 80:80 nginx:alpine`, '0: service bypassed'],
	['docker update --restart no cache', '1: container stopped'],
	[`${UPDATE} --mount-add src=empty,dst=/up`, '0: data data'],
	['docker exec cache redis-cli set a 2', '0: data data'],
	['docker volume rm spare && docker volume create spare', '0: volume content'],
	['echo two > notes', '0: file content'],
	[`echo x | docker secret create x - && ${UPDATE} --secret-rm key --secret-add src=x,target=key`, '0: secret unused'],
	['docker config rm page && echo x | docker config create page -', '0: config content'],
	[`docker network create -d overlay open && ${UPDATE} --network-rm back --network-add open`, '0: network changed'],
	['docker node update --label-rm disk mgr1', '0: node changed'],
	[`${UPDATE} --image nginx:1.28-alpine --args "sh -c 'sleep 1; nginx -g \\"daemon off;\\"'"`, 'fixed'],
	[`cp -a /var/lib/docker/volumes/uploads/_data /up && ${UPDATE} --mount-add type=bind,src=/up,dst=/up`, 'fixed'],
	['docker config rm page && docker config create other notes && echo two >> notes', 'fixed'],
	['visitors off && visitors 99', 'fixed']
])('%s → %s', (text, outcome) => {
	expect(outcomeOf(text)).toBe(outcome);
});

test('lesson test compares the remarks, and finds objects that were never there', () => {
	const source = SOURCE.replace(' remark=open', '').replace('secret: key', 'secret: kye');
	expect(testLesson(read(source), { seeds: 1 }).problems.filter((one) => one.includes('variant 1'))).toEqual([
		expect.stringContaining('`secret: kye`, which is missing'),
		expect.stringContaining('gets `remark=no-limit remark=open`, but its fence has `remark=no-limit`')
	]);
});

test.each([
	['volume: spare', 'disk: spare', 'each object needs a kind and a name'],
	['visited: true', 'replicas: many', '`replicas` must be a number'],
	['visited: true', 'exact: true', 'exact'],
	['# reboot', '# reboot wrk9', "there's no machine `wrk9`"]
])('reports an error if %j is replaced with %j', (from, to, message) => {
	expect(() => read(SOURCE.replace(from, to))).toThrow(message);
});
