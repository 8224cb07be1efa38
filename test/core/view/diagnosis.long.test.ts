// Tests what "Why?" says about a cluster.
import { expect, test } from 'vitest';
import { TerminalPlay } from '../../../src/cli/lessons/curious/terminal-play.ts';
import type { Action } from '../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { whatIsWrong } from '../../../src/core/view/diagnosis/diagnose.ts';
import { diagnosis as en } from '../../../src/languages/en/diagnosis.ts';
import { problemText } from '../../../src/languages/narration/problem-text.ts';
import { diagnosis as zh } from '../../../src/languages/zh-CN/diagnosis.ts';

const SOURCE = '---\nformat: 1\ntitle: T\nsummary: S\nsource: S\ncluster: { managers: 3, workers: 2 }\n---\n## A {#a}\n';
const lesson = parseLesson(SOURCE, 'own', 'en', 'own.md', { chapter: '' });

const DB = 'docker service create -d --name db --constraint node.hostname==wrk1 redis';
const WEB = 'docker service create -d --name web -p 80:80 nginx';
const PAIR = [
	'docker network create -d overlay front; docker network create -d overlay back',
	'docker service create -d --name app --network front --constraint node.hostname==mgr1 alpine sleep 1d',
	'docker service create -d --name cache --network back redis'
];
const inApp = (line: string): string => `docker exec $(docker ps -qf name=app) ${line}`;
const drain = (node: string): string => `docker node update --availability drain ${node}`;
const update = (rest: string): string => `docker service update -d ${rest}`;

test.each<[string, string[]]>([
	['a working service', [WEB, 'curl 127.0.0.1']],
	['a drained node that nothing needs', [DB, drain('wrk2')]],
	['two drained nodes, one of them needed', [DB, drain('wrk1'), drain('wrk2')]],
	['a repaired drain', [DB, drain('wrk1'), 'docker node update --availability active wrk1']],
	[
		'a removed label',
		[
			'docker node update --label-add ssd=yes wrk1',
			'docker service create -d --name db --constraint node.labels.ssd==yes redis',
			'docker node update --label-rm ssd wrk1'
		]
	],
	['a machine without power', [DB, 'fault power off wrk1']],
	['a rebooting machine', ['ssh wrk1 reboot']],
	['a lost quorum', ['fault stop mgr2', 'fault pause mgr3']],
	['a partition', [DB, "fault partition 'wrk1 | mgr1'"]],
	['a blocked port', [`${WEB}; ${update('--constraint-add node.hostname==wrk1 web')}`, 'fault block wrk1 4789', 'curl -m 2 127.0.0.1']],
	['a reservation, and then more replicas', [WEB, update('--reserve-memory 900G web'), update('--replicas 2 web')]],
	['a global service that fits nowhere', ['docker service create -d --name all --mode global --constraint node.role==boss nginx']],
	['a crash, and then another update', [WEB, update('--entrypoint false web'), update('--force web')]],
	['a missing password', ['docker service create -d --name db postgres', 'sleep 20']],
	['a mistyped image', ['docker service create -d --name web nginx:lates']],
	['a request to no replicas', [WEB, update('--replicas 0 web'), 'curl 127.0.0.1']],
	['a request to a closed port', [WEB, update('--publish-rm 80 web'), 'curl 127.0.0.1']],
	['swapped ports', ['docker service create -d --name web -p 80:8080 nginx', 'curl 127.0.0.1']],
	['visitors of a removed service', [WEB, 'visitors 80', 'docker service rm web']],
	['ping across networks', [...PAIR, inApp('ping -c1 cache')]],
	['nslookup of a mistyped name', [...PAIR, inApp('nslookup cahce')]],
	['a repaired network', [...PAIR, inApp('ping -c1 cache'), update('--network-add front cache')]],
	[
		'a service that has left a network',
		[...PAIR, update('--network-add front cache'), update('--network-rm front cache'), inApp('ping -c1 cache')]
	]
])('%s', (_, lines) => {
	const play = TerminalPlay.at(lesson, 0);
	const wait: Action = { type: 'wait', ms: 25_000 };
	play.type(lines.flatMap((text): Action[] => [{ type: 'command', node: 'mgr1', text }, wait]));
	const problems = whatIsWrong(play.world.view, play.facts.events);
	expect(problems.flatMap((one) => [problemText(one, en), problemText(one, zh)])).toMatchSnapshot();
});
