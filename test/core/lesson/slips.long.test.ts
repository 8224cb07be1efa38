// Tests the slips that the engine recognises in lessons that have no notes.
import { describe, expect, it } from 'vitest';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { wordObservation } from '../../../src/core/lesson/explain/observation.ts';
import type { Slip } from '../../../src/core/lesson/explain/slip.ts';
import { namesMistake } from '../../../src/core/lesson/guide/ranking.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { observations as english } from '../../../src/languages/en/observations.ts';
import { observations as chinese } from '../../../src/languages/zh-CN/observations.ts';

interface Task {
	cards: string[];
	that: string;
	/** Commands that run in an earlier step. */
	earlier?: string[];
	/** The fence that has the commands. With `solution`, the step is a puzzle. */
	fence?: string;
	/** The commands of a `solution alt`. */
	alternative?: string[];
	goal?: string;
	era?: string;
	cluster?: string;
}

const fence = (name: string, ...lines: string[]): string => ['```' + name, ...lines, '```'].join('\n');
const prompted = (line: string): string => (/^\w+\$ /.test(line) ? line : `mgr1$ ${line}`);

function type(play: LessonPlay, lines: readonly string[]): void {
	for (const line of lines) {
		const [, node = '', text = ''] = /^(\w+)\$ (.*)$/s.exec(prompted(line))!;
		play.attempt({ actions: [{ type: 'command', node, text }] });
		play.until(() => false, 100);
	}
}

function start(task: Task): LessonPlay {
	const { cards, that, earlier = [], goal = 'G', era = '28.2', cluster = '{ managers: 1, workers: 1 }' } = task;
	const source = [
		`---\nformat: 1\ntitle: T\nsummary: S\nminutes: 5\nera: "${era}"\ncluster: ${cluster}\n---`,
		'## Before {#before}\n\nText.',
		'## Task {#task}',
		fence(task.fence ?? 'console', ...cards.map(prompted)),
		...(task.alternative ? [fence('solution alt', ...task.alternative.map(prompted))] : []),
		fence('check', `goal: ${JSON.stringify(goal)}`, `that: ${JSON.stringify(that)}`)
	];
	const play = new LessonPlay(parseLesson(`${source.join('\n\n')}\n`, 'own', 'en', 'own.md', { chapter: '' }));
	play.enter(0);
	type(play, earlier);
	play.enter(1);
	return play;
}

/** Returns the English sentence for the slip below the goal, or '' if there is none. */
function slipOf({ goals: [goal] }: LessonPlay): string {
	const found = goal!.passed ? undefined : goal!.found;
	if (!found || !namesMistake(goal!.rule)) return '';
	const [text, translated] = [wordObservation(found, english), wordObservation(found, chinese)];
	expect(translated).toMatch(/\p{Script=Han}/u);
	expect(text + translated).not.toContain('undefined');
	expect(goal!.noteKind === 'removes').toBe((found as Slip).removes === true);
	return text;
}

const write = (path: string, ...lines: string[]): string =>
	`printf '%s\\n' ${lines.map((line) => `'${line}'`).join(' ')} > ${path}`;
const stackFile = (...keys: string[]): string =>
	write('app.yaml', 'services:', '  web:', '    image: nginx', ...keys.map((key) => `    ${key}`));

