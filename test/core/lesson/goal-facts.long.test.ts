// Tests what the engine says about the false parts of a goal, in lessons that have no notes.
import { afterAll, describe, expect, it } from 'vitest';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { LISTS, SCALARS } from '../../../src/core/lesson/explain/facts/settings.ts';
import { wordObservation } from '../../../src/core/lesson/explain/observation.ts';
import type { Action } from '../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { COMMANDS } from '../../../src/core/redaction/docker-syntax.ts';
import { observations as english } from '../../../src/languages/en/observations.ts';
import { observations as chinese } from '../../../src/languages/zh-CN/observations.ts';

const WEB = 'docker service create --name web --replicas 2 -p 8080:80 nginx';
const fence = (name: string, ...lines: string[]): string => ['```' + name, ...lines, '```'].join('\n');
const actionOf = (line: string): Action =>
	line.startsWith('wait ')
		? { type: 'wait', ms: Number(line.slice(5)) * 1000 }
		: { type: 'command', node: /^(\w+)\$ /.exec(line)?.[1] ?? 'mgr1', text: line.replace(/^\w+\$ /, '') };

interface Task {
	that: string;
	/** 'shown' has its solution on a card. */
	kind?: 'shown' | 'puzzle' | 'challenge';
	card?: string;
	earlier?: string[];
	/** More lines of the `check` fence, and more of the step. */
	keys?: string[];
	above?: string;
}

function start({
	that,
	kind = 'shown',
	card = 'docker service scale web=4',
	earlier = [],
	keys = [],
	above = ''
}: Task) {
	const source = [
		'---\nformat: 1\ntitle: T\nsummary: S\ncluster: { managers: 1, workers: 1 }\n---',
		'## Before {#before}\n\nText.',
		`## Task {#task${kind === 'challenge' ? ' .challenge' : ''}}`,
		above,
		fence(kind === 'shown' ? 'console' : 'solution', `mgr1$ ${card}`),
		fence('check', 'goal: G', `that: ${JSON.stringify(that)}`, ...keys)
	];
	const play = new LessonPlay(parseLesson(`${source.join('\n\n')}\n`, 'own', 'en', 'own.md', { chapter: '' }));
	play.enter(0);
	play.attempt({ actions: [WEB, ...earlier, 'wait 1'].map(actionOf) });
	play.enter(1);
	return play;
}

const kinds = new Set<string>();
afterAll(() => console.log(`${kinds.size} kinds of facts were worded in both languages.`));