const CREATE = 'docker service create -d --name web -p 8080:80 nginx';
const WEB: Task = { cards: [CREATE], that: '8080 in services.web.ports && services.web.args == []' };
const SWAPPED = 'docker service create -d --name web -p 80:8080 nginx';
const DEPLOY = 'docker stack deploy -d -c app.yaml shop';
const STACK: Task = { earlier: [stackFile()], cards: [DEPLOY], that: 'services.shop_web.desired == 2' };
const READ: Task = { ...STACK, that: "files['app.yaml'].deployed && services.shop_web.desired == 2" };
const EMPTY_TEA = stackFile('environment:', '  TEA: ${TEA}');
const APART = '{ machines: { alpha: 11, beta: 12 } }';
const JOIN = 'docker swarm join --token {{worker-token}} {{node-address alpha}}:2377';
const INIT: Task = { cluster: APART, cards: ['alpha$ docker swarm init'], that: 'machines.alpha.manager' };
const JOINING: Task = {
	cluster: APART,
	earlier: INIT.cards,
	cards: [`beta$ ${JOIN}`],
	that: "nodes.beta.role == 'worker'"
};
const STOP: Task = {
	earlier: ['docker service create --name web --constraint node.role==worker nginx'],
	cards: ['wrk1$ docker stop {{task web.1}}'],
	that: "tasksOf('web').size() > 1"
};
const IMAGE: Task = {
	earlier: [write('Dockerfile', 'FROM nginx')],
	cards: ['docker build -t shop:v1 .', 'docker push shop:v1'],
	that: "ran('docker push shop:v1')"
};
const RUN: Task = { cards: ['docker run -d --name site -p 8080:80 nginx'], that: '8080 in machines.mgr1.ports' };
const PIN: Task = {
	cards: ['docker service create -d --name web --constraint node.role==worker nginx'],
	that: 'has(services.web)'
};
const SECRET: Task = { cards: ['echo a | docker secret create pass -'], that: "'pass' in secrets" };
const NETWORK: Task = { cards: ['docker network create -d overlay back'], that: "'back' in networks" };