/** Runs the lines, and returns the English message. Checks on the way that the Chinese one names the same things. */
function messageAfter(play: LessonPlay, ...lines: string[]): string {
	play.attempt({ actions: [...lines, 'wait 0.1'].map(actionOf) });
	const { found } = play.goals.at(-1)!;
	if (!found) return '';
	kinds.add(found.kind);
	const [text, translated] = [wordObservation(found, english), wordObservation(found, chinese)];
	expect(translated).toMatch(/\p{Script=Han}/u);
	expect(translated).not.toMatch(/undefined|NaN/);
	for (const [name] of text.matchAll(/`[^`]+`/g)) expect(translated).toContain(name);
	return text;
}

const update = (options: string): string => `docker service update ${options} web`;

describe('in a step that shows its solution', () => {
	it.each<[that: string, attempt: string[], message: string]>([
		["machines.wrk1.swarm == 'inactive'", ['docker swarm leave --force'], '`wrk1` is still in the swarm.'],
		['services.web.running < 2', [update('--label-add a=b')], ''],
		['services.web.running == 1 && services.web.pending == 1', [update('--label-add a=b')], ''],
		[
			'services.web.networks.size() > 0',
			[update('--label-add a=b')],
			"`web` doesn't use any networks, which isn't what this step needs. Correct that with `docker service update --network-add`."
		],
		[
			"'db_pw' in secrets",
			['echo a | docker secret create shop_db_pw -'],
			"There's no secret called `db_pw`, only one called `shop_db_pw`."
		],
		[
			"converged('cache')",
			['docker service create -d --name cache --reserve-memory 100G redis'],
			"A task of `cache` can't be placed on any node. `docker service ps --no-trunc cache` shows why."
		],
		[
			"!('wrk1' in nodes)",
			['docker node promote wrk1', 'wait 10', 'fault power off wrk1', 'wait 40'],
			"The swarm has no working leader, so it can't change anything."
		],
		[
			"serves('api', 9090)",
			['docker service create --name api -p 9090:80 alpine sleep 1d'],
			"`api` is running, but its app isn't listening on any port yet."
		],
		['requests.exists(r, r.port == 9090)', ['curl -s mgr1:8080', update('--label-add a=b')], ''],
		['services.api.running == 1', [update('--force')], "There's no service called `api`."],
		["!('web' in services)", [update('--replicas 1')], 'The service `web` still exists.'],
		["converged('web', 4)", ['docker service scale -d web=4'], 'The tasks of `web` are still starting.'],
		[
			'services.web.on.mgr1 == 0',
			[update('--replicas 4')],
			'`web` has two replicas on `mgr1`, and should have none there.'
		],
		[
			"updated('web')",
			[update('-d --constraint-add node.labels.a==b'), 'wait 5'],
			"A task of `web` can't be placed on any node. `docker service ps --no-trunc web` shows why."
		],
		[
			"converged('api')",
			['docker service create -d --name api ngnix', 'wait 10'],
			"The nodes can't find the image `ngnix:latest`, so `api` can't start. Correct that with `docker service update --image`."
		],
		["updated('web')", [update('--label-add a=b')], '`web` is still running tasks from before this step.'],
		[
			'nodes.all(n, member(n)) && swarm.managers == 2',
			['fault power off wrk1'],
			'`wrk1` is off. You can click it in the diagram to turn it on.'
		],
		[
			'!machines.wrk1.powered',
			['wrk1$ systemctl stop docker.socket docker'],
			"Docker isn't responding on `wrk1`, but the machine still has power. Cut it with `fault power off wrk1`."
		],
		[
			"nodes.wrk1.state == 'down'",
			['fault power off wrk1'],
			"The swarm hasn't marked `wrk1` as down yet. That takes up to 20 seconds."
		],
		[
			'swarm.managers >= 3',
			['docker node promote wrk1', 'wait 10'],
			'The swarm has two managers, and needs at least three.'
		],
		[
			"nodes.wrk1.labels.zone == 'a'",
			['docker node update --label-add zone=b wrk1'],
			'`wrk1` has the label `zone=b`, and needs `zone=a`.'
		],
		['answers(9090)', [update('--replicas 1')], 'No service publishes port 9090.'],
		[
			"serves('web', 9090)",
			[update('--publish-add 9090:81'), 'wait 5'],
			'`web` is running, but nothing answers on port 9090. It leads to port 81 in the containers, so check that the app listens there.'
		],
		[
			"requests.exists(r, r.via == 'wrk1' && r.port == 9090)",
			['curl -s mgr1:8080/nothing'],
			'Your last request went to `mgr1:8080`, and got status 404.'
		],
		["servedFor(5, '8080')", [update('--replicas 1')], "There's no traffic. Generate some with `visitors 8080`."],
		[
			"files['a.yaml'].data.services.web.deploy.replicas == 3",
			["echo 'services: { web: { deploy: { replicas: 2 } } }' > a.yaml"],
			'In `a.yaml`, `web` has `deploy.replicas: 2`, and needs `3`.'
		],
		[
			"files['a.yaml'].deployed",
			["echo 'ports: [' > a.yaml"],
			"`a.yaml` isn't valid YAML. Open it in the Files tab, and look for wrong indentation, a missing quote or a repeated key."
		],
		["files['a.txt'].text.contains('tea')", ['echo coffee > a.txt'], "`a.txt` doesn't contain `tea`."],
		[
			"ran('docker service ps web')",
			['docker service create -d --name api nginx', 'docker service ps api'],
			"You've run `docker service ps`, but not in the way that this goal needs. Check its arguments, and which machine you're on."
		]
	])('explains %s', (that, attempt, message) => {
		expect(messageAfter(start({ that }), ...attempt)).toBe(message);
	});

	it.each<[that: string, attempt: string, state: string]>([
		['services.web.running == 4', update('--replicas 3'), '`web` has three replicas, and needs four.'],
		[
			"services.web.order == 'start-first'",
			update('--replicas 1'),
			'The update order of `web` is `stop-first`, and needs to be `start-first`.'
		],
		[
			'services.web.reserved.memory == 200',
			update('--limit-memory 200M'),
			'`web` has no memory reservation, and needs 200 MB.'
		],
		["services.web.stopSignal == 'SIGINT'", update('--replicas 1'), '`web` has no stop signal, and needs `SIGINT`.'],
		[
			'services.web.delay == 10',
			update('--update-delay 1s'),
			'The update delay of `web` is 1 s, and needs to be 10 s.'
		],
		[
			"services.web.env.TEA == 'green tea'",
			update('--env-add TEA=green'),
			'In `web`, `TEA` is `green`, and needs to be `green tea`.'
		],
		[
			"!services.web.constraints.exists(c, c.contains('role'))",
			update("--constraint-add 'node.role!=worker'"),
			'`web` still has the constraint `node.role!=worker`.'
		],
		[
			"nodes.wrk1.availability == 'drain'",
			'docker node update --availability pause wrk1',
			'`wrk1` is paused, and needs to be drained.'
		]
	])('recommends a repair for %s that works', (that, attempt, state) => {
		const play = start({ that: `${that} && ran('docker service|node update')` });
		const [said, repair] = messageAfter(play, attempt).split(' Run ');
		expect(said).toBe(state);
		messageAfter(play, repair!.slice(1, -2));
		expect(play.untilDone()).toBe(true);
	});
});

it('recommends a repair for a stopped daemon that works', () => {
	const play = start({ that: "member('wrk1') && machines.wrk1.since > before.time" });
	expect(messageAfter(play, 'wrk1$ systemctl stop docker.socket docker')).toContain('`fault repair` gets it going');
	messageAfter(play, 'fault repair');
	expect(play.untilDone()).toBe(true);
});

describe('it keeps quiet', () => {
	const that = 'services.web.running == 4';

	it('before an attempt, and while the learner only looks around', () => {
		const play = start({ that });
		expect(messageAfter(play, 'wait 5')).toBe('');
		expect(messageAfter(play, 'docker service ls', 'ls')).toBe('');
	});

	it("about a goal that has only just appeared, until it's tried", () => {
		const first = [
			fence('check', 'goal: First', 'that: services.web.desired == 3', 'within: 5s'),
			fence('after', 'goal 1')
		];
		const play = start({ that, above: first.join('\n\n') });
		expect(messageAfter(play, update('--replicas 3'))).toBe('');
		expect(messageAfter(play, update('--replicas 5'))).toContain('`web` has five replicas, and needs four.');
	});

	it("if one of the lesson's own items applies, even a silent one", () => {
		const keys = [
			'else:',
			'  - { when: services.web.desired == 1, say: Mine. }',
			'  - { when: services.web.desired == 3, silent: true }'
		];
		const play = start({ that, keys });
		expect([messageAfter(play, update('--replicas 1')), play.goals[0]!.say]).toEqual(['', 'Mine.']);
		expect(messageAfter(play, update('--replicas 3'))).toBe('');
		expect(messageAfter(play, update('--replicas 5'))).not.toBe('');
	});

	it.each(['swarm.term > 100', 'services.web.desired == 9 || swarm.autolock', 'classic.tokens > 0'])(
		'about %s',
		(that) => {
			expect(messageAfter(start({ that }), update('--replicas 1'))).toBe('');
		}
	);
});

it('tells learners to look again if they looked before the right moment', () => {
	const play = start({
		that: "ran('docker node ls')",
		card: 'docker node ls',
		keys: ["while: nodes.wrk1.availability == 'drain'"]
	});
	expect(messageAfter(play, 'docker node ls', 'docker node update --availability drain wrk1')).toBe(
		'You ran `docker node ls` too early. Run it again now.'
	);
});

it('only recommends options that Docker has', () => {
	const known = COMMANDS.get('service update')!.flags.map(({ name }) => `--${name}`);
	const options = [
		...Object.values(SCALARS).map(([, option]) => option),
		...Object.values(LISTS).map((one) => `${one}-add`)
	];
	expect(options.filter((option) => option && !known.includes(option))).toEqual([]);
});

it("names a puzzle's setting if a card has it", () => {
	const card = 'docker service create -d --name api --network back nginx';
	const play = start({
		that: "'back' in services.api.networks",
		kind: 'puzzle',
		above: fence('console', `mgr1$ ${card}`),
		earlier: ['docker network create -d overlay back']
	});
	expect(messageAfter(play, card.replace(' --network back', ''))).toBe("`api` doesn't use any networks.");
});

describe('after a failed attempt', () => {
	const that = 'services.web.running == 4';
	const MISSPELLED = update('--replikas 4');
	const QUOTE = 'Your last `docker service update` failed: `unknown flag: --replikas`';
	const noted = (...items: string[]): LessonPlay =>
		start({ that, keys: ['else:', ...items.map((one) => `  - ${one}`)] });

	it.each<[line: string, message: string]>([
		[MISSPELLED, QUOTE],
		['dokcer service scale web=4', 'Your last command failed: `bash: dokcer: command not found`'],
		['docker service scale wbe=4', 'Your last `docker service scale` failed: `wbe: service wbe not found`'],
		[
			'docker service scale',
			"Your last `docker service scale` failed: `docker: 'docker service scale' requires at least 1 argument`"
		],
		['docker run -d ngnix', 'Your last `docker run` failed: `pull access denied for ngnix'],
		['docker build /tmp', 'Dockerfile: no such file or directory`'],
		['ufw alow 80', 'Your last `ufw` failed: `ERROR: Invalid syntax`'],
		['docker service rm web > /dev/null && false', 'failed with exit code 1.']
	])('quotes the error of `%s`', (line, message) => {
		expect(messageAfter(start({ that }), line, 'ls')).toContain(message);
	});

	it.each([
		'{ silent: true }',
		'{ say: Mine., restart: true }',
		'{ when: services.web.desired == 2, say: Mine., waiting: true }',
		`{ when: "runs('docker service update').size() > 0", say: Mine. }`,
		`{ when: "!ran('docker service update')", say: Mine. }`
	])('quotes it instead of %s', (item) => {
		const play = noted(item);
		expect(messageAfter(play, MISSPELLED)).toBe(QUOTE);
		expect([play.goals[0]!.rule, play.goals[0]!.noteKind]).toEqual(['commandFailed', undefined]);
	});

	it('keeps a note about this very error, but not for the next one', () => {
		const play = noted(`{ when: "printed('docker service update', 'unknown flag')", say: Mine. }`);
		expect([messageAfter(play, MISSPELLED), play.goals[0]!.rule]).toEqual(['', 'noteOnError']);
		expect(messageAfter(play, update('--replicas four'))).toContain('invalid argument');
	});

	it('keeps a note about what the failed command has done', () => {
		const play = noted(`{ when: "services.web.update == 'paused'", say: Mine. }`);
		expect([messageAfter(play, update('--args false')), play.goals[0]!.rule]).toEqual(['', 'noteOnError']);
	});

	it('forgets the error after the next attempt, wherever that is made', () => {
		const play = start({ that: "requests.exists(r, r.via == 'wrk1' && r.ok)" });
		expect(messageAfter(play, 'curl mgr1:81')).toContain('Your last `curl` failed: `curl: (7)');
		expect(messageAfter(play, 'curl -s mgr1:82 | grep a')).toBe(
			'Your last request went to `mgr1:82`, and got no answer.'
		);
		expect(messageAfter(play, MISSPELLED)).toBe(QUOTE);
		play.world.browse({ url: 'http://mgr1:8080/', method: 'GET', body: '' }, () => {});
		play.until(() => false, 1000);
		expect(messageAfter(play)).toContain('Your last request went to `mgr1:8080`, and `web.');
		messageAfter(play, MISSPELLED, 'wait 1');
		play.attempt({ actions: [{ type: 'fault', text: 'power off wrk1' }] });
		expect(messageAfter(play)).not.toBe(QUOTE);
	});

	it("adds the goal's false part from the second attempt on, unless the goal is silent", () => {
		const [spoken, silent] = [noted('{ say: Mine. }'), noted('{ silent: true }')].map((play) =>
			[update('--replicas 3'), MISSPELLED, update('--replicas 5')].map((line) => {
				messageAfter(play, line);
				return play.goals[0]!.falsePart;
			})
		);
		expect(spoken).toMatchObject([undefined, { kind: 'replicas', has: 3 }, { kind: 'replicas', has: 5 }]);
		expect(silent).toEqual([undefined, undefined, undefined]);
	});
});