/** The slip, the task, what the learner types, a part of the message, commands that end the slip, and what's said then. */
const CASES: [string, Task, string[], string, string[], string?][] = [
	[
		'a slip that an alternative solution repairs',
		{ ...WEB, alternative: [SWAPPED, 'docker service rm web', CREATE] },
		[SWAPPED],
		'swapped the ports',
		['docker service rm web']
	],
	[
		"a build without the file's tag",
		{
			...READ,
			earlier: [...IMAGE.earlier!, stackFile().replace('nginx', 'shop:v2')],
			cards: ['docker compose -f app.yaml build', DEPLOY]
		},
		['docker build -t shop .'],
		'Build it again as `shop:v2`',
		['docker build -t shop:v2 .']
	],
	[
		'a file on another manager',
		{ ...STACK, cluster: '{ managers: 2, workers: 0 }' },
		[`mgr2$ ${DEPLOY}`],
		'open app.yaml: no such file or directory',
		[DEPLOY]
	],
	[
		'a worker',
		WEB,
		[`wrk1$ ${CREATE}`, 'wrk1$ ls'],
		'`wrk1` is a worker, and `docker service create` only works on a manager. Switch to the `mgr1`',
		[CREATE]
	],
	[
		'a build elsewhere',
		IMAGE,
		['wrk1$ docker build -t shop:v1 .'],
		'on `wrk1`, but this step needs it on `mgr1`',
		['docker build -t shop:v1 .']
	],
	['a container elsewhere', STOP, ['docker stop $(docker ps -q)'], 'needs it on `wrk1`', STOP.cards],
	["a task's name", STOP, ['wrk1$ docker stop web.1'], '`web.1` is the name of a task', STOP.cards],
	[
		'a swarm elsewhere',
		INIT,
		['beta$ docker swarm init'],
		'it belongs on `alpha`',
		['beta$ docker swarm leave --force']
	],
	['a second swarm', JOINING, ['beta$ docker swarm init'], 'a swarm of its own', ['beta$ docker swarm leave --force']],
	['joining on the manager', JOINING, [`alpha$ ${JOIN}`], 'already in the swarm. Run it on `beta`', JOINING.cards],
	[
		'a pending join',
		JOINING,
		[`beta$ ${JOIN.replace('{{node-address alpha}}', '203.0.113.9')}`],
		'still trying',
		['beta$ docker swarm leave']
	],
	[
		'the manager token',
		JOINING,
		[`beta$ ${JOIN.replace('worker', 'manager')}`],
		'`docker node demote beta`',
		['alpha$ docker node demote beta']
	],
	[
		"a service's name",
		WEB,
		[CREATE.replace('web', 'site')],
		'a service called `site`, but this step needs the name `web`',
		['docker service rm site']
	],
	["a secret's name", SECRET, ['echo a | docker secret create pw -'], '`docker secret rm pw`', ['docker secret rm pw']],
	[
		"a network's name",
		NETWORK,
		['docker network create -d overlay bak'],
		'needs the name `back`',
		['docker network rm bak']
	],
	[
		"a stack's name",
		STACK,
		[DEPLOY.replace('shop', 'app')],
		'`docker stack rm app`, and deploy it again as `shop`',
		[DEPLOY]
	],
	[
		'a build without a tag',
		IMAGE,
		['docker build -t shop .'],
		'the image `shop:latest`. Build it again as `shop:v1`',
		['docker tag shop shop:v1']
	],
	[
		'a push without a tag',
		IMAGE,
		['docker build -t shop:v1 .', 'docker push shop'],
		'Push `shop:v1`',
		['docker push shop:v1'],
		'Your last `docker push` failed: `denied: requested access to the resource is denied`'
	],
	['spaces in a constraint', PIN, [PIN.cards[0]!.replace('==', ' == ')], 'one word: `node.role==worker`', PIN.cards],
	[
		'an option after the image',
		WEB,
		['docker service create -d --name web nginx -p 8080:80'],
		'`-p` after the image',
		['docker service rm web']
	],
	[
		'a rarer option after the image',
		WEB,
		['docker service create -d --name web -p 8080:80 nginx --user nobody'],
		'`--user` after the image',
		['docker service rm web']
	],
	[
		"an option after the container's command",
		WEB,
		['docker service create -d --name web -p 8080:80 nginx sleep 1d --stop-grace-period=1s'],
		'`--stop-grace-period` after the image',
		['docker service rm web']
	],
	[
		'an option after the image of a container',
		RUN,
		['docker run -d --name site nginx -p 8080:80'],
		'`docker rm -f site`',
		['docker rm -f site', ...RUN.cards]
	],
	[
		"a container's swapped ports",
		RUN,
		['docker run -d --name site -p 80:8080 nginx'],
		'swapped the ports in `80:8080`',
		['docker rm -f site']
	],
	[
		'swapped ports in a file',
		{ ...STACK, that: '8080 in services.shop_web.ports' },
		[stackFile('ports: ["80:8080"]'), DEPLOY],
		'Write `8080:80` in the file',
		[stackFile('ports: ["8080:80"]'), DEPLOY]
	],
	[
		'an invalid file that no goal reads',
		STACK,
		[stackFile('ports: ['), DEPLOY],
		'failed: `yaml: line ',
		[stackFile(), DEPLOY]
	],
	['another folder', STACK, ['cd /tmp', DEPLOY], 'open app.yaml: no such file or directory', ['cd', DEPLOY]],
	['an edit', STACK, [stackFile('hostname: a')], `haven't deployed the change yet. Run \`${DEPLOY}\``, [DEPLOY]],
	['a deploy without a stack', STACK, ['docker stack deploy -c app.yaml'], 'requires 1 argument`', [DEPLOY]],
	['a rejected key', STACK, [stackFile('replicas: 2'), DEPLOY], 'replicas', [stackFile(), DEPLOY]],
	[
		'a misspelled option',
		WEB,
		[CREATE.replace('--name', '--nmae')],
		'Your last `docker service create` failed: `unknown flag: --nmae`',
		[CREATE]
	],
	[
		'an unread .env',
		STACK,
		[write('.env', 'TEA=green'), stackFile('environment:', '  TEA: ${TEA}'), DEPLOY],
		'`TEA` was empty. Export',
		['set -a; source .env; set +a', DEPLOY]
	],
	[
		'an unread .env behind a list in brackets',
		STACK,
		[write('.env', 'TEA=green'), stackFile('environment: [A=b, "TEA=${TEA}"]'), DEPLOY],
		'`TEA` was empty',
		['export TEA=green', DEPLOY]
	],
	[
		'a number of replicas from .env',
		STACK,
		[write('.env', 'N=2'), stackFile('deploy: { replicas: "${N}" }'), DEPLOY],
		'`N` was empty and the deploy failed',
		['export N=2', DEPLOY]
	],
	[
		'a number of replicas from .env, after a script',
		STACK,
		[write('.env', 'N=2'), write('a.sh', 'true'), 'sh a.sh', stackFile('deploy: { replicas: "${N}" }'), DEPLOY],
		'`N` was empty and the deploy failed',
		['export N=2', DEPLOY]
	],
	[
		'a .env that was only sourced',
		STACK,
		[write('.env', 'TEA=green'), EMPTY_TEA, 'source .env', DEPLOY],
		'`TEA` was empty',
		['export TEA', DEPLOY]
	],
	[
		'a worker, in a step without commands for a manager',
		RUN,
		[`wrk1$ ${CREATE}`],
		'only works on a manager',
		['docker run -d nginx']
	],
	[
		'a required variable',
		STACK,
		[write('.env', 'TEA=green'), stackFile('hostname: ${TEA:?}'), DEPLOY],
		'was empty and the deploy failed',
		['export TEA=green', DEPLOY]
	],
	[
		'quotes in an env_file',
		STACK,
		[write('db.env', 'HOST="db"'), stackFile('env_file: db.env'), DEPLOY],
		'part of `HOST`. Remove them in `db.env`',
		[write('db.env', 'HOST=db'), DEPLOY]
	],
	[
		'a condition',
		STACK,
		[stackFile('depends_on:', '  web: { condition: service_healthy }'), DEPLOY],
		'depends_on must be a list',
		[stackFile(), DEPLOY]
	]
];