describe('where the learner has to find the answer', () => {
	const UNWANTED = ", which isn't what this step needs.";
	const earlier = [
		'echo a | docker secret create old -',
		'echo b | docker secret create new -',
		update('--secret-add old')
	];

	it.each<[that: string, attempt: string, inPuzzle: string, inChallenge?: string]>([
		[
			'services.web.running == 4',
			update('--replicas 3'),
			'`web` has three replicas, and needs four.',
			'`web` has three replicas.'
		],
		['services.web.reserved.memory >= 600', update('--limit-memory 600M'), ''],
		[
			'services.web.reserved.memory >= 600',
			update('--reserve-memory 60M'),
			`The memory reservation of \`web\` is 60 MB${UNWANTED}`
		],
		[
			"'node.role==worker' in services.web.constraints",
			update('--constraint-add node.role==manager'),
			`\`web\` has the constraint \`node.role==manager\`${UNWANTED}`
		],
		["!('old' in services.web.secrets)", update('--secret-add new'), '`web` still uses the secret `old`.'],
		["!('old' in services.web.secrets)", update('--replicas 1'), ''],
		["!('old' in secrets)", update('--secret-rm old'), 'The secret `old` still exists.'],
		["nodes.wrk1.availability == 'drain'", 'docker node update --availability pause wrk1', '`wrk1` is paused.'],
		["services.api.healthcheck != ''", 'docker service create --name api nginx', ''],
		[
			"nodes.wrk1.labels.disk == 'ssd'",
			'docker node update --label-add disk=SSD wrk1',
			`\`wrk1\` has the label \`disk=SSD\`${UNWANTED}`
		],
		["ran('docker service ps web')", update('--replicas 1'), '']
	])('gives nothing away about %s after %s', (that, attempt, inPuzzle, inChallenge = inPuzzle) => {
		const said = (['puzzle', 'challenge'] as const).map((kind) =>
			messageAfter(start({ that, kind, earlier }), attempt)
		);
		expect(said).toEqual([inPuzzle, inChallenge]);
	});
});