describe('slips in a lesson without notes', () => {
	it.each(CASES)('reports %s until it is repaired', (_, task, lines, message, repair, after = '') => {
		const play = start(task);
		type(play, lines);
		expect(slipOf(play)).toContain(message);
		type(play, repair);
		expect(slipOf(play)).toBe(after);
	});

	it.each([
		['28.2', SWAPPED, 'update'],
		['28.2', SWAPPED.replace('-p', '-p 9000:8080 -p'), 'rm'],
		['1.12.3', SWAPPED.replace(' -d', ''), 'rm']
	])('repairs swapped ports in Docker %s after `%s`', (era, line, verb) => {
		const card = era === '28.2' ? CREATE : CREATE.replace(' -d', '');
		const play = start({ ...WEB, era, cards: [card] });
		type(play, [line]);
		const [, command = ''] = /Run `(.*?)`/.exec(slipOf(play))!;
		expect(command).toContain(`docker service ${verb}`);
		type(play, verb === 'rm' ? [command, card] : [command]);
		expect(play.runner.snapshots().now.services['web']!.targets).toEqual({ 8080: 80 });
	});

	it.each<[string, Task, string[]]>([
		['an extra service', WEB, ['docker service create -d --name cache redis']],
		['a typo in ls', WEB, ['ls /nowhere']],
		['a look on a worker', WEB, ['wrk1$ docker node ls']],
		[
			'a card that is meant to fail',
			{ ...WEB, fence: 'console fails=1', cards: [`wrk1$ ${CREATE}`, CREATE] },
			[`wrk1$ ${CREATE}`]
		],
		["a program's own option", { ...WEB, cards: [`${CREATE} --name x`] }, [`${CREATE} --name y`]],
		['an option that many programs have', WEB, [`${CREATE} mysql --user root`]],
		["an option that only resembles Docker's", WEB, [`${CREATE} --log-level=debug`]],
		["an earlier step's service", { ...WEB, earlier: [SWAPPED.replace('web', 'site')] }, ['ls']],
		[
			'an empty variable that the step shows on purpose',
			{ ...STACK, earlier: [write('.env', 'TEA=green')], cards: [EMPTY_TEA, DEPLOY] },
			[EMPTY_TEA, DEPLOY]
		],
		['a .env that nothing needs', STACK, [write('.env', 'TEA=green'), DEPLOY]],
		['a comment in the file', { ...READ, earlier: [stackFile(), DEPLOY] }, ['echo "# a" >> app.yaml']]
	])('says nothing about %s', (_, task, lines) => {
		const play = start(task);
		type(play, lines);
		expect([play.goals[0]!.passed, slipOf(play)]).toEqual([false, '']);
	});

	it.each<[Task, string[], string, string]>([
		[WEB, [CREATE.replace('web', 'site')], 'needs another name', 'web'],
		[{ ...WEB, goal: 'Publish port 8080' }, [SWAPPED], 'Publish `8080:80` instead', 'docker service'],
		[STOP, ['docker stop web.1'], 'the machine that runs it', 'wrk1'],
		[STACK, [stackFile('hostname: a')], "haven't deployed", 'docker stack']
	])("keeps a puzzle's answer to itself (%#)", (task, lines, message, secret) => {
		const play = start({ ...task, fence: 'solution' });
		type(play, lines);
		expect(slipOf(play)).toContain(message);
		expect(slipOf(play)).not.toContain(secret);
	});
});
